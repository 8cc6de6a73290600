/* eslint-disable no-restricted-syntax -- the node keeps the indentation of this file */

/** @type {Record<string, (namespace: string) => string>} */
const TEMPLATES = {
  Stream: (namespace) => `kind: Stream
metadata: {namespace: ${namespace}, name: example}
spec:
  partitions: 3
`,
  Group: (namespace) => `${TEMPLATES.Stream(namespace)}---
kind: Group
metadata: {namespace: ${namespace}, name: example-readers}
spec:
  stream: example
  ordering: key
`,
  Pipeline: (namespace) => `${TEMPLATES.Stream(namespace)}---
kind: Pipeline
metadata: {namespace: ${namespace}, name: example-flow}
spec:
  input: example
  start: first
  stages:
    - {name: reserve}
    - {name: charge, timeout: 30s}
    - {name: ship, after: [reserve, charge]}
`,
  Schedule: (namespace) => `${TEMPLATES.Stream(namespace)}---
kind: Schedule
metadata: {namespace: ${namespace}, name: example-nightly}
spec:
  cron: "0 2 * * *"
  zone: Europe/Berlin
  stream: example
  type: report.due
`,
  Connector: (namespace) => `${TEMPLATES.Stream(namespace)}---
kind: Connector
metadata: {namespace: ${namespace}, name: example-inbox}
spec:
  source: directory
  config: {path: in, match: "*.txt"}
  output: example
`,
  Account: (namespace) => `kind: Account
metadata: {namespace: ${namespace}, name: example}
spec:
  endpoint: http://127.0.0.1:8080
  secrets: {authorization: example-token}
`,
  Job: (namespace) => `kind: Job
metadata: {namespace: ${namespace}, name: example}
spec:
  run: wordcount
  source: directory
  config: {path: books}
`,
  Link: () => `kind: Link
metadata: {name: example}
spec:
  url: hadron://127.0.0.1:7500  # the other cluster
  # credentials: example        # a folder in links.directory
  # rate: 50MiB                 # a second, for each node
`,
  Namespace: () => `kind: Namespace
metadata: {name: example}
`,
  Role: (namespace) => `kind: Role
metadata: {name: example-service}
spec:
  allow:
    - namespace: ${namespace}
      publish: [example]
      consume: [example]
      groups: ["example-*"]
`,
};

export const KINDS = Object.keys(TEMPLATES);

/**
 * Returns documents to start from. Each example can be applied as it is.
 * @param {string} kind
 * @param {string} namespace from the address, so a link must not add lines through it
 */
export function template(kind, namespace) {
  return KINDS.includes(kind) ? TEMPLATES[kind](/^[a-z0-9-]+$/.test(namespace) ? namespace : 'default') : '';
}
