/**
 * French messages for refused actions. The codes here are common to all worlds, or come from the run itself
 * (`malformed` and `log-full`, see `dryRunAction` in sim/run).
 */
import type { Refusal } from './world.ts'

const SUBJECT_LIMIT = 40

export const refuse = (code: string, subject: string): Refusal => ({
  refused: code,
  subject: String(subject).slice(0, SUBJECT_LIMIT),
})

export type RefusalMessages = Readonly<Record<string, (subject: string) => string>>

const COMMON_MESSAGES: RefusalMessages = {
  'unknown-site': subject => `Il n’y a pas de site « ${subject} ».`,
  'unknown-client': subject => `Il n’y a pas de client « ${subject} ».`,
  'unknown-link': subject => `Il n’y a pas de lien « ${subject} ».`,
  'unknown-action': subject => `L’action « ${subject} » n’existe pas.`,
  'already-up': subject => `${subject} tourne déjà.`,
  'already-down': subject => `${subject} est déjà arrêté.`,
  'client-stopped': subject => `${subject} est arrêté : il ne demande rien.`,
  'not-stopped': subject => `Personne n’a arrêté ${subject}.`,
  'already-paused': subject => `${subject} est déjà figé.`,
  'not-paused': subject => `${subject} n’est pas figé.`,
  'already-cut': subject => `Le lien ${subject} est déjà coupé.`,
  'not-cut': subject => `Le lien ${subject} n’est pas coupé.`,
  'already-isolated': subject => `${subject} est déjà coupé du réseau.`,
  'not-isolated': subject => `${subject} n’est pas coupé du réseau.`,
  'same-place': subject => `Un lien relie deux endroits : « ${subject} » n’en est qu’un.`,
  'site-already-lost': subject => `Le site ${subject} est déjà arrêté.`,
  'site-already-up': subject => `Le site ${subject} tourne déjà.`,
  'out-of-reach': subject => `Le client ne joint pas ${subject} : le lien est coupé.`,
  'malformed': subject => `Action mal formée : ${subject}.`,
  'log-full': subject => `Le journal des actions est plein (${subject}). Revenez au scénario pour continuer.`,
}

export function createExplainer(worldMessages: RefusalMessages): (refusal: Refusal) => string {
  const messages: RefusalMessages = { ...COMMON_MESSAGES, ...worldMessages }
  return ({ refused: code, subject }) => messages[code]?.(subject) ?? `Action impossible (${code}, ${subject}).`
}
