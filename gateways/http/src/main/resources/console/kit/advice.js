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

/** @param {string} advice */
export function forPeople(advice) {
  if (advice.includes('Authorization: Bearer')) return 'Sign in with a valid password or token.';
  return advice
    .replace('POST it to /api/v1/apply', 'apply it')
    .replace('POST /api/v1/session', 'the sign-in page')
    .replace('with allowDataLoss=true dryRun=true', 'by ticking “Allow data loss”')
    .replace(ROUTE, (route, area) =>
      PAGES.has(area) && !WITHOUT_PAGE.test(route) ? `the ${PAGES.get(area)} page` : route)
    .replace(/ \([A-Z]+ \/api\/v1\/session\)/, '');
}
