// Writes the console's sprite, with the Lucide icons that its source names.
// With --check it writes nothing, and fails if the sprite lacks one of them.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';

const CONSOLE = new URL('../../gateways/http/src/main/resources/console/', import.meta.url);
const SPRITE = new URL('assets/icons.svg', CONSOLE);

/** @param {string} name */
const iconFile = (name) => new URL(`node_modules/lucide-static/icons/${name}.svg`, import.meta.url);

/**
 * Icons are also chosen from tables and by conditions, so every string that names one counts.
 * @param {string} source
 */
function iconNames(source) {
  const find = (/** @type {RegExp} */ pattern) => [...source.matchAll(pattern)].map((match) => match[1]);
  const certain = find(/(?:icon="|icon: '|Icon\} name=")([a-z0-9-]+)/g);
  const possible = /icon/i.test(source) ? find(/'([a-z0-9-]+)'/g) : [];
  return [...certain, ...possible.filter((name) => existsSync(iconFile(name)))];
}

/** @param {string} name */
function symbol(name) {
  const shapes = readFileSync(iconFile(name), 'utf8').replace(/^.*?<svg.*?>|<\/svg>|\n\s*/gs, '');
  return `<symbol id="icon-${name}" viewBox="0 0 24 24">${shapes}</symbol>`;
}

const named = readdirSync(CONSOLE, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.js'))
  .flatMap((file) => iconNames(readFileSync(new URL(file, CONSOLE), 'utf8')));
const names = [...new Set(named)].sort();

if (process.argv.includes('--check')) {
  const sprite = readFileSync(SPRITE, 'utf8');
  const missing = names.filter((name) => !sprite.includes(symbol(name)));
  if (missing.length > 0) {
    console.error(`The sprite lacks ${missing.join(', ')}. Run: npm run icons --prefix tests/lint`);
    process.exitCode = 1;
  }
} else {
  writeFileSync(SPRITE, `<svg xmlns="http://www.w3.org/2000/svg">
<!-- Lucide icons, ISC licence. Written by tests/lint/icons.js. -->
${names.map(symbol).join('\n')}
</svg>
`);
}
