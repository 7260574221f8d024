import compat from 'eslint-plugin-compat'
import pluginVue from 'eslint-plugin-vue'
import tseslint from 'typescript-eslint'
import vueParser from 'vue-eslint-parser'
import { cycles } from './scripts/lint/cycles.ts'
import { directions } from './scripts/lint/directions.ts'
import { determinism } from './scripts/lint/determinism.ts'
import { unsupportedProperties } from './scripts/lint/browser-support.ts'
import { untranslatableText } from './scripts/lint/translated-text.ts'

export default tseslint.config(
  {
    ignores: ['dist/', 'exports/', 'lib/', 'private/', 'node_modules/', '.slidev/', 'coverage/'],
  },
  ...tseslint.configs.recommended,
  { plugins: { vue: pluginVue } },
  // No rule reads the types in comments, or needs the thousands of global types, which are slow to set up in each file.
  { languageOptions: { parserOptions: { jsDocParsingMode: 'none', lib: [] } } },
  // These hundred rules are slow to set up, and can find nothing outside the UI.
  { files: ['**/*.vue'], extends: pluginVue.configs['flat/recommended-error'] },
  {
    files: ['{components,composables,setup}/**/*.ts'],
    ignores: ['**/*.test.ts'],
    rules: Object.assign({}, ...pluginVue.configs['flat/essential'].map(({ files, rules }) => !files && rules)),
  },
  {
    files: ['**/*.vue'],
    languageOptions: {
      parser: vueParser,
      parserOptions: { parser: tseslint.parser, sourceType: 'module' },
    },
    rules: {
      // Slides use one-word components such as <Run>.
      'vue/multi-word-component-names': 'off',
      // Prettier handles layout.
      'vue/max-attributes-per-line': 'off',
      'vue/singleline-html-element-content-newline': 'off',
      'vue/multiline-html-element-content-newline': 'off',
      'vue/html-self-closing': 'off',
      'vue/html-indent': 'off',
      'vue/html-closing-bracket-newline': 'off',
      'vue/first-attribute-linebreak': 'off',
      // Renaming a variable does not rename the `ref` attribute that fills it.
      'vue/no-unused-refs': 'error',
      // An optional prop is undefined, which its type already says.
      'vue/require-default-prop': 'off',
    },
  },
  {
    // Where a visitor reads results that change.
    files: [
      'components/{audit,lab,article/comparison,player/panels,scene/*/panels}/**/*.vue',
      '**/{BetResult,FigureButton,ReplayBar,VerdictLine}.vue',
    ],
    rules: { 'vue/no-restricted-syntax': ['error', untranslatableText] },
  },
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    plugins: { house: { rules: { cycles, directions } } },
    rules: {
      'house/cycles': 'error',
      'house/directions': 'error',
      // The type check reports them.
      '@typescript-eslint/no-unused-vars': 'off',
      '@typescript-eslint/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
      'no-duplicate-imports': 'error',
      'eqeqeq': ['error', 'always', { null: 'ignore' }],
      'prefer-const': 'error',
      'no-var': 'error',
      // Applies to .ts files too. Prettier wraps code, but not comments.
      'vue/max-len': [
        'error',
        {
          code: 120,
          ignoreStrings: true,
          ignoreTemplateLiterals: true,
          ignoreRegExpLiterals: true,
          ignoreUrls: true,
          ignoreHTMLAttributeValues: true,
          ignoreHTMLTextContents: true,
        },
      ],
    },
  },
  {
    files: ['**/*.ts', '**/*.vue'],
    ignores: ['**/*.test.ts'],
    // Split a module that grows past this.
    rules: { 'max-lines': ['error', 400] },
  },
  {
    files: ['{components,composables,core,layouts,setup}/**/*.{ts,vue}', '*.vue'],
    ignores: ['**/*.test.ts'],
    plugins: { compat },
    rules: { 'compat/compat': 'error', 'no-restricted-properties': ['error', ...unsupportedProperties] },
  },
  {
    files: ['**/*.test.ts'],
    rules: {
      'no-restricted-properties': [
        'error',
        { object: 'vi', property: 'waitFor', message: 'It gives up after a second. Use tests/support/wait-for.ts.' },
      ],
    },
  },
  // A Node of any version must be able to read these, and say that it is too old.
  {
    files: ['scripts/ensure-installed.cjs', 'scripts/bin/*.cjs'],
    rules: { '@typescript-eslint/no-require-imports': 'off' },
  },
  // Each `declare module` block has its own imports.
  // An ambient module can import a relative path only with `import()`.
  {
    files: ['**/*.d.ts'],
    rules: { 'no-duplicate-imports': 'off', '@typescript-eslint/consistent-type-imports': 'off' },
  },
  {
    files: ['sim/**/*.ts', 'tests/support/sim/**/*.ts'],
    ignores: ['sim/cli.ts', '**/*.test.ts'],
    rules: determinism,
  },
  {
    files: ['sim/worlds/**/*.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              group: ['**/kernel/world.ts', '**/kernel/queue.ts'],
              importNames: ['schedule', 'enqueue', 'pendingEntries', 'pendingSince'],
              message: 'Import it from the world’s scheduled.ts, which checks the body of each kind.',
            },
          ],
        },
      ],
    },
  },
)
