// The node's advice names routes, for programs. People get the page that does the same.

const ROUTE = /\b(?:GET|PUT|POST|DELETE) \/api\/v1\/(\w+)(?:[^\s)]*[^\s).,;])?/g;
const PAGES = new Map(Object.entries({
  apply: 'Documents',
  cluster: 'Nodes',
  connectors: 'Connectors',
  dlq: 'Dead letters',
  findings: 'Overview',
  groups: 'Groups',
  jobs: 'Jobs',
  links: 'Links',
  mirrors: 'Links',
  nodes: 'Nodes',
  objects: 'Documents',
  pipelines: 'Pipelines',
  plan: 'Documents',
  streams: 'Streams',
  tokens: 'Access',
  topics: 'Topics',
  transactions: 'Transactions',
  users: 'Access',
  workers: 'Workers',
}));

// Recovery, security and the feature level have no button.
const WITHOUT_PAGE = /\/v1\/cluster\/(?!rebalance)/;

const SIGN_IN = 'Sign in with a valid password or token.';
const BY_CAUSE = new Map(Object.entries({
  NO_TOKEN: SIGN_IN,
  NOT_SIGNED_IN: SIGN_IN,
  STREAM_DIFFERS: 'the Documents page, edit the document, then apply it',
  MIRROR_LOSSES: 'narrow the patterns, mirror only the records, or see all losses by ticking “Allow data loss”',
}));

/**
 * @param {string} advice
 * @param {string | null} [cause] the header Hadron-Cause
 */
export function forPeople(advice, cause) {
  return BY_CAUSE.get(cause ?? '') ?? advice
    .replace('POST /api/v1/session', 'the sign-in page')
    .replace(ROUTE, (route, area) =>
      PAGES.has(area) && !WITHOUT_PAGE.test(route) ? `the ${PAGES.get(area)} page` : route)
    .replace(/ \([A-Z]+ \/api\/v1\/session\)/, '');
}
