// The patterns start at the repository's root, where `npm run eslint` runs.
import js from '@eslint/js';
import globals from 'globals';

const MARKUP = /innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML/;

export default [
  js.configs.recommended,
  { rules: { eqeqeq: ['error', 'smart'], 'no-eval': 'error', 'no-var': 'error', 'prefer-const': 'error' } },
  { files: ['examples/**/*.{js,mjs}'], languageOptions: { globals: globals.nodeBuiltin } },
  {
    files: ['gateways/**/*.js', 'tests/browser/**/*.js'],
    languageOptions: { globals: globals.browser },
    rules: {
      'max-lines': ['error', 250],
      'no-console': 'error',
      'no-restricted-syntax': [
        'error',
        {
          selector: `Identifier[name=${MARKUP}], TemplateElement[value.raw=${MARKUP}]`,
          message: 'Contents of messages must stay text: build elements with the html tag.',
        },
        { selector: 'TemplateElement[value.raw=/ style="/]', message: 'Use a class, or a style object.' },
        {
          selector: ':not(TaggedTemplateExpression) > TemplateLiteral > TemplateElement[value.raw=/\\n /]',
          message: 'The node drops the indentation of each line that it serves.',
        },
      ],
    },
  },
];
