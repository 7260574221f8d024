<script setup lang="ts">
/** A title above two columns, `::left::` and `::right::`. */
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
