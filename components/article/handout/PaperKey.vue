<!-- The key to the booklet's figures, under the first of them. -->
<template>
  <p class="paper-key print-only">
    <strong>Pour lire les simulations.</strong> Un cercle a une voix&nbsp;: c’est un control plane (cp1) ou un membre
    d’etcd (m1), et la couronne désigne le leader. Un hexagone est un pod, un visage un client. Ce qui est perdu est en
    pointillé, et un halo entoure ce qu’il faut regarder.
  </p>
</template>

<style scoped>
.paper-key {
  margin: 4mm 0;
  padding: 2.5mm 3mm;
  border: 1px solid var(--link);
  break-inside: avoid;
}
</style>
