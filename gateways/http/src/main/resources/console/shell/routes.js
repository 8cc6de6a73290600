/**
 * @typedef {() => Promise<{default: import('preact').FunctionComponent<any>}>} Loader
 * @typedef {{path: string, title: string, icon: string, heading?: string}} Section
 */

/** @type {Section[]} */
export const SECTIONS = [
  { path: '/', title: 'Overview', icon: 'activity' },
  { path: '/streams', title: 'Streams', icon: 'layers', heading: 'Messages' },
  { path: '/groups', title: 'Groups', icon: 'users' },
  { path: '/dlq', title: 'Dead letters', icon: 'mail-warning' },
  { path: '/topics', title: 'Topics', icon: 'radio' },
  { path: '/pipelines', title: 'Pipelines', icon: 'workflow', heading: 'Work' },
  { path: '/schedules', title: 'Schedules', icon: 'clock' },
  { path: '/connectors', title: 'Connectors', icon: 'plug' },
  { path: '/jobs', title: 'Jobs', icon: 'list-checks' },
  { path: '/workers', title: 'Workers', icon: 'cpu' },
  { path: '/transactions', title: 'Transactions', icon: 'arrow-left-right' },
  { path: '/nodes', title: 'Nodes', icon: 'server', heading: 'Cluster' },
  { path: '/links', title: 'Links', icon: 'link' },
  { path: '/documents', title: 'Documents', icon: 'file-text' },
  { path: '/access', title: 'Access', icon: 'shield' },
];

/** @type {Record<string, Loader>} the variables of a path become the page's properties */
const PAGES = {
  '/': () => import('../pages/overview/overview.js'),
  '/find': () => import('../pages/find/find.js'),
  '/streams': () => import('../pages/streams/list.js'),
  '/streams/:namespace/:name': () => import('../pages/streams/stream.js'),
  '/groups': () => import('../pages/groups/list.js'),
  '/groups/:namespace/:name': () => import('../pages/groups/group.js'),
  '/groups/:namespace': () => import('../pages/groups/kafka.js'),
  '/dlq': () => import('../pages/dlq/list.js'),
  '/dlq/:namespace/:name': () => import('../pages/dlq/letters.js'),
  '/topics': () => import('../pages/topics/topics.js'),
  '/pipelines': () => import('../pages/pipelines/list.js'),
  '/pipelines/:namespace/:name': () => import('../pages/pipelines/pipeline.js'),
  '/pipelines/:namespace/:name/:partition/:offset': () => import('../pages/pipelines/instance.js'),
  '/schedules': () => import('../pages/schedules/list.js'),
  '/schedules/:namespace/:name': () => import('../pages/schedules/schedule.js'),
  '/connectors': () => import('../pages/workers/connectors.js'),
  '/connectors/:namespace/:name': () => import('../pages/workers/connector.js'),
  '/jobs': () => import('../pages/workers/jobs.js'),
  '/jobs/:namespace/:name': () => import('../pages/workers/job.js'),
  '/workers': () => import('../pages/workers/workers.js'),
  '/transactions': () => import('../pages/transactions/transactions.js'),
  '/nodes': () => import('../pages/nodes/nodes.js'),
  '/links': () => import('../pages/links/list.js'),
  '/links/:link': () => import('../pages/links/link.js'),
  '/documents': () => import('../pages/documents/documents.js'),
  '/access': () => import('../pages/access/access.js'),
};

// The names `.` and `..` are reserved, and a namespace that starts with `-` would read as a flag.
const DOTS_OR_FLAG = /\/\.\.?(\/|$)|^\/\w+\/-/;

/**
 * Only plain names match, so a forged link cannot smuggle anything into a request or a copied command.
 * @param {string} path
 */
export function findPage(path) {
  if (DOTS_OR_FLAG.test(path)) return undefined;
  for (const [pattern, load] of Object.entries(PAGES)) {
    const match = new RegExp(`^${pattern.replace(/:(\w+)/g, '(?<$1>[\\w.-]+)')}/?$`).exec(path);
    if (match) return { load, props: { ...match.groups } };
  }
  return undefined;
}

/** @param {string} link a path, or a link with `#` and a query */
export function sectionOf(link) {
  const path = `/${link.split(/[/?]/)[1]}`;
  return SECTIONS.find((section) => section.path === path);
}

/**
 * Returns the steps of the breadcrumb.
 * @param {string} path
 * @returns {{path: string, title: string}[]}
 */
export function trailOf(path) {
  const [page, section] = [findPage(path), sectionOf(path)];
  if (!page || !section) return [{ path, title: page ? 'Find a key' : 'Not found' }];
  const { namespace, name, partition, offset, link } = page.props;
  return [
    section,
    ...(name ? [{ path: `${section.path}/${namespace}/${name}`, title: `${namespace}/${name}` }] : []),
    ...(link ? [{ path, title: link }] : []),
    ...(offset ? [{ path, title: `Instance ${partition}/${offset}` }] : []),
  ];
}
