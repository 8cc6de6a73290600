// Predicts refusals, so that a button can name its missing right. The node still checks every request.

import { signedIn } from './session.js';

/** @typedef {{right: string, target: string}[]} Need rights of which one is enough */
/** @import { RightsRule, SessionRights } from 'hadron-api' */

const LEVELS = ['cluster: none', 'cluster: view', 'cluster: operate', 'cluster: admin'];
const CHANGING = ['manage', 'connectors', 'jobs', 'accounts', 'plugins'];
const SYSTEM = '_hadron';
const CLUSTER_STREAMS = ['_hadron/events', '_hadron/metrics'];

/**
 * @param {string} right a field of a role's rule, or a level such as `cluster: operate`
 * @param {string} [target] `NAMESPACE/NAME` or a topic; none = any
 * @returns {Need}
 */
export function need(right, target = '') {
  const reserved = right === 'manage' && target.startsWith(`${SYSTEM}/`);
  return reserved ? need('cluster: admin') : [{ right, target }];
}

/**
 * Returns the right that changes objects of a kind.
 * @param {string} kind
 * @param {string} target `NAMESPACE/NAME`, or the name of an object outside all namespaces
 */
export function needToChange(kind, target) {
  if (!target.includes('/')) return need('cluster: admin');
  const own = `${kind.toLowerCase()}s`;
  return need(CHANGING.includes(own) ? own : 'manage', target);
}

export const needToApply = () => CHANGING.flatMap((right) => need(right));

/** @param {Need[]} needs */
export const either = (...needs) => needs.flat();

/**
 * @param {string} pattern
 * @param {string} name
 */
function matches(pattern, name) {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name;
}

/**
 * @param {string} pattern
 * @param {string} topic a name, or a pattern that must lie inside the other
 */
export function covers(pattern, topic) {
  const outer = pattern.split('.');
  const inner = topic.split('.');
  if (inner[0] === SYSTEM && outer[0] !== SYSTEM) return false;
  for (const [index, word] of inner.entries()) {
    if (outer[index] === '>') return true;
    if (outer[index] === '*' ? word === '>' : outer[index] !== word) return false;
  }
  return outer.length === inner.length;
}

/**
 * @param {RightsRule} rule
 * @param {Need[number]} wanted
 */
function grants(rule, { right, target }) {
  const onTopics = right.startsWith('topics');
  const fields = onTopics ? [right, 'topics'] : [right];
  const patterns = fields.flatMap((field) => /** @type {string[] | undefined} */ (rule[field]) ?? []);
  if (!target) return patterns.length > 0;
  if (onTopics) return patterns.some((pattern) => covers(pattern, target));

  const [namespace = '', ...name] = target.split('/');
  const inside = namespace === SYSTEM ? rule.namespace === SYSTEM : matches(rule.namespace ?? '', namespace);
  // Rights on other objects of the namespace can imply `view`, so the node has to decide.
  return inside && (right === 'view' || patterns.some((pattern) => matches(pattern, name.join('/'))));
}

/**
 * @param {SessionRights} rights
 * @param {Need[number]} wanted
 * @returns {boolean}
 */
function holds(rights, wanted) {
  const { right, target } = wanted;
  if (LEVELS.includes(right)) return LEVELS.indexOf(`cluster: ${rights.cluster}`) >= LEVELS.indexOf(right);
  const viewing = right === 'view' || (right === 'consume' && CLUSTER_STREAMS.includes(target));
  return (
    holds(rights, { right: viewing ? 'cluster: view' : 'cluster: admin', target: '' }) ||
    rights.allow.some((rule) => grants(rule, wanted))
  );
}

/**
 * Returns a sentence that names the rights that the caller lacks, or '' if it has them all.
 * @param {Need[]} needs
 */
export function missingRight(needs) {
  const { mode, caller, rights } = signedIn() ?? {};
  if (mode === 'mixed' || caller === 'anonymous' || !rights) return '';
  const missing = needs
    .filter((choices) => !choices.some((wanted) => holds(rights, wanted)))
    .map((choices) => choices.map(({ right, target }) => right + (target && ` on ${target}`)))
    .map((names) => new Intl.ListFormat('en', { type: 'disjunction' }).format(names));
  return missing.length > 0 ? `Needs the right ${missing.join(', and ')}.` : '';
}
