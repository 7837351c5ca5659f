// ESLint's recommended rules. scripts.py sets NODE_PATH, because the packages are outside the source tree.
const {configs} = require('@eslint/js');
const globals = require('globals');

module.exports = [
  configs.recommended,
  {rules: {eqeqeq: ['error', 'smart'], 'no-var': 'error', 'no-eval': 'error'}},
  // Tests run in Node.js, and pass functions to a browser.
  {languageOptions: {globals: {...globals.node, ...globals.browser}}},
  // The scripts of a page share their global names. tsc reads them together, and finds the unknown ones.
  {
    files: ['**/*.js'],
    ignores: ['tests/**'],
    languageOptions: {sourceType: 'script'},
    rules: {
      'no-undef': 'off',
      'no-redeclare': ['error', {builtinGlobals: false}],
      'no-unused-vars': ['error', {vars: 'local'}],
    },
  },
  // The modules of the pages use those names too.
  {files: ['sim/server/page/*.mjs', 'analysis/report/page/*/*.mjs'], rules: {'no-undef': 'off'}},
];
