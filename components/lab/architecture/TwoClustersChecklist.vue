<script setup lang="ts">
/** What one cluster per site needs, in place of the settings files, which are all for a stretched cluster. */
import { hrefOf } from '../../../composables/place.ts'
</script>

<template>
  <p>Nos fichiers ne servent qu’à un cluster étiré. Pour deux clusters, préparez ce que la simulation suppose&nbsp;:</p>
  <ol>
    <li>La même application déployée sur A et sur B, chacun capable de servir tous les clients.</li>
    <li>Un réplica de la base sur B. Surveillez son retard&nbsp;: c’est ce que vous perdrez.</li>
    <li>Un point d’entrée qui survit à A, et envoie alors les clients sur B.</li>
    <li>Une bascule écrite&nbsp;: vérifier que A est arrêté pour de bon, puis promouvoir le réplica.</li>
  </ol>
  <p>Répétez cette bascule, et reportez vos temps dans «&nbsp;Mes durées&nbsp;».</p>
  <a :href="hrefOf('/lire#deux-clusters')">Lire «&nbsp;Deux clusters&nbsp;»</a>
</template>

<style scoped>
ol {
  margin-block: 8px;
  padding-left: 1.5em;
  list-style: decimal;
}
a {
  color: var(--accent-text);
  line-height: 44px;
  text-decoration: underline;
}
</style>
