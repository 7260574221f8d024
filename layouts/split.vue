<script setup lang="ts">
/** A title above two columns, `::left::` and `::right::`. One that holds a simulation is the wider. */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <div class="slidev-layout split" :class="$attrs.class">
    <slot />
    <div class="halves">
      <div class="half"><slot name="left" /></div>
      <div class="half"><slot name="right" /></div>
    </div>
  </div>
</template>

<style scoped>
.halves {
  display: grid;
  flex: 1 1 0;
  grid-template-columns: 1fr 1fr;
  gap: 44px;
  align-items: center;
  min-height: 0;
  padding-bottom: 24px;
}

.half {
  display: flex;
  flex-direction: column;
  gap: 18px;
  min-width: 0;
}
</style>

<!-- Not scoped: these rules depend on the columns' content. A simulation is too wide a drawing for half a slide. -->
<style>
/* stylelint-disable plugin/no-unsupported-browser-features -- without :has(), the columns keep the same width */
@supports selector(:has(*)) {
  .slidev-layout.split > .halves:has(.run) {
    grid-template: minmax(0, 1fr) / var(--columns);
    gap: 24px;
    padding-bottom: 0;
  }
  .halves:has(> :first-child .run) {
    --columns: 3fr 1fr;
    --print-link-right: -120px;
  }
  .halves:has(> :last-child .run) {
    --columns: 1fr 3fr;
    --print-link-right: calc(100% + 24px);
  }
  .halves > .half:has(.run) {
    align-self: stretch;
    padding-top: 6px;
    --print-link-room: 0px;
  }
  /* On paper, the simulation's QR code goes under the text. */
  .halves:has(.print-link) > .half:not(:has(.run)) {
    padding-bottom: 136px;
  }
}
/* stylelint-enable plugin/no-unsupported-browser-features */
</style>
