<script setup lang="ts">
/** A timeout, as a ring around the origin that drains. `remaining` goes from 1 to 0. */
defineProps<{ r: number; remaining: number }>()
</script>

<template>
  <g fill="none" :stroke-width="Math.max(7, r / 6)" transform="rotate(-90)">
    <circle :r="r" stroke="var(--rule)" />
    <circle class="timer" :r="r" stroke="var(--vote)" pathLength="100" :stroke-dasharray="`${100 * remaining} 100`" />
  </g>
</template>
