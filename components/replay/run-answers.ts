import { reactive } from 'vue'

/** The index of the visitor's answer to each simulation's bet. It outlasts the playback, which each step replaces. */
export const runAnswers = reactive(new Map<string, number>())
