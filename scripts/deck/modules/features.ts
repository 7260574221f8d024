/** The project's folders of `components/`; any other is a speaker's. Each may import those before it. */
export const FEATURES = [
  'scene',
  'windows',
  'loading',
  'player',
  'site',
  'share',
  'figure',
  'slide',
  'speaker',
  'editing',
  'replay',
  'article',
  'lab',
  'audit',
].map(name => `components/${name}/`)
