/** Checks CSS against the `browserslist` of package.json, and that breakpoints come from their table. */
export default {
  plugins: ['stylelint-no-unsupported-browser-features'],
  overrides: [{ files: ['**/*.vue'], customSyntax: 'postcss-html' }],
  rules: {
    'media-feature-name-disallowed-list': [
      [/width|height|orientation/],
      { message: 'Use a name of core/breakpoints.ts, as in @media (--narrow)' },
    ],
    'plugin/no-unsupported-browser-features': [
      true,
      {
        ignorePartialSupport: true,
        ignore: [
          // Missing on desktop Safari only, which has no touch screen.
          'css-touch-action',
          // Used by the PDF export, which runs in Chromium.
          'css-paged-media',
          // Used only to turn scroll anchoring off.
          'css-overflow-anchor',
        ],
      },
    ],
  },
}
