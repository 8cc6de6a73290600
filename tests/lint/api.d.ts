// Generated from the records of the HTTP API by ApiTypesTest. Do not edit.

/** The spec of the kind Account. */
export interface AccountSpec {
  /** The address, without user and password. */
  endpoint?: string | number;
  /** The region at AWS. */
  region?: string | number;
  /** With ambient, the worker uses its own rights at AWS. */
  credentials?: 'secrets' | 'ambient';
  /** The most calls a second, in the whole cluster. */
  rate?: string | number;
  /** For each secret, the name of a file in the workers' --secrets. */
  secrets?: Record<string, string | number>;
  /** The settings of the source, sink or account. */
  config?: Record<string, string | number>;
}

/** A connector or a job that uses an Account. */
export interface AccountStatusUser {
  /** the kind of its document */
  kind: 'Connector' | 'Job';
  /** its name in the namespace */
  name: string;
  /** only for a connector */
  state?: ConnectorState;
  /** its present failure */
  error: string | null;
  /** since its workers started */
  calls: number;
  /** over the last ten seconds */
  callsPerSecond: number;
  /** how long rate limits have held it back */
  throttledMs: number;
}

/** An entry of the audit: a possible loss of data, or a record of `_hadron/audit`. Only a record has the fields from `node` on. */
export interface AuditRow {
  /** by the clock of the node that got the request */
  time: string;
  /** the metadata version that first held a loss; 0 for a record */
  version: number;
  /** the caller; for a loss `operator` or `node` */
  by: string;
  /** the type of a record, or a word such as `forced-recovery` */
  action: string;
  /** the action, for people */
  text: string;
  /** the operator's reason, or the result and detail of a record; may be empty */
  reason: string;
  /** the node that got the request */
  node?: string;
  /** the kind of event; a gap stands for records that the stream lacks */
  type?: 'login' | 'change' | 'read' | 'refusal' | 'would-refuse' | 'gap';
  /** such as `token:ci`, `user:ann`, `node` or `anonymous` */
  caller?: string;
  /** the other end of the connection, which may be a proxy */
  address?: string;
  /** the name that the client gave itself; not verified */
  client?: string;
  /** the request on the wire */
  method?: string;
  /** up to 100 objects of the request */
  objects?: string[];
  /** `OK`, `UNCHANGED`, an error code, or `UNKNOWN` if a failed change may have taken effect */
  result?: string;
  /** changed fields, arguments, or the cause of a refusal */
  detail?: string;
  /** the number of merged events; the other fields are those of the last */
  count?: number;
  /** true if the merged events differ */
  summary?: boolean;
  /** the command that the request stands for, such as `job cancel` */
  order?: string;
  /** the claims of a signed token that name its holder */
  person?: string;
}

/** A new default, and the stored objects that behave differently by it. */
export interface BehaviourChange {
  /** the new behaviour */
  change: string;
  /** how an author keeps the old behaviour */
  keep: string;
  /** all objects concerned, as `Kind/namespace/name` */
  objects: string[];
}

/** A value that is not UTF-8. */
export interface BinaryHeader {
  base64: string;
}

/** The other end of a call. */
export interface CallLink {
  /** the name with its namespace */
  pipeline: string;
  /** of the instance; null while the call is on its way */
  id: string | null;
  /** the stage that calls */
  stage: string;
  /** the item of that stage; null = it has no each */
  index: number | null;
  /** of the calling task; empty in a link to the caller */
  state: string;
}

/** The result of cancelling instances. */
export interface CancelResult {
  /** as namespace/name */
  pipeline: string;
  /** the number of instances that have ended, or begun to compensate */
  cancelled: number;
  /** the ids of up to 1,000 of them; only if a key chose them */
  instances?: string[];
}

/** A delayed message that a group has finished without delivering it. */
export interface CancelledMessage {
  /** the group with its namespace */
  group: string;
  /** the partition of the message */
  partition: number;
  /** the offset of the message */
  offset: number;
  /** always true */
  cancelled: boolean;
}

/** Planned or applied changes of objects. */
export interface ChangeReport {
  /** whether the changes were made; false for a plan */
  applied: boolean;
  /** the version of the metadata after the request; 0 if there was nothing to delete */
  version: number;
  /** the number of objects for each action */
  summary: ChangeReportSummary;
  /** one for each object, also for an unchanged one */
  changes: ChangeRow[];
  /** all problems; with any of them, nothing is applied */
  problems: ProblemRow[];
}

/** The number of objects for each action. */
export interface ChangeReportSummary {
  /** new objects */
  create: number;
  /** objects that are changed in place */
  change: number;
  /** objects that are deleted and created again */
  replace: number;
  /** deleted objects */
  delete: number;
  /** unchanged objects */
  none: number;
}

/** The change of one object. */
export interface ChangeRow {
  /** `replace` deletes the object, and creates it again */
  action: 'create' | 'change' | 'replace' | 'delete' | 'none';
  /** such as `Stream/shop/orders` */
  object: string;
  /** the kind of the object */
  kind: string;
  /** its namespace; empty for a kind outside namespaces */
  namespace: string;
  /** its name */
  name: string;
  /** whether the change deletes data, and so must be allowed by name */
  losesData: boolean;
  /** the data that is deleted, for people; empty = none */
  loss: string;
  /** the fields that differ */
  fields: ChangeRowField[];
  /** the promises that the change breaks, such as the order of keys; missing if there are none */
  warnings?: string[];
}

/** The old and the new value of a field. */
export interface ChangeRowField {
  /** its path, such as `spec.retention.time` */
  field: string;
  /** the old value; empty = it was not set */
  from: string;
  /** the new value; empty = it is removed */
  to: string;
}

/** The points of the charts of one subject. */
export interface ChartPoints {
  /** the end of each step, in milliseconds since 1970 */
  time: number[];
  /** the length of a step; the last one may be shorter */
  stepMs: number;
  /** a value for each time, by the name of the measure, such as `recordsIn` or `lag`. Records are per second, and null is a gap */
  series: Record<string, (number | null)[]>;
}

/** The cluster as the answering node sees it. */
export interface ClusterDetails {
  /** the unique id of the cluster */
  clusterId: string;
  /** whether the cluster controller and every control group have a leader */
  ready: boolean;
  /** the node that leads the cluster controller; empty = none */
  controllerLeader: string;
  /** the nodes that vote in the cluster controller */
  controllerVoters: string[];
  /** the version of the node's metadata, which grows with each change */
  metadataVersion: number;
  /** the state of the replicated logs */
  groups: ControlGroups;
  /** all nodes, also those that are down */
  nodes: NodeRow[];
  /** the feature level in use */
  featureLevel: number;
  /** the highest level that all nodes support */
  possibleFeatureLevel: number;
  /** how long a node may stay away before its replicas are rebuilt, such as `30m`, or `off` */
  healAfter: string;
  /** the end of the announced maintenance in ISO 8601; empty = none */
  maintenanceUntil: string;
}

/** A connector: its stored figures, joined with the reports of its workers. */
export interface ConnectorRow {
  /** the namespace of the connector */
  namespace: string;
  /** its name in the namespace */
  name: string;
  /** whether it works */
  state: ConnectorState;
  /** the live workers that can run it */
  workers: string[];
  /** the records that it has read or written; for a stage, the finished tasks */
  records: number;
  /** the records or tasks that wait */
  lag: number;
  /** the records or tasks that wait for an operator */
  parked: number;
  /** null = unknown */
  lastProgress: string | null;
  /** how long rate limits have held it back, since its workers started */
  throttledMs: number;
  /** the worst present failure */
  error: string | null;
  /** why the lag of a source is not measured */
  lagError?: string;
  /** the wait of the oldest unread record, if the source tells it */
  lagMs?: number;
  /** the running tasks, and the first waiting and parked ones; the worst first */
  tasks: ConnectorTask[];
  /** the cause of waiting, with advice */
  waitsFor: string | null;
  /** records that left a sink's input before they were sent */
  skipped: number;
  /** the last text that its code has reported */
  note: string | null;
  /** those of its code, summed over the workers */
  counters: Record<string, number>;
  /** the type of a source */
  source: string | null;
  /** the type of a sink */
  sink: string | null;
  /** pipeline/stage, if it handles a stage */
  stage: string | null;
  /** the stream that a sink reads */
  input: string | null;
  /** the stream that it writes */
  output: string | null;
  /** the Account that it uses */
  account: string | null;
  /** the tasks or records that run again; only after retry, skip and discard */
  retried?: number;
  /** the tasks or records that this order has dropped */
  discarded?: number;
  /** starts a matching worker; only if waitsFor advises it */
  command?: string;
  /** the first record that stops the source until it is skipped */
  badRecord?: StoredTextsBadRecord;
}

/** The spec of the kind Connector. */
export interface ConnectorSpec {
  /** The type or plugin that reads the input. */
  source?: string | number;
  /** The type or plugin that gets the records. */
  sink?: string | number;
  /** The code that handles each task. */
  run?: string | number;
  /** The stream that gets the records. */
  output?: string | number;
  /** The Account with the address and secrets of the other system. */
  account?: string | number;
  /** Tasks at a time; for a sink, calls on each worker. */
  parallel?: string | number;
  /** The most calls a second, in the whole cluster. */
  rate?: string | number;
  /** The longest turn, call or attempt. */
  timeout?: string | number;
  /** The labels that a worker must have. */
  workers?: Record<string, string | number>;
  /** The settings of the source, sink or account. */
  config?: Record<string, string | number>;
  /** The settings of the code. */
  settings?: Record<string, string | number>;
  /** The stream that a sink reads. */
  input?: string | number;
  /** Whether a sink keeps the order of each key. */
  ordering?: 'none' | 'key';
  /** Written by: hadron connector reset. */
  reset?: string | number;
  /** Written by: hadron connector skip. */
  skip?: string | number;
  /** The event types that a sink gets, as patterns. By default all records. */
  types?: (string | number)[];
  /** The PIPELINE/STAGE that run works on. */
  stage?: string | number;
  /** Written by a running restore. */
  restore?: string | number;
  /** Follows a connector of another cluster. */
  mirror?: {
    /** The link to that cluster. */
    link: string | number;
    /** The connector's id there. */
    id: string | number;
  };
  /** With sink: job, the job that is submitted for each record. */
  job?: {
    /** The code that handles each task. */
    run: string | number;
    /** The type or plugin that reads the input. */
    source: string | number;
    /** The stream that gets the records. */
    output?: string | number;
    /** The Account with the address and secrets of the other system. */
    account?: string | number;
    /** Tasks at a time; for a sink, calls on each worker. */
    parallel?: string | number;
    /** The most calls a second, in the whole cluster. */
    rate?: string | number;
    /** The longest turn, call or attempt. */
    timeout?: string | number;
    /** The labels that a worker must have. */
    workers?: Record<string, string | number>;
    /** The settings of the source, sink or account. */
    config?: Record<string, string | number>;
    /** The settings of the code. */
    settings?: Record<string, string | number>;
    /** The attempts of each task. */
    attempts?: string | number;
    /** Waits for older jobs with this lock. */
    lock?: string | number;
    /** The time from the job's end to its deletion. */
    keep?: string | number;
  };
}

/** The state of a connector; the first that applies wins. FOLLOWING copies the progress of a link's source, HALTED has no worker that can run it, PARKED needs an operator, and RETRYING backs off after a failure. */
export type ConnectorState = 'FOLLOWING' | 'PAUSED' | 'HALTED' | 'PARKED' | 'RETRYING' | 'RUNNING';

/** A task of a connector, or a parked record. */
export interface ConnectorTask {
  /** such as a file, or stream/partition/offset of a record */
  id: string;
  /** RETRYING = its last turn has failed */
  state: 'PARKED' | 'RETRYING' | 'RUNNING' | 'WAITING';
  /** null unless a worker runs it now */
  worker: string | null;
  /** the place from which it goes on */
  checkpoint: string | null;
  /** of its last turn */
  error: string | null;
}

/** The numbers of control groups (replicated logs) by state. */
export interface ControlGroups {
  /** all control groups */
  total: number;
  /** the groups without a serving leader */
  leaderless: number;
  /** the groups of dormant partitions */
  dormant: number;
  /** the groups with replicas that are down, stopped or catching up */
  underReplicated: number;
  /** the groups without a majority of their replicas */
  unavailable: number;
  /** the first groups that are leaderless, under-replicated or unavailable */
  troubles: ControlGroupsTrouble[];
}

/** A control group with a problem. */
export interface ControlGroupsTrouble {
  /** its kind and partition, such as `SPC shop/orders/0` */
  group: string;
  /** the problem */
  state: 'leaderless' | 'under-replicated' | 'unavailable';
  /** the node that leads it; empty = none */
  leader: string;
  /** the term of the leader */
  term: number;
  /** the nodes that hold its replicas */
  replicas: string[];
  /** the nodes whose replicas are down, stopped or catching up */
  missing: string[];
}

/** A new access token. */
export interface CreatedToken {
  /** as a caller, the token is `token:NAME` */
  name: string;
  /** the names of its roles */
  roles: string[];
  /** the time of its creation */
  created: string;
  /** the caller that created it */
  createdBy: string;
  /** the end of its life; null = never */
  expires: string | null;
  /** its last use, up to an hour behind; null = never */
  lastUsed: string | null;
  /** the only copy of its secret */
  secret: string;
}

/** A group or a pipeline with a dead-letter stream. */
export interface DeadLetterQueue {
  /** of the group or pipeline */
  namespace: string;
  /** the name of the group; empty for a pipeline */
  group: string;
  /** the dead-letter stream, as namespace/name */
  stream: string;
  /** the owner's letters in that stream */
  records: number;
  /** those of them that no redrive has sent back */
  toRedrive: number;
  /** the name of the pipeline; absent for a group */
  pipeline?: string;
  /** both numbers may include the letters of others, since the stream is shared and was not read in full */
  upperBound?: boolean;
}

/** A message that a group or a pipeline has given up. */
export interface DeadLetterRow {
  /** the dead-letter stream */
  stream: string;
  /** of the letter */
  partition: number;
  /** of the letter */
  offset: number;
  /** of the letter, in milliseconds since 1970 */
  timestamp: number;
  /** the place of the original */
  origin: DeadLetterRowOrigin;
  /** how often it was tried; -1 = unknown */
  attempts: number;
  /** such as EXHAUSTED or REJECTED */
  cause: string;
  /** the text of the last failure; may be empty */
  reason: string;
  /** the stage that was given up; only for a pipeline */
  stage?: string;
  /** text or Base64; null = none */
  key: string | null;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  /** text or Base64; null = none */
  value: string | null;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the key, the value or a header is cut to the size of the preview */
  cut?: boolean;
  /** the size of the whole value; only with cut */
  valueBytes?: number;
  /** by name, without those that the broker has added to the letter */
  headers: RecordHeaders;
  /** never sent; released schemas name it. The record in the dead-letter stream has the order */
  headerOrder?: string[];
  /** partition/offset, which names the letter in a redrive */
  letter: string;
  /** whether a redrive has sent it back */
  state: 'waiting' | 'sent' | 'unknown';
  /** present if decoding was asked for, and the key names a schema */
  keySchema?: SchemaNote;
  /** the same for the value */
  valueSchema?: SchemaNote;
}

/** The original of a dead letter. */
export interface DeadLetterRowOrigin {
  /** the stream from which it was read */
  stream: string;
  /** -1 = unknown */
  partition: number;
  /** -1 = unknown */
  offset: number;
  /** the group that gave it up */
  group: string;
  /** in milliseconds since 1970 */
  timestamp: number;
}

/** A message that a group holds back until it is due. */
export interface DelayedRow {
  /** the partition of the message */
  partition: number;
  /** the offset of the message */
  offset: number;
  /** the earliest time of its delivery */
  due: string;
  /** the time left; 0 if it is due */
  dueInMs: number;
}

/** A group that was deleted. */
export interface DeletedGroup {
  /** such as `Group/shop/billing` */
  object: string;
  /** always true */
  deleted: boolean;
}

/** A node and its control groups. */
export interface DescribedNode {
  /** the node's number */
  id: string;
  /** the host and port for Hadron's clients */
  address: string;
  /** its rack; empty = none */
  rack: string;
  /** whether the cluster hears from it */
  state: 'up' | 'down';
  /** the id of its process; 0 = unknown */
  pid: number;
  /** the number of replicas that it holds */
  replicas: number;
  /** the number of control groups that it leads */
  leaders: number;
  /** its role in the cluster controller */
  crc: 'leader' | 'voter' | 'listener' | 'none';
  /** the version of its build */
  version: string;
  /** the time since its start */
  uptimeMs: number;
  /** a cordoned node gets no new replicas; a draining node also hands over its present ones */
  mode: 'active' | 'cordoned' | 'draining';
  /** the number of its replicas that are catching up */
  learners: number;
  /** the number of its replicas that have stopped; its log names the cause */
  stopped: number;
  /** the number of control groups that no other live node could take over */
  onlyCopies: number;
  /** the highest feature level that it supports */
  featureLevel: number;
  /** whether it refuses records for lack of disk space */
  diskFull: boolean;
  /** the host and port for Kafka's clients; empty = no listener */
  kafkaAddress: string;
  /** its further ports for clients */
  listeners: NodeRowListener[];
  /** whether it reaches its peers, but not the cluster controller */
  detached: boolean;
  /** missing if the node is up, or the cluster does not heal */
  healing?: NodeRowHealing;
  /** the host and port for other nodes */
  peerAddress: string;
  /** the host and port of the cluster controller on this node */
  controllerAddress: string;
  /** the number of its present process, which changes with each restart */
  session: number;
  /** grows when the node has lost acknowledged data */
  incarnation: number;
  /** further facts, such as `zone` and `rack` */
  properties: Record<string, string>;
  /** missing if the answering node is too old to list them */
  groups?: DescribedNodeGroups;
}

/** The names of control groups, such as `SPC shop/orders/0`, by a node's role in them. */
export interface DescribedNodeGroups {
  /** the groups that no other live node could take over */
  onlyCopies: string[];
  /** the groups whose replica on the node has stopped */
  stopped: string[];
  /** the groups whose replica on the node is catching up */
  learners: string[];
  /** the groups that the node leads */
  leaders: string[];
}

/** A node that hands over its replicas and leaders. */
export interface DrainingNode {
  /** the node's number */
  id: string;
  /** the host and port for Hadron's clients */
  address: string;
  /** its rack; empty = none */
  rack: string;
  /** whether the cluster hears from it */
  state: 'up' | 'down';
  /** the id of its process; 0 = unknown */
  pid: number;
  /** the number of replicas that it holds */
  replicas: number;
  /** the number of control groups that it leads */
  leaders: number;
  /** its role in the cluster controller */
  crc: 'leader' | 'voter' | 'listener' | 'none';
  /** the version of its build */
  version: string;
  /** the time since its start */
  uptimeMs: number;
  /** a cordoned node gets no new replicas; a draining node also hands over its present ones */
  mode: 'active' | 'cordoned' | 'draining';
  /** the number of its replicas that are catching up */
  learners: number;
  /** the number of its replicas that have stopped; its log names the cause */
  stopped: number;
  /** the number of control groups that no other live node could take over */
  onlyCopies: number;
  /** the highest feature level that it supports */
  featureLevel: number;
  /** whether it refuses records for lack of disk space */
  diskFull: boolean;
  /** the host and port for Kafka's clients; empty = no listener */
  kafkaAddress: string;
  /** its further ports for clients */
  listeners: NodeRowListener[];
  /** whether it reaches its peers, but not the cluster controller */
  detached: boolean;
  /** missing if the node is up, or the cluster does not heal */
  healing?: NodeRowHealing;
  /** whether it has none left */
  empty: boolean;
}

/** The final outcome of a transaction. */
export interface EndedTransaction {
  /** such as `2-0000004f1c` */
  id: string;
  /** `FORGOTTEN` if it ended so long ago that the cluster no longer knows how */
  outcome: TransactionOutcome;
}

/** The reason why a request has failed. */
export interface ErrorDetails {
  /** a stable name for the cause, such as `UNKNOWN_STREAM` */
  code: string;
  /** for people; its words may change */
  message: string;
  /** what to do next; may be empty */
  advice: string;
  /** DEFINITE = the request had no effect; UNKNOWN = it may have had one */
  outcome: 'DEFINITE' | 'UNKNOWN';
  /** the mistakes in documents, if any */
  problems: ProblemRow[];
}

/** The answer to a request that has failed. */
export interface FailureBody {
  error: ErrorDetails;
  /** the usual answer of the route, if the request has run in part */
  result?: unknown;
  /** after a publish: the receipt of each record, or null if it is not confirmed */
  receipts?: (ReceiptRow | null)[];
}

/** A trouble that needs a person. */
export interface Finding {
  /** critical if work is refused, or data is at risk */
  severity: 'critical' | 'warning';
  /** a stable word for the trouble */
  kind: 'node-down' | 'no-controller' | 'only-copy' | 'awaited-witness' | 'possible-loss' | 'healing-blocked' | 'no-spare-node' | 'lost-replicas' | 'tier-unreachable' | 'tier-damaged' | 'tier-conflict' | 'tier-owner' | 'tier-unseen' | 'tier-behind' | 'lost-records' | 'held-records' | 'low-disk' | 'disk-quota' | 'no-kafka-listener' | 'missing-listener' | 'shared-address' | 'issuer-without-keys' | 'open-issuer' | 'cannot-check' | 'cannot-write' | 'failed-compaction' | 'stopped-mirror' | 'broken-link' | 'lagging-mirror' | 'incomplete-mirror' | 'lost-offsets' | 'stray-records' | 'awaits-resume' | 'stuck-schedule' | 'skipped-times' | 'worker-down' | 'low-memory' | 'halted-connector' | 'halted-job' | 'parked-connector' | 'failing-connector' | 'lagging-connector' | 'skipped-records' | 'missed-tombstones' | 'no-worker' | 'unknown-outcome' | 'parked-stage' | 'evaded-unique' | 'unclaimed-events' | 'untyped-input' | 'old-revision' | 'blocked-key' | 'offset-past-end' | 'lag-without-members' | 'dead-letters' | 'old-transaction' | 'two-replicas' | 'ignored-config' | 'expiring-certificate' | 'wrong-clock' | 'few-nodes' | 'one-replica' | 'weak-sync' | 'admin-token-file';
  /** such as `Group/shop/billing`, `Node/2` or `Cluster` */
  object: string;
  /** the trouble, for people */
  text: string;
  /** the number of messages, tasks or other things concerned */
  count?: number;
  /** what to do */
  advice: string;
  /** a command that shows or mends the trouble; empty = none */
  command: string;
  /** the stage of the pipeline */
  stage?: string;
  /** the blocked key, or the key of the last of the events */
  key?: string;
  /** the stream of the blocking message, the dead letters or the events, with its namespace */
  stream?: string;
  /** the partition of the blocking message, the stopped mirror or the tier's trouble */
  partition?: number;
  /** the offset of the blocking message */
  offset?: number;
  /** the source of the last of the events */
  producer?: string;
  /** the obstacle to the healing of a node, such as `no-spare-node` */
  reason?: string;
}

/** A consumer group, partition by partition. */
export interface GroupDetails {
  /** the namespace of the group */
  namespace: string;
  /** the name; `kafka:ID` for a group of Kafka's clients */
  name: string;
  /** the stream that it reads; for a group of Kafka's clients all streams, joined by commas */
  stream: string;
  /** the unique id of the group; 0 for a group of Kafka's clients */
  id: number;
  /** whether deliveries are paused in all partitions that have answered */
  paused: boolean;
  /** whether the group follows its original at the source of a mirror, and so has no members */
  mirror: boolean;
  /** the stream for dead letters; empty = none */
  deadLetter: string;
  /** the number of connected consumers */
  members: number | null;
  /** messages that were delivered at least once, and are not finished */
  outstanding: number | null;
  /** messages that a member holds now */
  inFlight: number | null;
  /** messages that wait for their redelivery */
  waiting: number | null;
  /** messages that were given up, and are not in the dead-letter stream yet */
  deadLettering: number | null;
  /** unfinished messages that an open transaction has published */
  undecided: number | null;
  /** messages whose ack is part of an open transaction */
  locked: number | null;
  /** messages that are not due yet; they count neither as outstanding nor as lag */
  delayed: number | null;
  /** messages that wait for an earlier one of their key */
  behindKey: number | null;
  /** unfinished messages, delivered or not */
  lag: number | null;
  /** the age of the oldest unfinished message */
  lagMs: number | null;
  /** whether all partitions have answered. Otherwise the figures are lower bounds, or null if none has */
  complete: boolean;
  /** the partitions that the figures lack */
  unanswered: GroupPartitionUnanswered[];
  /** the partitions that have answered */
  partitions: GroupPartition[];
  /** only for a group of Kafka's clients */
  kafka?: KafkaMembership;
}

/** A consumer group in one partition. */
export interface GroupPartition {
  /** the partition, from 0 */
  partition: number;
  /** the next offset to deliver for the first time. For Kafka's clients the committed offset, or -1 without one */
  head: number;
  /** the offset after the last committed record */
  committedEnd: number;
  /** the first offset that is still available */
  lowMark: number;
  /** the oldest offset that is delivered and not finished; -1 = none */
  oldestOutstanding: number;
  /** messages that were delivered at least once, and are not finished */
  outstanding: number;
  /** messages that a member holds now */
  inFlight: number;
  /** messages that wait for their redelivery */
  waiting: number;
  /** messages that were given up, and are not in the dead-letter stream yet */
  deadLettering: number;
  /** unfinished messages that an open transaction has published */
  undecided: number;
  /** messages whose ack is part of an open transaction */
  locked: number;
  /** messages that are not due yet; they count neither as outstanding nor as lag */
  delayed: number;
  /** messages that wait for an earlier one of their key */
  behindKey: number;
  /** why the next dead letter cannot be written; empty = no problem */
  deadLetterProblem: string;
  /** unfinished messages, delivered or not */
  lag: number;
  /** the age of the oldest unfinished message */
  lagMs: number;
  /** the running count of acknowledged messages */
  acked: number;
  /** the running count of repeated deliveries */
  redelivered: number;
  /** the running count of messages that were copied to the dead-letter stream */
  deadLettered: number;
  /** the running count of messages that a consumer rejected */
  rejected: number;
  /** the running count of messages that left the stream before they were finished */
  skipped: number;
  /** the running count of records of other types, or redriven for another group */
  unmatched: number;
  /** the running count of deliveries that a handler answered with later */
  postponed: number;
  /** grows with each seek */
  epoch: number;
  /** the term of the leader that manages the group in this partition */
  term: number;
  /** the ids of up to five transactions that undecided and locked messages wait for */
  transactions: string[];
  /** up to three keys that wait for the oldest messages */
  blockedKeys: GroupPartitionBlockedKey[];
  /** the consumers that are connected to this partition */
  members: GroupPartitionMember[];
  /** the partition's stream with its namespace; only for a group of Kafka's clients */
  stream?: string;
}

/** A key whose messages wait for an earlier one. */
export interface GroupPartitionBlockedKey {
  /** for display: shortened, and hexadecimal if it is not text */
  key: string;
  /** the message that the others wait for */
  offset: number;
  /** the number of messages that wait */
  behind: number;
  /** when the oldest of them began to wait */
  since: string;
  /** the state of the awaited message, for people */
  state: string;
}

/** A consumer that is connected to a partition. */
export interface GroupPartitionMember {
  /** the name that the consumer gave itself */
  name: string;
  /** the address of its client */
  address: string;
  /** the messages that it holds */
  inFlight: number;
  /** the further messages that it accepts now */
  credit: number;
}

/** A partition whose leader has not answered for a group. */
export interface GroupPartitionUnanswered {
  /** the partition, from 0 */
  partition: number;
  /** the node that was asked; empty = none, or unknown */
  node: string;
  /** the error code */
  code: string;
  /** the reason, for people */
  message: string;
  /** the partition's stream; only in the details of a group of Kafka's clients */
  stream?: string;
}

/** A consumer group in a list. A group of Kafka's clients has a row for each of its streams. */
export interface GroupRow {
  /** the namespace of the group */
  namespace: string;
  /** the name; `kafka:ID` for a group of Kafka's clients */
  name: string;
  /** the stream that it reads; empty for a group of Kafka's clients without streams */
  stream: string;
  /** whether deliveries are paused in all partitions that have answered */
  paused: boolean;
  /** whether the group follows its original at the source of a mirror, and so has no members */
  mirror: boolean;
  /** the stream for dead letters; empty = none */
  deadLetter: string;
  /** the number of partitions, answered or not */
  partitions: number;
  /** the number of connected consumers */
  members: number | null;
  /** messages that were delivered at least once, and are not finished */
  outstanding: number | null;
  /** messages that a member holds now */
  inFlight: number | null;
  /** messages that wait for their redelivery */
  waiting: number | null;
  /** messages that were given up, and are not in the dead-letter stream yet */
  deadLettering: number | null;
  /** unfinished messages that an open transaction has published */
  undecided: number | null;
  /** messages whose ack is part of an open transaction */
  locked: number | null;
  /** messages that are not due yet; they count neither as outstanding nor as lag */
  delayed: number | null;
  /** messages that wait for an earlier one of their key */
  behindKey: number | null;
  /** unfinished messages, delivered or not */
  lag: number | null;
  /** the age of the oldest unfinished message */
  lagMs: number | null;
  /** whether all partitions have answered. Otherwise the figures are lower bounds, or null if none has */
  complete: boolean;
  /** the partitions that the figures lack */
  unanswered: GroupPartitionUnanswered[];
}

/** The spec of the kind Group. */
export interface GroupSpec {
  /** The stream to consume. A change replaces the group. */
  stream: string;
  /** Follows the group of this name at the source of a mirror. */
  mirror?: boolean;
  /** The event types to deliver, as patterns. By default all records. */
  types?: string[];
  /** Whether the messages of a key keep their order. By default key on a compacted stream. */
  ordering?: 'none' | 'key';
  /** Whether a failed message holds up its key. Needs ordering: key. */
  onFailure?: 'hold' | 'skip' | 'deadLetter';
  /** The unsettled messages of one partition that all members may hold. */
  maxInFlight?: number;
  /** Attempts before a message is given up. By default 10 with a deadLetter stream, and otherwise no limit. */
  maxDeliveries?: number;
  /** The delay after a failed attempt. It doubles each time. */
  backoff?: {
    /** The first delay. */
    from?: string;
    /** The longest delay. At most 7d. */
    to?: string;
  };
  /** Limits the messages of all partitions together. */
  limit?: {
    /** The most messages that start in a second, or in the time of per. */
    rate?: number;
    /** The time over which rate is spread evenly. By default 1s. */
    per?: string;
    /** The most messages that are handled at a time. */
    inFlight?: number;
  };
  /** After this time from a message's first later, without pauses, later counts as a failed attempt. */
  laterWithin?: string;
  /** A message that is not settled in this time goes to another consumer. */
  ackTimeout?: string;
  /** The time in which an ack that nobody awaits is durable. A crash repeats the messages of this time. */
  commitWithin?: string;
  /** The most unfinished messages of one partition. By default 1000000, or 100000 with ordering: key. */
  maxOutstanding?: number;
  /** The stream for messages that are given up; none drops them. By default the group keeps them. */
  deadLetter?: string;
  /** Where a new group begins: first, latest, an offset or a time. */
  start?: string;
  /** Whether the group passes open transactions, or waits for them. */
  openTransactions?: 'skip' | 'wait';
}

/** The value of one header. */
export type HeaderValue = string | null | BinaryHeader;

/** An instance with its stages and its timeline. */
export interface InstanceHistory {
  /** as namespace/name */
  pipeline: string;
  /** partition/offset of its event */
  id: string;
  /** 1, or more after reruns */
  run: number;
  /** it has ended if it is DONE, COMPENSATED, CANCELLED or DEAD_LETTERED */
  state: 'BEHIND_KEY' | 'DELAYED' | 'QUEUED' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'COMPENSATED' | 'CANCELLED' | 'DEAD_LETTERED';
  /** the parked stages, or else those that are ready, running or waiting; joined by commas */
  at: string;
  /** the revision of the pipeline that it follows */
  revision: number;
  /** of its event, cut after 256 bytes; null = none, or hidden from the caller */
  key: string | null;
  /** the CloudEvents type of its event, like key */
  type: string | null;
  /** the CloudEvents id of its event, like key */
  eventId: string | null;
  /** when it began */
  started: string;
  /** null while it is open */
  ended: string | null;
  /** the time since its start, by the node's clock */
  ageMs: number;
  /** of its last failure; empty = none, or hidden from the caller */
  reason: string;
  /** the open instance of the same key just before it */
  behind: string | null;
  /** null unless its event has a delay that is not over */
  delayedUntil: string | null;
  /** whether it was cancelled with compensation */
  cancelling: boolean;
  /** the state of each stage */
  stages: InstanceStage[];
  /** oldest first. Of many failures in a row, the first and the last two are kept */
  timeline: InstanceStep[];
  /** the instance that has called this one */
  caller?: CallLink;
  /** when the pipeline's timeout cancels the instance */
  deadline?: string;
  /** whether the instance is queued because its tenant has all its places */
  tenantFull: boolean;
  /** the event and the outputs; only on request */
  values?: InstanceValue[];
}

/** One instance of a pipeline. */
export interface InstanceRow {
  /** as namespace/name */
  pipeline: string;
  /** partition/offset of its event */
  id: string;
  /** 1, or more after reruns */
  run: number;
  /** it has ended if it is DONE, COMPENSATED, CANCELLED or DEAD_LETTERED */
  state: 'BEHIND_KEY' | 'DELAYED' | 'QUEUED' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'COMPENSATED' | 'CANCELLED' | 'DEAD_LETTERED';
  /** the parked stages, or else those that are ready, running or waiting; joined by commas */
  at: string;
  /** the revision of the pipeline that it follows */
  revision: number;
  /** of its event, cut after 256 bytes; null = none, or hidden from the caller */
  key: string | null;
  /** the CloudEvents type of its event, like key */
  type: string | null;
  /** the CloudEvents id of its event, like key */
  eventId: string | null;
  /** when it began */
  started: string;
  /** null while it is open */
  ended: string | null;
  /** the time since its start, by the node's clock */
  ageMs: number;
  /** of its last failure; empty = none, or hidden from the caller */
  reason: string;
  /** the open instance of the same key just before it */
  behind: string | null;
  /** null unless its event has a delay that is not over */
  delayedUntil: string | null;
  /** whether it was cancelled with compensation */
  cancelling: boolean;
}

/** One stage of an instance. */
export interface InstanceStage {
  /** the name of the stage */
  name: string;
  /** PENDING waits for other stages, READY for a worker, WAITING for an event or a time, and PARKED for an operator */
  state: 'PENDING' | 'READY' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'SKIPPED' | 'FAILED' | 'STOPPED';
  /** the number of its attempts */
  attempts: number;
  /** the start of the running attempt, the end of the back-off, or the time limit of a wait */
  at: string | null;
  /** of the last attempt; empty = none */
  worker: string;
  /** why the stage is SKIPPED or STOPPED, or is held back; otherwise empty */
  detail: string;
  /** the number of items; null unless the stage has each, and has begun */
  items: number | null;
  /** items that have succeeded */
  itemsDone: number;
  /** items that are parked, or left to an onFailure stage */
  itemsGivenUp: number;
  /** whether an attempt may have had its effect, although it gave no result */
  uncertain: boolean;
  /** empty for a wait, and for a stage with each but without items */
  idempotencyKey: string;
  /** the item that has this key, a parked one if there is any */
  index: number | null;
  /** root for the event, and stage.output for the others */
  inputs: string[];
  /** the event types of a WAITING stage; empty if it only sleeps */
  awaits: string[];
  /** stages and outputs that are not done */
  waitsFor: string[];
  /** of a stage that is done */
  outputs: InstanceStageOutput[];
  /** the current round, if the stage lies in a loop */
  round?: number;
  /** the pipeline that the stage calls, with its namespace */
  calls?: string;
  /** the instances that it has called; of a long list, only the first open ones */
  children?: CallLink[];
}

/** The place of an output. */
export interface InstanceStageOutput {
  /** the name of the output */
  name: string;
  /** empty = only later stages get the output */
  stream: string;
  /** of that stream */
  partition: number;
  /** -1 while it is on its way, or if a leader change has lost the offset */
  offset: number;
  /** whether it is in its stream */
  placed: boolean;
  /** the records of a list, whose place is that of its first record; null = no list */
  count: number | null;
}

/** One line of the timeline of an instance. */
export interface InstanceStep {
  /** when it happened */
  at: string;
  /** what happened. INTERRUPTED is an attempt that the broker has ended, and does not count */
  kind: 'DONE' | 'FAILED' | 'PARKED' | 'RETRIED' | 'CANCELLED' | 'RERUN' | 'DEAD_LETTERED' | 'RECEIVED' | 'GIVEN_UP' | 'COMPENSATING' | 'REVISED' | 'INTERRUPTED' | 'RESOLVED' | 'REDRIVEN' | 'POSTPONED' | 'DROPPED' | 'LATE_RESULT' | 'ROUND' | 'IGNORED';
  /** empty = the whole instance */
  stage: string;
  /** from 1; 0 for a wait; for RERUN and ROUND, the number of the new run or round; for POSTPONED, the number of such answers so far */
  attempt: number;
  /** the duration of the attempt */
  tookMs: number;
  /** the worker, or the operator's client */
  who: string;
  /** details, such as the reason of a failure */
  text: string;
  /** of the item, from 0; null = the line is not about an item */
  index: number | null;
  /** only for a failure that a retry alone cannot mend */
  cause?: 'EVENT_NOT_KEPT' | 'AWAITED_EVENT_NOT_KEPT' | 'WAIT_WITHOUT_KEY';
}

/** The event of an instance, or one record of an output. */
export interface InstanceValue {
  /** root for the event, or stage.output */
  name: string;
  /** the position in a list, from 0, which need not be the index of an item */
  index?: number;
  /** the size of the whole value; 0 if it is unknown */
  bytes: number;
  /** why there is no record */
  missing?: string;
  /** absent if it cannot be shown */
  record?: RecordRow;
  /** the record has only the beginning of its value */
  cut?: boolean;
}

/** The spec of the kind Issuer. */
export interface IssuerSpec {
  /** The exact iss of the tokens, such as https://id.example.org. */
  issuer?: string;
  /** Must be in the aud of a token. */
  audience?: string;
  /** The authorities of client certificates, as PEM text. It replaces issuer and audience. */
  certificates?: string;
  /** Kafka's ssl.principal.mapping.rules, which turn the subject of a certificate into the claim principal. */
  principalRules?: string;
  /** The roles of the subjects. */
  roles?: {
    /** A claim of the token, or subject, cn, ou, dns, uri, principal or other of the certificate. Without it every subject gets the role. */
    claim?: string;
    /** The value that the claim must have. */
    value?: string;
    /** The role that these subjects get. */
    role: string;
  }[];
  /** The key set (JWKS), or its URL. By default it is found by discovery. */
  keys?: string;
  /** The certificates to trust, as PEM text. By default those of the JVM. */
  authorities?: string;
  /** Lets the subjects start sessions. */
  login?: boolean;
}

/** A job, with its counts and the cause of its wait. */
export interface JobRow {
  /** higher for younger jobs */
  id: number;
  /** the namespace of the job */
  namespace: string;
  /** its name in the namespace */
  name: string;
  /** it has ended if it is DONE, ERROR or CANCELLED */
  state: 'NOT_STARTED' | 'IN_PROGRESS' | 'HALTED' | 'DONE' | 'ERROR' | 'CANCELLED';
  /** the share of the unfinished tasks that have a worker */
  assignment: 'NONE' | 'PARTIAL' | 'FULL';
  /** the numbers of its tasks */
  tasks: JobRowTasks;
  /** why it has failed, or the last failure of a task that is tried again */
  error: string | null;
  /** why nothing runs, with advice */
  waitsFor: string | null;
  /** the text that its code has reported */
  note: string | null;
  /** the name of its code */
  run: string;
  /** the type of its input */
  source: string;
  /** older jobs with this lock run first */
  lock: string | null;
  /** the workers that run its tasks now */
  workers: string[];
  /** when it was submitted */
  createdAt: string;
  /** null until it has ended */
  endedAt: string | null;
  /** the size of its result; null unless it is DONE */
  resultBytes: number | null;
  /** starts a matching worker; only if waitsFor advises it */
  command?: string;
}

/** The numbers of the tasks of a job. */
export interface JobRowTasks {
  /** the sum of the others; 0 until the input is listed */
  total: number;
  /** unfinished tasks without a worker */
  open: number;
  /** tasks that workers run */
  running: number;
  /** tasks with a result */
  done: number;
}

/** The spec of the kind Job. */
export interface JobSpec {
  /** The code that handles each task. */
  run: string | number;
  /** The type or plugin that reads the input. */
  source: string | number;
  /** The stream that gets the records. */
  output?: string | number;
  /** The Account with the address and secrets of the other system. */
  account?: string | number;
  /** Tasks at a time; for a sink, calls on each worker. */
  parallel?: string | number;
  /** The most calls a second, in the whole cluster. */
  rate?: string | number;
  /** The longest turn, call or attempt. */
  timeout?: string | number;
  /** The labels that a worker must have. */
  workers?: Record<string, string | number>;
  /** The settings of the source, sink or account. */
  config?: Record<string, string | number>;
  /** The settings of the code. */
  settings?: Record<string, string | number>;
  /** The attempts of each task. */
  attempts?: string | number;
  /** Waits for older jobs with this lock. */
  lock?: string | number;
  /** The time from the job's end to its deletion. */
  keep?: string | number;
  /** Written by a running restore. */
  restore?: string | number;
}

/** The result of one task of a job. */
export interface JobTaskResult {
  /** the place of its input in the listing, from 0 */
  task: number;
  /** the name of the file or record */
  input: string;
  /** the worker that has finished it */
  worker: string;
  /** JSON, text or Base64 */
  value: unknown;
  /** present if the result is neither JSON nor text */
  valueEncoding?: 'base64';
}

/** The members of a group of Kafka's clients, and the state of their protocol. */
export interface KafkaMembership {
  /** `classic`, `consumer`, or `none` if the group only keeps offsets */
  protocol: string;
  /** Kafka's word for the state, such as `Stable` or `Empty` */
  state: string;
  /** all members, also those without partitions */
  members: KafkaMembershipMember[];
}

/** One of Kafka's clients in a group. */
export interface KafkaMembershipMember {
  /** unique in the group */
  id: string;
  /** the client's `client.id` */
  clientId: string;
  /** the client's address */
  host: string;
  /** the client's `group.instance.id`; empty = not a static member */
  instanceId: string;
  /** the number of partitions that it has */
  partitions: number;
}

/** Dead letters, counted by their reasons. */
export interface LetterReasons {
  /** the letters that this part has read */
  letters: number;
  /** those of them that are not known to be sent back */
  waiting: number;
  /** the most frequent first */
  reasons: LetterReasonsCount[];
  /** false if more letters follow after the cursor */
  complete: boolean;
}

/** The letters with one reason. */
export interface LetterReasonsCount {
  /** cut after 1,000 characters */
  reason: string;
  /** that of the first letter, such as EXHAUSTED or REJECTED */
  cause: string;
  /** their number */
  letters: number;
  /** those that are not known to be sent back */
  waiting: number;
  /** the earliest timestamp, in milliseconds since 1970 */
  firstMs: number;
  /** the latest timestamp */
  lastMs: number;
}

/** The spec of the kind Link. */
export interface LinkSpec {
  /** Nodes of the source, such as hadron+tls://HOST:PORT,HOST:PORT. Kafka has kafka:// or kafka+tls://. */
  url: string;
  /** The folder in links.directory with ca.pem, and token or username and password. */
  credentials?: string;
  /** The most bytes that each node copies in a second. At least 1KiB. */
  rate?: string;
  /** Settings of a link to Kafka. */
  kafka?: {
    /** How the link signs in with SASL. By default it does not. */
    mechanism?: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
  };
}

/** The result of checking documents without a cluster. */
export interface LintResult {
  /** the number of well-formed documents */
  documents: number;
  /** the faults that apply would refuse */
  problems: ProblemRow[];
  /** valid settings that may surprise, for people */
  warnings: string[];
}

/** A plugin that holds a lock or semaphore, or waits for it. */
export interface LockRow {
  /** the namespace of the lock */
  namespace: string;
  /** the name that the plugin has given it */
  lock: string;
  /** the most holders that this plugin allows; 1 for a lock */
  size: number;
  /** false while the plugin waits */
  held: boolean;
  /** the number that the plugin has, or will get */
  fencingNumber: number;
  /** the kind of the plugin's document */
  kind: 'Connector' | 'Job';
  /** the name of that document */
  name: string;
  /** the worker that runs the plugin */
  worker: string;
  /** the time since the plugin has asked */
  ageMs: number;
  /** the time since the worker has renewed its lease, which ends after ten seconds */
  silentMs: number;
}

/** Either a user and a password, or a token. */
export interface LoginBody {
  user?: string;
  password?: string;
  token?: string;
}

/** The maintenance after it was announced or ended. */
export interface MaintenanceResult {
  /** its end in ISO 8601; empty = it has ended */
  maintenanceUntil: string;
}

/** The state of one message in a group. */
export interface MessageExplanation {
  /** the stream with its namespace */
  stream: string;
  /** the partition of the message */
  partition: number;
  /** the offset of the message */
  offset: number;
  /** the group with its namespace */
  group: string;
  /** a stable code, such as `IN_FLIGHT`, `BEHIND_KEY` or `FINISHED` */
  reason: string;
  /** the explanation for people */
  text: string;
  /** the offset of the earlier message of its key that it waits for */
  blockedBy?: number;
  /** the id of the open transaction that it waits for */
  transaction?: string;
}

/** The state of one partition of a mirror. */
export interface MirrorPartition {
  /** the mirror, as namespace/name */
  stream: string;
  /** the same here and at the source */
  partition: number;
  /** source-gone, diverged and stale stop the copy */
  state: 'copying' | 'unreachable' | 'refused' | 'source-gone' | 'diverged' | 'stale';
  /** the next offset here; null if the mirror's leader does not answer */
  end: number | null;
  /** the next offset at the source; null unless the state is copying */
  sourceEnd: number | null;
  /** the offsets that are not copied yet; null if one of the ends is unknown */
  lagRecords: number | null;
  /** the time since the copy was last complete */
  lagSeconds: number;
  /** offsets that the source had deleted before they were copied */
  lostOffsets: number;
  /** the last offset at which the source could not check the copy */
  unprovenAt: number | null;
  /** what holds the copy up */
  problem: string | null;
  /** the name of the link */
  link: string;
  /** the stream at the source, as namespace/name, or the topic of a Kafka */
  source: string;
  /** the pipelines on this mirror that follow the source */
  pipelines: MirrorPartitionFollower[];
}

/** The copied state of a pipeline in one partition. */
export interface MirrorPartitionFollower {
  /** as namespace/name */
  pipeline: string;
  /** whether the partition is known to hold a whole state */
  complete: boolean;
  /** the open instances in that state; null unless it is complete */
  open: number | null;
  /** of that state; null = unknown */
  ageSeconds: number | null;
}

/** The changes that create mirrors, and the objects that follow with them. */
export interface MirrorResult {
  /** whether the changes were made; false for a plan */
  applied: boolean;
  /** the version of the metadata after the request; 0 if there was nothing to delete */
  version: number;
  /** the number of objects for each action */
  summary: ChangeReportSummary;
  /** one for each object, also for an unchanged one */
  changes: ChangeRow[];
  /** all problems; with any of them, nothing is applied */
  problems: ProblemRow[];
  /** notes for people, such as the objects that were left out */
  warnings: string[];
  /** all that does not carry over from a Kafka; empty for other sources */
  omissions: Omission[];
}

/** A group after a seek. */
export interface MovedGroup {
  /** the namespace of the group */
  namespace: string;
  /** the name; `kafka:ID` for a group of Kafka's clients */
  name: string;
  /** the stream that it reads; for a group of Kafka's clients all streams, joined by commas */
  stream: string;
  /** the unique id of the group; 0 for a group of Kafka's clients */
  id: number;
  /** whether deliveries are paused in all partitions that have answered */
  paused: boolean;
  /** whether the group follows its original at the source of a mirror, and so has no members */
  mirror: boolean;
  /** the stream for dead letters; empty = none */
  deadLetter: string;
  /** the number of connected consumers */
  members: number | null;
  /** messages that were delivered at least once, and are not finished */
  outstanding: number | null;
  /** messages that a member holds now */
  inFlight: number | null;
  /** messages that wait for their redelivery */
  waiting: number | null;
  /** messages that were given up, and are not in the dead-letter stream yet */
  deadLettering: number | null;
  /** unfinished messages that an open transaction has published */
  undecided: number | null;
  /** messages whose ack is part of an open transaction */
  locked: number | null;
  /** messages that are not due yet; they count neither as outstanding nor as lag */
  delayed: number | null;
  /** messages that wait for an earlier one of their key */
  behindKey: number | null;
  /** unfinished messages, delivered or not */
  lag: number | null;
  /** the age of the oldest unfinished message */
  lagMs: number | null;
  /** whether all partitions have answered. Otherwise the figures are lower bounds, or null if none has */
  complete: boolean;
  /** the partitions that the figures lack */
  unanswered: GroupPartitionUnanswered[];
  /** the partitions that have answered */
  partitions: GroupPartition[];
  /** only for a group of Kafka's clients */
  kafka?: KafkaMembership;
  /** the delayed messages before the new position that still come when they are due */
  keptDelayed: number;
  /** consequences of the seek, for people */
  warnings: string[];
}

/** The spec of the kind Namespace. */
export interface NamespaceSpec {
  /** Limits for all streams of the namespace together. */
  quota?: {
    /** The most partitions. */
    partitions?: number;
    /** The most bytes, for one copy of the records. */
    disk?: string;
  };
}

/** The use of the disk quota of a namespace. */
export interface NamespaceStatus {
  /** the bytes that count against the quota */
  diskUsedBytes: number;
  /** the quota, from which on the namespace takes no new records */
  diskQuotaBytes: number;
}

/** A record that a worker sends. */
export interface NewRecord {
  key?: RecordKey;
  keyEncoding?: 'base64';
  /** a text, or any other JSON, which is sent as its text */
  value?: unknown;
  valueEncoding?: 'base64';
  /** the exact text of a JSON value */
  valueText?: string;
  /** by name; a list of values repeats the name */
  headers?: RecordHeaders;
  /** the name of each header, in their order */
  headerOrder?: string[];
  /** milliseconds since 1970 */
  timestamp?: number;
  /** the id for a stream that drops duplicates: a text or a number */
  id?: unknown;
  /** makes the record a CloudEvent of this type */
  type?: string;
}

/** The body that creates a user. */
export interface NewUser {
  /** 12 to 1,024 characters */
  password: string;
}

/** A node with all its addresses and properties. */
export interface NodeDetails {
  /** the node's number */
  id: string;
  /** the host and port for Hadron's clients */
  address: string;
  /** its rack; empty = none */
  rack: string;
  /** whether the cluster hears from it */
  state: 'up' | 'down';
  /** the id of its process; 0 = unknown */
  pid: number;
  /** the number of replicas that it holds */
  replicas: number;
  /** the number of control groups that it leads */
  leaders: number;
  /** its role in the cluster controller */
  crc: 'leader' | 'voter' | 'listener' | 'none';
  /** the version of its build */
  version: string;
  /** the time since its start */
  uptimeMs: number;
  /** a cordoned node gets no new replicas; a draining node also hands over its present ones */
  mode: 'active' | 'cordoned' | 'draining';
  /** the number of its replicas that are catching up */
  learners: number;
  /** the number of its replicas that have stopped; its log names the cause */
  stopped: number;
  /** the number of control groups that no other live node could take over */
  onlyCopies: number;
  /** the highest feature level that it supports */
  featureLevel: number;
  /** whether it refuses records for lack of disk space */
  diskFull: boolean;
  /** the host and port for Kafka's clients; empty = no listener */
  kafkaAddress: string;
  /** its further ports for clients */
  listeners: NodeRowListener[];
  /** whether it reaches its peers, but not the cluster controller */
  detached: boolean;
  /** missing if the node is up, or the cluster does not heal */
  healing?: NodeRowHealing;
  /** the host and port for other nodes */
  peerAddress: string;
  /** the host and port of the cluster controller on this node */
  controllerAddress: string;
  /** the number of its present process, which changes with each restart */
  session: number;
  /** grows when the node has lost acknowledged data */
  incarnation: number;
  /** further facts, such as `zone` and `rack` */
  properties: Record<string, string>;
}

/** A node of the cluster. */
export interface NodeRow {
  /** the node's number */
  id: string;
  /** the host and port for Hadron's clients */
  address: string;
  /** its rack; empty = none */
  rack: string;
  /** whether the cluster hears from it */
  state: 'up' | 'down';
  /** the id of its process; 0 = unknown */
  pid: number;
  /** the number of replicas that it holds */
  replicas: number;
  /** the number of control groups that it leads */
  leaders: number;
  /** its role in the cluster controller */
  crc: 'leader' | 'voter' | 'listener' | 'none';
  /** the version of its build */
  version: string;
  /** the time since its start */
  uptimeMs: number;
  /** a cordoned node gets no new replicas; a draining node also hands over its present ones */
  mode: 'active' | 'cordoned' | 'draining';
  /** the number of its replicas that are catching up */
  learners: number;
  /** the number of its replicas that have stopped; its log names the cause */
  stopped: number;
  /** the number of control groups that no other live node could take over */
  onlyCopies: number;
  /** the highest feature level that it supports */
  featureLevel: number;
  /** whether it refuses records for lack of disk space */
  diskFull: boolean;
  /** the host and port for Kafka's clients; empty = no listener */
  kafkaAddress: string;
  /** its further ports for clients */
  listeners: NodeRowListener[];
  /** whether it reaches its peers, but not the cluster controller */
  detached: boolean;
  /** missing if the node is up, or the cluster does not heal */
  healing?: NodeRowHealing;
}

/** The replacement of the replicas of an absent node. */
export interface NodeRowHealing {
  /** `waiting`, `rebuilding`, or the first obstacle */
  state: string;
  /** whether its replicas are being rebuilt on other nodes */
  begun: boolean;
  /** the time that the node has left to return */
  dueInMs: number;
  /** the number of replicas that other nodes have taken over */
  rebuilt: number;
  /** the number of replicas to rebuild, including the rebuilt ones */
  replicas: number;
  /** why healing does not begin or end: only-copy, maintenance, no-spare-node, too-many-away, no-majority or no-room */
  obstacles: string[];
}

/** A further port of a node. */
export interface NodeRowListener {
  /** the same on every node */
  name: string;
  /** the protocol of its clients */
  protocol: 'hadron' | 'kafka';
  /** the host and port for its clients */
  address: string;
}

/** An object and its state. */
export interface ObjectDetails {
  /** such as `Stream`; it decides the form of spec and status */
  kind: string;
  /** empty for a kind outside namespaces */
  namespace: string;
  /** unique for its kind and namespace */
  name: string;
  /** differs from that of an earlier object with this name; 0 for a built-in role */
  id: number;
  /** grows with each change of the object */
  revision: number;
  /** the branch that manages the object; empty = none */
  branch: string;
  /** the revision of that branch */
  branchRevision: number;
  /** the labels of its document */
  labels: Record<string, string>;
  /** the spec of its document */
  spec: Spec;
  /** the state now; without fields for a kind that has none */
  status: ObjectStatus;
}

/** An object in a list. */
export interface ObjectRow {
  /** such as `Stream`; it decides the form of spec and status */
  kind: string;
  /** empty for a kind outside namespaces */
  namespace: string;
  /** unique for its kind and namespace */
  name: string;
  /** differs from that of an earlier object with this name; 0 for a built-in role */
  id: number;
  /** grows with each change of the object */
  revision: number;
  /** the branch that manages the object; empty = none */
  branch: string;
  /** the revision of that branch */
  branchRevision: number;
  /** the labels of its document */
  labels: Record<string, string>;
  /** the spec of its document */
  spec: Spec;
  /** only for a namespace with a disk quota, and in a list of the kind Schedule */
  status?: ObjectRowStatus;
}

/** The state that comes with a list. */
export type ObjectRowStatus = NamespaceStatus | ScheduleStatus;

/** The state of an object. Its form depends on the kind of the object. */
export type ObjectStatus = NamespaceStatus | StreamStatus | ZonedScheduleStatus | ObjectStatusOfGroup | ObjectStatusOfPipeline | ObjectStatusOfConnector | ObjectStatusOfJob | ObjectStatusOfAccount | ObjectStatusOfPlugin | ObjectStatusEmpty;

/** The state of an object that has only its document, such as a role. */
export interface ObjectStatusEmpty {
}

/** The state of an account. */
export interface ObjectStatusOfAccount {
  /** whether the other system takes its calls */
  connection: 'FAILING' | 'WORKING' | 'UNTRIED';
  /** of the first user that fails */
  error: string | null;
  /** of all users, over the last ten seconds */
  callsPerSecond: number;
  /** the used share of its rate; null if it has no rate */
  rateUsedPercent: number | null;
  /** its connectors, and its jobs that workers report */
  users: AccountStatusUser[];
  /** the objects that Hadron keeps for it, and deletes with it */
  owned: string[];
}

/** The state of a connector. */
export interface ObjectStatusOfConnector {
  /** the namespace of the connector */
  namespace: string;
  /** its name in the namespace */
  name: string;
  /** whether it works */
  state: ConnectorState;
  /** the live workers that can run it */
  workers: string[];
  /** the records that it has read or written; for a stage, the finished tasks */
  records: number;
  /** the records or tasks that wait */
  lag: number;
  /** the records or tasks that wait for an operator */
  parked: number;
  /** null = unknown */
  lastProgress: string | null;
  /** how long rate limits have held it back, since its workers started */
  throttledMs: number;
  /** the worst present failure */
  error: string | null;
  /** why the lag of a source is not measured */
  lagError?: string;
  /** the wait of the oldest unread record, if the source tells it */
  lagMs?: number;
  /** the running tasks, and the first waiting and parked ones; the worst first */
  tasks: ConnectorTask[];
  /** the cause of waiting, with advice */
  waitsFor: string | null;
  /** records that left a sink's input before they were sent */
  skipped: number;
  /** the last text that its code has reported */
  note: string | null;
  /** those of its code, summed over the workers */
  counters: Record<string, number>;
  /** the type of a source */
  source: string | null;
  /** the type of a sink */
  sink: string | null;
  /** pipeline/stage, if it handles a stage */
  stage: string | null;
  /** the stream that a sink reads */
  input: string | null;
  /** the stream that it writes */
  output: string | null;
  /** the Account that it uses */
  account: string | null;
  /** the tasks or records that run again; only after retry, skip and discard */
  retried?: number;
  /** the tasks or records that this order has dropped */
  discarded?: number;
  /** starts a matching worker; only if waitsFor advises it */
  command?: string;
  /** the first record that stops the source until it is skipped */
  badRecord?: StoredTextsBadRecord;
  /** the objects that Hadron keeps for it, and deletes with it */
  owned: string[];
}

/** The state of a group. */
export interface ObjectStatusOfGroup {
  /** the namespace of the group */
  namespace: string;
  /** the name; `kafka:ID` for a group of Kafka's clients */
  name: string;
  /** the stream that it reads; for a group of Kafka's clients all streams, joined by commas */
  stream: string;
  /** the unique id of the group; 0 for a group of Kafka's clients */
  id: number;
  /** whether deliveries are paused in all partitions that have answered */
  paused: boolean;
  /** whether the group follows its original at the source of a mirror, and so has no members */
  mirror: boolean;
  /** the stream for dead letters; empty = none */
  deadLetter: string;
  /** the number of connected consumers */
  members: number | null;
  /** messages that were delivered at least once, and are not finished */
  outstanding: number | null;
  /** messages that a member holds now */
  inFlight: number | null;
  /** messages that wait for their redelivery */
  waiting: number | null;
  /** messages that were given up, and are not in the dead-letter stream yet */
  deadLettering: number | null;
  /** unfinished messages that an open transaction has published */
  undecided: number | null;
  /** messages whose ack is part of an open transaction */
  locked: number | null;
  /** messages that are not due yet; they count neither as outstanding nor as lag */
  delayed: number | null;
  /** messages that wait for an earlier one of their key */
  behindKey: number | null;
  /** unfinished messages, delivered or not */
  lag: number | null;
  /** the age of the oldest unfinished message */
  lagMs: number | null;
  /** whether all partitions have answered. Otherwise the figures are lower bounds, or null if none has */
  complete: boolean;
  /** the partitions that the figures lack */
  unanswered: GroupPartitionUnanswered[];
  /** the partitions that have answered */
  partitions: GroupPartition[];
  /** only for a group of Kafka's clients */
  kafka?: KafkaMembership;
}

/** The state of a job. */
export interface ObjectStatusOfJob {
  /** higher for younger jobs */
  id: number;
  /** the namespace of the job */
  namespace: string;
  /** its name in the namespace */
  name: string;
  /** it has ended if it is DONE, ERROR or CANCELLED */
  state: 'NOT_STARTED' | 'IN_PROGRESS' | 'HALTED' | 'DONE' | 'ERROR' | 'CANCELLED';
  /** the share of the unfinished tasks that have a worker */
  assignment: 'NONE' | 'PARTIAL' | 'FULL';
  /** the numbers of its tasks */
  tasks: JobRowTasks;
  /** why it has failed, or the last failure of a task that is tried again */
  error: string | null;
  /** why nothing runs, with advice */
  waitsFor: string | null;
  /** the text that its code has reported */
  note: string | null;
  /** the name of its code */
  run: string;
  /** the type of its input */
  source: string;
  /** older jobs with this lock run first */
  lock: string | null;
  /** the workers that run its tasks now */
  workers: string[];
  /** when it was submitted */
  createdAt: string;
  /** null until it has ended */
  endedAt: string | null;
  /** the size of its result; null unless it is DONE */
  resultBytes: number | null;
  /** starts a matching worker; only if waitsFor advises it */
  command?: string;
  /** the objects that Hadron keeps for it, and deletes with it */
  owned: string[];
}

/** The state of a pipeline. */
export interface ObjectStatusOfPipeline {
  /** the namespace of the pipeline */
  namespace: string;
  /** its name in the namespace */
  name: string;
  /** the stream that it reads, as namespace/name */
  input: string;
  /** the newest revision of its document */
  revision: number;
  /** whether any partition is paused */
  paused: boolean;
  /** records of the input that it has not read yet */
  lag: number;
  /** instances that have not ended */
  open: number;
  /** open instances whose stages are under way */
  running: number;
  /** open instances with a parked stage; their other stages may run */
  parked: number;
  /** instances since the pipeline was created */
  started: number;
  /** instances that have ended as DONE */
  done: number;
  /** instances that have ended as CANCELLED */
  cancelled: number;
  /** instances that have ended as DEAD_LETTERED */
  deadLettered: number;
  /** offsets that retention deleted before the pipeline had read them */
  lost: number;
  /** events that matched no trigger */
  unmatched: number;
  /** committed outputs that are not in their streams yet */
  unplaced: number;
  /** open instances that only wait for an event or a time */
  waiting: number;
  /** instances that have ended after an onFailure stage took over */
  compensated: number;
  /** events that started no instance, because they were taken for duplicates */
  duplicates: number;
  /** events of an awaited type that no instance took */
  unclaimed: number;
  /** the figures of each stage */
  stages: StageFigures[];
  /** why outputs cannot be written, or events cannot be read */
  problems: string[];
  /** the partitions that are in no sum */
  unanswered: PipelineStatusUnanswered[];
}

/** The state of a plugin. */
export interface ObjectStatusOfPlugin {
  /** the objects that Hadron keeps for it, and deletes with it */
  owned: string[];
}

/** Something of a Kafka cluster that does not carry over, or only in a changed form. */
export interface Omission {
  /** unchecked stands for a part of the source that the link could not read */
  kind: 'name' | 'topic' | 'config' | 'group' | 'acl' | 'quota' | 'user' | 'broker' | 'unchecked';
  /** such as a topic, a principal, or a config with its value */
  name: string;
  /** what happens instead, and what to do */
  reason: string;
  /** the topics that a config or a group concerns */
  topics: string[];
}

/** The parked instances of a pipeline, counted by their reasons. */
export interface ParkedReasons {
  /** the instances that were counted */
  parked: number;
  /** false if the count stopped early, after five seconds or 1,000 reasons */
  complete: boolean;
  /** the most frequent first. An instance counts once for each of its parked stages */
  reasons: ParkedReasonsCount[];
}

/** The instances that are parked at one stage for one reason. */
export interface ParkedReasonsCount {
  /** the parked stage */
  stage: string;
  /** of the last failure; empty if it is hidden from the caller */
  reason: string;
  /** the number of instances */
  count: number;
  /** the ids of up to five of them */
  instances: string[];
}

/** A task or a record that waits for an operator. */
export interface ParkedTask {
  /** such as a file, or stream/partition/offset of a record */
  id: string;
  /** RETRYING = its last turn has failed */
  state: 'PARKED' | 'RETRYING' | 'RUNNING' | 'WAITING';
  /** null unless a worker runs it now */
  worker: string | null;
  /** the place from which it goes on */
  checkpoint: string | null;
  /** of its last turn */
  error: string | null;
  /** when it was parked */
  parkedAt: string;
}

/** The body that changes a password. */
export interface PasswordChange {
  /** needed for the caller's own password, and refused for that of another user */
  oldPassword?: string;
  /** the new password, of 12 to 1,024 characters */
  password: string;
}

/** The result of pausing or resuming a pipeline. */
export interface PipelinePause {
  /** as namespace/name */
  pipeline: string;
  /** whether it is paused now */
  paused: boolean;
}

/** The spec of the kind Pipeline. */
export interface PipelineSpec {
  /** The stream whose events start instances. A change replaces the pipeline. */
  input: string;
  /** Runs nothing, and follows the pipeline of this name at the source. */
  mirror?: boolean;
  /** The types that start instances; * is one word, > the rest. By default every record. */
  triggers?: string[];
  /** With key, an event whose key has an open instance starts none. */
  unique?: 'key' | 'none';
  /** How long a trigger with the same source, id and key is dropped. By default 24h; 0s drops none. */
  dedupe?: string;
  /** The types that cancel the instances of their key, with compensation. */
  cancelOn?: string[];
  /** How long an awaited event is kept if it comes before its trigger. */
  earlyEvents?: string;
  /** The most running instances of each partition. */
  maxParallel?: number;
  /** Whether the instances of a key run one after another. By default key on a compacted input. */
  ordering?: 'none' | 'key';
  /** Where a new pipeline begins: first, latest, an offset or a time. Needed if the input has records. */
  start?: string;
  /** The ended instances that each partition keeps. */
  history?: number;
  /** The stream for instances that are given up. Without it they are parked. */
  deadLetter?: string;
  /** Removes ended instances, with their values, after this time. By default the input's retention.time. */
  historyTime?: string;
  /** Cancels an instance after this time, with compensation. */
  timeout?: string;
  /** The outputs that are the result of an instance, as STAGE.OUTPUT. */
  returns?: string[];
  /** Publishes an event when an instance ends or is parked. */
  events?: {
    /** The stream for these events. */
    stream: string;
    /** The states that have an event. By default all. */
    states?: ('done' | 'compensated' | 'cancelled' | 'deadLettered' | 'parked')[];
  };
  /** Gives free places and tasks to the tenants in turn. */
  tenants?: {
    /** The header that names the tenant of an event. Without it the key does. */
    header?: string;
    /** The most running instances of one tenant in each partition. By default the pipeline's. */
    maxParallel?: number;
  };
  /** The steps of each instance. */
  stages: ({
    /** The name by which workers and other stages know the stage. */
    name: string;
    /** Stages that must be done or skipped first. */
    after?: string[];
    /** Outputs that the stage gets, as STAGE.OUTPUT. An absent one skips it. */
    dependencies?: string[];
    /** Outputs that the stage gets if they exist, as STAGE.OUTPUT. */
    uses?: string[];
    /** The stage runs only if one of these stages is given up. */
    onFailure?: string[];
    /** The stages whose work this compensation undoes. By default those whose outputs it gets. */
    undoes?: string[];
    /** A list, as STAGE.OUTPUT. The stage runs once for each record. */
    each?: string;
    /** A pipeline of the namespace that does the stage, in place of a worker. */
    call?: string;
    /** The event of the called pipeline, as STAGE.OUTPUT. By default the item, or the instance's event. */
    with?: string;
    /** Waits for an event or a time, without a worker. */
    await?: {
      /** Waits for such an event of the input with the instance's key. */
      types?: string[];
      /** Ends the wait. Without types the stage sleeps this long. */
      timeout?: string;
      /** Whether the timeout gives the wait up, or ends it with an output. */
      onTimeout?: 'continue' | 'fail';
      /** In a loop: up to 100 events wait in order for the coming rounds. */
      queue?: boolean;
    };
    /** The results of the stage. */
    outputs?: {
      /** The name by which the handler and later stages know the output. */
      name: string;
      /** The namespace of the stream. By default the pipeline's. */
      namespace?: string;
      /** Where the output is published. Without it only later stages get it. */
      stream?: string;
      /** The handler may leave the output out. */
      optional?: boolean;
      /** The output is a list of records. */
      many?: boolean;
    }[];
    /** The time limit of an attempt: 100ms to 7d. */
    timeout?: string;
    /** What follows a failed attempt. */
    retry?: {
      /** Attempts before the stage is given up. */
      maxAttempts?: number;
      /** The delay after a failed attempt. It doubles each time. */
      backoff?: {
        /** The first delay. */
        from?: string;
        /** The longest delay. At most 7d. */
        to?: string;
      };
      /** What follows a last attempt without a known outcome. By default park, if a compensation or a caller would act on it. */
      onUnknown?: 'fail' | 'park';
      /** After this time from a task's first later, without pauses, later counts as a failed attempt. */
      within?: string;
    };
    /** Limits the tasks of all partitions together. */
    limit?: {
      /** The most tasks that start in a second, or in the time of per. */
      rate?: number;
      /** The time over which rate is spread evenly. By default 1s. */
      per?: string;
      /** The most tasks that are handled at a time. */
      inFlight?: number;
    };
    /** Lets an output of the stage start the next round of a loop. */
    repeat?: {
      /** The optional output that starts the next round. */
      with: string;
      /** The first stage of a round. By default the stage itself. */
      from?: string;
      /** The rounds before the instance is parked. A retry grants as many again. */
      max: number;
      /** Open instances move to this revision between two rounds, if it fits. */
      latest?: boolean;
    };
  })[];
}

/** The figures of a pipeline, summed over the partitions that have answered. */
export interface PipelineStatus {
  /** the namespace of the pipeline */
  namespace: string;
  /** its name in the namespace */
  name: string;
  /** the stream that it reads, as namespace/name */
  input: string;
  /** the newest revision of its document */
  revision: number;
  /** whether any partition is paused */
  paused: boolean;
  /** records of the input that it has not read yet */
  lag: number;
  /** instances that have not ended */
  open: number;
  /** open instances whose stages are under way */
  running: number;
  /** open instances with a parked stage; their other stages may run */
  parked: number;
  /** instances since the pipeline was created */
  started: number;
  /** instances that have ended as DONE */
  done: number;
  /** instances that have ended as CANCELLED */
  cancelled: number;
  /** instances that have ended as DEAD_LETTERED */
  deadLettered: number;
  /** offsets that retention deleted before the pipeline had read them */
  lost: number;
  /** events that matched no trigger */
  unmatched: number;
  /** committed outputs that are not in their streams yet */
  unplaced: number;
  /** open instances that only wait for an event or a time */
  waiting: number;
  /** instances that have ended after an onFailure stage took over */
  compensated: number;
  /** events that started no instance, because they were taken for duplicates */
  duplicates: number;
  /** events of an awaited type that no instance took */
  unclaimed: number;
  /** the figures of each stage */
  stages: StageFigures[];
  /** why outputs cannot be written, or events cannot be read */
  problems: string[];
  /** the partitions that are in no sum */
  unanswered: PipelineStatusUnanswered[];
}

/** A partition that has not answered. */
export interface PipelineStatusUnanswered {
  /** of the input */
  partition: number;
  /** why its figures are missing */
  reason: string;
}

/** The kind of a plugin's file. It is missing until the first push has ended. */
export type PluginForm = 'jar' | 'program' | 'missing';

/** A pushed plugin, with its current version. */
export interface PluginRow {
  /** the namespace of the plugin */
  namespace: string;
  /** its name in documents */
  name: string;
  /** the checksum of the current version; null until the first push has ended */
  sha256: string | null;
  /** the types that a jar provides, such as source:s3 */
  types: string[];
  /** the kind of the file */
  form: PluginForm;
  /** of the file, in bytes */
  size: number;
  /** all stored versions */
  versions: PluginRowVersion[];
}

/** A stored version of a plugin. */
export interface PluginRowVersion {
  /** the checksum of its file */
  sha256: string;
  /** in bytes */
  size: number;
  /** when it was stored */
  pushed: string;
  /** the connectors and jobs that name this version, as Kind/name */
  pinnedBy: string[];
}

/** The spec of the kind Plugin. */
export interface PluginSpec {
  /** The version. Written by a push. */
  sha256?: string | number;
  /** The bytes. Written by a push. */
  size?: string | number;
  /** The types that it offers. Written by a push. */
  types?: string | number;
  /** Written by a running restore. */
  restore?: string | number;
}

/** A mistake in a document. */
export interface ProblemRow {
  /** empty if the problem has no place */
  file: string;
  /** counts from 1; 0 = unknown */
  line: number;
  /** a stable name for the kind of mistake */
  code: string;
  message: string;
  /** how to mend it; may be empty */
  advice: string;
}

/** What a promotion makes writable, and what it may lose or repeat. */
export interface PromotionResult {
  /** the name of the link */
  link: string;
  /** false after a dry run or a refusal */
  promoted: boolean;
  /** whether records or progress may be missing; null if all mirrors were promoted earlier */
  mayLose: boolean | null;
  /** the chosen mirrors, as namespace/name */
  streams: string[];
  /** of these mirrors, and of the streams of their connectors */
  partitions: PromotionResultPartition[];
  /** the following groups, or those of a Kafka */
  groups: PromotionResultGroup[];
  /** the following pipelines */
  pipelines: PromotionResultPipeline[];
  /** the following schedules */
  schedules: string[];
  /** the following connectors */
  connectors: string[];
  /** what stays behind at the source, or could not be checked */
  warnings: string[];
}

/** A group in a promotion. */
export interface PromotionResultGroup {
  /** as namespace/name; kafka:* stands for the groups of Kafka's clients */
  group: string;
  /** the mirror that it reads */
  stream: string;
  /** whether its progress is that of the source */
  fresh: boolean;
  /** the most messages that it may get again; null = unknown */
  mayRepeat: number | null;
}

/** A partition in a promotion. */
export interface PromotionResultPartition {
  /** the mirror, as namespace/name */
  stream: string;
  /** the same here and at the source */
  partition: number;
  /** source-gone, diverged and stale stop the copy */
  state: 'copying' | 'unreachable' | 'refused' | 'source-gone' | 'diverged' | 'stale';
  /** the next offset here; null if the mirror's leader does not answer */
  end: number | null;
  /** the next offset at the source; null unless the state is copying */
  sourceEnd: number | null;
  /** the offsets that are not copied yet; null if one of the ends is unknown */
  lagRecords: number | null;
  /** the time since the copy was last complete */
  lagSeconds: number;
  /** offsets that the source had deleted before they were copied */
  lostOffsets: number;
  /** the last offset at which the source could not check the copy */
  unprovenAt: number | null;
  /** what holds the copy up */
  problem: string | null;
  /** the name of the link */
  link: string;
  /** the stream at the source, as namespace/name, or the topic of a Kafka */
  source: string;
  /** the pipelines on this mirror that follow the source */
  pipelines: MirrorPartitionFollower[];
  /** the offsets that may be lost, in words; null = none */
  loss: string | null;
}

/** A pipeline in a promotion. */
export interface PromotionResultPipeline {
  /** as namespace/name */
  pipeline: string;
  /** the mirror that it reads */
  stream: string;
  /** whether each partition holds a whole state */
  complete: boolean;
  /** whether no work can repeat */
  fresh: boolean;
  /** its open instances; null unless it is complete */
  open: number | null;
  /** whether it must be resumed */
  paused: boolean;
  /** the work that may repeat, in words; null = none */
  mayRepeat: string | null;
}

/** The result of purging the dead letters of one owner. */
export interface PurgeResult {
  /** as namespace/name, if the letters are those of a group */
  group?: string;
  /** as namespace/name, if the letters are those of a pipeline */
  pipeline?: string;
  /** the dead-letter stream */
  stream: string;
  /** the number of deleted letters */
  purged: number;
}

/** The result of pushing a plugin. */
export interface PushResult {
  /** the namespace of the plugin */
  namespace: string;
  /** its name in documents */
  name: string;
  /** the checksum of the file */
  sha256: string;
  /** the types that a jar provides, such as source:s3 */
  types: string[];
  /** the kind of the file */
  form: PluginForm;
  /** of the file, in bytes */
  size: number;
  /** false if this file was the current version already */
  changed: boolean;
}

/** The moves that spread replicas and leaders evenly. */
export interface RebalanceResult {
  /** the number of moves that were started */
  changes: number;
  /** whether no further move is needed */
  done: boolean;
}

/** The place of a published record. */
export interface ReceiptRow {
  /** the name with its namespace */
  stream: string;
  partition: number;
  offset: number;
  /** true if the stream had the record already, and did not store it again */
  duplicate: boolean;
  /** the id of the transaction, if the records were published atomically */
  transaction?: string;
}

/** A message of a group. */
export interface ReceivedMessage {
  /** the name with its namespace */
  stream: string;
  partition: number;
  /** negative for a value of a pipeline that is in no stream */
  offset: number;
  /** the term of the leader that wrote the record */
  term: number;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** counts the deliveries to a group from 1; 0 = not delivered by a group */
  attempt: number;
  /** names the record among all others */
  recordId?: string;
  /** how often the record was sent back from a dead-letter stream, if ever */
  redrives?: number;
  /** the id that a redriven record had at first */
  originalId?: string;
  /** the id by which to drop repeated work; a redrive and a restore keep it */
  workId?: string;
  /** the only group or pipeline that gets the record, as Kind/name */
  addressee?: string;
  /** settles the message, on any node */
  ticket: string;
}

/** A request on a topic. */
export interface ReceivedRequest {
  topic: string;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** the number of messages that this listener has lost just before this one, because it was too slow */
  dropped: number;
  /** answers the request, on any node */
  ticket: string;
}

/** A task of a stage. */
export interface ReceivedTask {
  /** the name with its namespace */
  pipeline: string;
  stage: string;
  /** the id of the instance */
  instance: string;
  /** of the pipeline's document that the instance runs */
  revision: number;
  /** the outputs that this revision declares for the stage */
  declaredOutputs: TaskLineOutput[];
  /** counts from 1; a postponed attempt keeps its number */
  attempt: number;
  /** of the stage's loop, from 1; 1 outside any loop */
  round: number;
  /** equal in all attempts of the task; pass it to other systems */
  idempotencyKey: string;
  /** the attempt fails unless it is settled or extended by then */
  deadline: string;
  /** true if the instance is being cancelled with compensation */
  cancelling: boolean;
  /** the event that has started the instance */
  root: RecordRow;
  /** by name */
  inputs: Record<string, TaskInput>;
  /** the place of the item in its list, if the stage runs for each item */
  index?: number;
  /** the item, if the stage runs for each item */
  item?: RecordRow;
  /** present in an onFailure stage */
  cause?: TaskLineCause;
  /** settles the task, on any node */
  ticket: string;
}

/** The value of each header, or the values of a repeated one. */
export type RecordHeaders = Record<string, HeaderValue | HeaderValue[]>;

/** What one pipeline has made of a record. */
export type RecordInstance = InstanceRow | RecordInstanceNone;

/** The record is not read yet, has started no instance, or its instance is no longer kept. */
export interface RecordInstanceNone {
  /** as namespace/name */
  pipeline: string;
  /** always NONE */
  state: 'NONE';
}

/** A text, or Base64 if keyEncoding says so. */
export type RecordKey = string | null;

/** A record of a stream, or its beginning. */
export interface RecordPreview {
  /** the name with its namespace */
  stream: string;
  partition: number;
  /** negative for a value of a pipeline that is in no stream */
  offset: number;
  /** the term of the leader that wrote the record */
  term: number;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** counts the deliveries to a group from 1; 0 = not delivered by a group */
  attempt: number;
  /** names the record among all others */
  recordId?: string;
  /** how often the record was sent back from a dead-letter stream, if ever */
  redrives?: number;
  /** the id that a redriven record had at first */
  originalId?: string;
  /** the id by which to drop repeated work; a redrive and a restore keep it */
  workId?: string;
  /** the only group or pipeline that gets the record, as Kind/name */
  addressee?: string;
  /** true if a part of key, value or headers is left out */
  cut?: boolean;
  /** the size of the whole value, if the record is cut; -1 = unknown */
  valueBytes?: number;
  /** true if the record is too large to be read over HTTP */
  tooLarge?: boolean;
  /** present if decoding was asked for, and the key names a schema */
  keySchema?: SchemaNote;
  /** the same for the value */
  valueSchema?: SchemaNote;
}

/** A record of a stream. */
export interface RecordRow {
  /** the name with its namespace */
  stream: string;
  partition: number;
  /** negative for a value of a pipeline that is in no stream */
  offset: number;
  /** the term of the leader that wrote the record */
  term: number;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** counts the deliveries to a group from 1; 0 = not delivered by a group */
  attempt: number;
  /** names the record among all others */
  recordId?: string;
  /** how often the record was sent back from a dead-letter stream, if ever */
  redrives?: number;
  /** the id that a redriven record had at first */
  originalId?: string;
  /** the id by which to drop repeated work; a redrive and a restore keep it */
  workId?: string;
  /** the only group or pipeline that gets the record, as Kind/name */
  addressee?: string;
}

/** A text, or Base64 if valueEncoding says so; null = none. Only jsonValues=true brings other JSON. */
export type RecordValue = string | null | number | boolean | unknown[] | Record<string, unknown>;

/** A partition that was restored from one copy. */
export interface RecoveredPartition {
  /** such as `shop/orders/0` */
  partition: string;
  /** the node whose copy is kept */
  leader: string;
  /** its new term */
  term: number;
  /** the data that may be lost, for people */
  lost: string[];
}

/** One of several partitions in a recovery. */
export interface RecoveryRow {
  /** such as `shop/orders/0` */
  partition: string;
  /** the node whose copy is kept */
  leader: string;
  /** the result, or the expected one if the loss was not accepted */
  state: 'recoverable' | 'refused' | 'undecided' | 'recovered' | 'failed';
  /** its new term; null unless it is recovered */
  term: number | null;
  /** why it is refused, undecided or failed; otherwise empty */
  problem: string;
  /** the data that may be lost, for people */
  lost: string[];
}

/** The result of one part of a redrive. */
export interface RedriveResult {
  /** as namespace/name, if the letters are those of a group */
  group?: string;
  /** as namespace/name, if the letters are those of a pipeline */
  pipeline?: string;
  /** the dead-letter stream */
  from: string;
  /** the letters that this part has sent */
  redriven: number;
  /** the letters that it could not send */
  kept: number;
  /** named letters that an earlier redrive had sent */
  sentBefore: number;
  /** whether the request must be repeated with the cursor */
  more: boolean;
  /** partition/offset of the first 1,000 sent letters */
  sentLetters: string[];
  /** the first 1,000 kept letters */
  keptLetters: RedriveResultKept[];
  /** continues the redrive; only with more */
  cursor?: string;
}

/** A letter that could not be sent. */
export interface RedriveResultKept {
  /** partition/offset in the dead-letter stream */
  letter: string;
  /** why it was kept */
  reason: string;
}

/** A node that has left the cluster for good. */
export interface RemovedNode {
  /** its id, which cannot be used again */
  node: string;
  /** always true */
  removed: boolean;
  /** the data that is lost with it, or needs a recovery */
  lost: string[];
}

/** The result of running an ended instance again. */
export interface RerunResult {
  /** as namespace/name */
  pipeline: string;
  /** the instance with the number of its new run, such as 0/42#2 */
  id: string;
}

/** The outcome of a parked stage: either outputs or reject. */
export interface ResolveBody {
  /** the work was done, with these outputs by name */
  outputs?: Record<string, TaskOutput>;
  /** why the work was not done */
  reject?: string;
}

/** The result of resolving a parked stage. */
export interface ResolveResult {
  /** as namespace/name */
  pipeline: string;
  /** the instance */
  id: string;
  /** the resolved stage */
  stage: string;
  /** the resolved item; null = the stage has no items */
  index: number | null;
  /** the outcome that was given */
  resolved: 'done' | 'rejected';
  /** whether the stage was resolved before, so that the first outcome stands */
  alreadyApplied: boolean;
}

/** The result of retrying parked instances. */
export interface RetryResult {
  /** as namespace/name */
  pipeline: string;
  /** the number of instances that run again */
  retried: number;
  /** instances that stay parked, because the newest revision does not fit them; only with parked and latest */
  unfit?: number;
  /** why the revision does not fit one of them; empty if it fits all */
  unfitReason?: string;
}

/** The end of the access of a token, a user or a session. The change is stored. */
export interface RevocationResult {
  /** the token, the user, or the caller of the session */
  name: string;
  /** the nodes that have not confirmed the change, and may still grant the old access */
  silentNodes: string[];
}

/** A pattern of namespaces, and for each right of a role's rule the patterns of its objects. */
export interface RightsRule {
  namespace: string;
  [name: string]: unknown;
}

/** The spec of the kind Role. */
export interface RoleSpec {
  /** The rules. A pattern is a name, or a prefix followed by *. */
  allow?: {
    /** A name, or a prefix with *. Required unless the rule has only topics. */
    namespace?: string;
    /** Streams to write to. */
    publish?: string[];
    /** Streams to read. */
    consume?: string[];
    /** Consumer groups to create and join, with consume on their stream, and transactional ids. Group/NAME and Transaction/NAME match only one of them. */
    groups?: string[];
    /** Stages to work on, as PIPELINE/STAGE. */
    stages?: string[];
    /** Topics to send and listen to, also in queues and as a responder. */
    topics?: string[];
    /** Topics to send to. */
    topicsSend?: string[];
    /** Topics to listen to, without a queue. */
    topicsListen?: string[];
    /** Objects whose specs and figures are shown. Stream/NAME and Group/NAME match only that kind. */
    view?: string[];
    /** Streams, groups, pipelines and schedules to apply, delete and operate. Stream/NAME and Group/NAME match only that kind. */
    manage?: string[];
    /** Connectors to apply, delete and operate. */
    connectors?: string[];
    /** Jobs to submit, cancel and delete, with their results. */
    jobs?: string[];
    /** Accounts to apply, delete and use. */
    accounts?: string[];
    /** Plugins to push and delete. They run as the worker, with its secrets. */
    plugins?: string[];
    /** Allows being a worker of the namespace. */
    work?: boolean;
  }[];
  /** The right on the whole cluster. Each includes the ones before it. */
  cluster?: 'none' | 'view' | 'operate' | 'admin';
  /** Limits for each caller on each node. */
  quota?: {
    /** Written bytes a second: 1KB to 1TiB. */
    publish?: string;
    /** Read bytes a second: 1KB to 1TiB. */
    consume?: string;
    /** Open connections. */
    connections?: number;
  };
}

/** The ACLs of a Kafka, as far as roles can express them. */
export interface RolesResult {
  /** the Roles, and the Issuer for the principals of certificates, as YAML */
  documents: string;
  /** create the tokens of the other principals, once the documents are applied */
  commands: string[];
  /** the rules and settings that the documents do not follow */
  omissions: Omission[];
}

/** One record, or a list of them; null = it could not be read. */
export type RunOutput = RecordPreview | null | (RecordPreview | null)[];

/** A published event, and its instance if the caller has waited for it. */
export interface RunResult {
  /** as namespace/name */
  pipeline: string;
  /** partition/offset of the event */
  id: string;
  /** that of the instance; PUBLISHED = none was seen yet; NONE = the event has none */
  state: 'PUBLISHED' | 'NONE' | 'BEHIND_KEY' | 'DELAYED' | 'QUEUED' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'COMPENSATED' | 'CANCELLED' | 'DEAD_LETTERED';
  /** 1, or more after reruns */
  run?: number;
  /** the parked stages, or else those that are ready, running or waiting; joined by commas */
  at?: string;
  /** the revision of the pipeline that it follows */
  revision?: number;
  /** of its event, cut after 256 bytes; null = none, or hidden from the caller */
  key?: string | null;
  /** the CloudEvents type of its event, like key */
  type?: string | null;
  /** the CloudEvents id of its event, like key */
  eventId?: string | null;
  /** when it began */
  started?: string;
  /** null while it is open */
  ended?: string | null;
  /** the time since its start, by the node's clock */
  ageMs?: number;
  /** of its last failure; empty = none, or hidden from the caller */
  reason?: string;
  /** the open instance of the same key just before it */
  behind?: string | null;
  /** null unless its event has a delay that is not over */
  delayedUntil?: string | null;
  /** whether it was cancelled with compensation */
  cancelling?: boolean;
  /** by stage.output: a record, or a list of records. A record that cannot be shown is null */
  outputs?: Record<string, RunOutput | null>;
}

/** A schedule after an order to pause or to resume it. */
export interface ScheduleChange {
  /** such as `Stream`; it decides the form of spec and status */
  kind: string;
  /** empty for a kind outside namespaces */
  namespace: string;
  /** unique for its kind and namespace */
  name: string;
  /** differs from that of an earlier object with this name; 0 for a built-in role */
  id: number;
  /** grows with each change of the object */
  revision: number;
  /** the branch that manages the object; empty = none */
  branch: string;
  /** the revision of that branch */
  branchRevision: number;
  /** the labels of its document */
  labels: Record<string, string>;
  /** the spec of its document */
  spec: Spec;
  /** its state after the order */
  status: ZonedScheduleStatus;
  /** false if it was in that state already */
  changed: boolean;
}

/** The spec of the kind Schedule. */
export interface ScheduleSpec {
  /** The times, as in crontab: minute, hour, day, month and weekday. */
  cron: string;
  /** The time zone of the times, or an offset. */
  zone?: string;
  /** The stream that gets the events. A change replaces the schedule. */
  stream: string;
  /** The type of the events. */
  type?: string;
  /** Appends nothing until the stream is promoted. */
  mirror?: boolean;
}

/** The state of a schedule. */
export interface ScheduleStatus {
  /** a following schedule is a copy in a mirror; an overdue one cannot append its event; one that is ahead waits for the clock to reach its last event or change */
  state: 'waiting' | 'paused' | 'following' | 'overdue' | 'ahead' | 'unknown';
  /** whether it is paused, also if the state is unknown */
  paused: boolean;
  /** why it is overdue, ahead or unknown, or paused without an order; otherwise empty */
  problem: string;
  /** up to five next times */
  next: string[];
  /** the partition of its events; null if it has just been deleted */
  partition: number | null;
  /** the node that leads this partition; null if it has just been deleted */
  leader: string | null;
  /** the due time of its last event; null = none, or unknown */
  last: string | null;
  /** the offset of its last event; null = none, or unknown */
  lastOffset: number | null;
  /** the oldest due time without an event; null = not overdue */
  overdueSince: string | null;
  /** the start of its pause; null = not paused */
  pausedSince: string | null;
  /** the due times that passed without an event before its latest events, of the last seven days; null if it has just been deleted */
  skipped: number | null;
  /** the first of these times; null = none */
  skippedFrom: string | null;
}

/** The schema that a key or value names. */
export interface SchemaNote {
  /** the schema's id in the registry */
  id: number;
  /** present if the key or value is shown as JSON */
  format?: 'avro' | 'protobuf' | 'json';
  /** present if it is shown as bytes: the cause */
  error?: string;
}

/** The cluster's progress from open to secured. */
export interface SecurityReport {
  /** whether all nodes were in the mode required, so that no node starts in a weaker one */
  secured: boolean;
  /** true for an admin; other callers see no callers, tokens and users */
  detailed: boolean;
  /** the mode of each node */
  nodes: SecurityReportNode[];
  /** the weak settings of the nodes */
  warnings: SecurityReportWarning[];
  /** the calls that the mode mixed has allowed, and that required would refuse */
  wouldRefuse: SecurityReportCaller[];
  /** the number of further ones */
  wouldRefuseOmitted: number;
  /** the tokens and users that were created without a token */
  madeAnonymously: SecurityReportCredential[];
  /** the number of further ones */
  madeAnonymouslyOmitted: number;
  /** the next step, for people */
  next: string;
}

/** Equal calls of one caller that the mode required would refuse. */
export interface SecurityReportCaller {
  /** the node that allowed them */
  node: string;
  /** `anonymous`, or an id such as `token:ci` */
  caller: string;
  /** the name that the client gave itself */
  client: string;
  /** the client's address */
  host: string;
  /** the method of the calls */
  operation: string;
  /** the missing encryption, token or right */
  reason: string;
  /** the number of calls */
  count: number;
  /** the time since the last call */
  agoMs: number;
  /** whether a connection of the caller from that time is still open */
  connected: boolean;
}

/** A token or a user that was created without a token. */
export interface SecurityReportCredential {
  /** `token:NAME` or `user:NAME` */
  id: string;
  /** the time of its creation */
  created: string;
  /** the names of its roles */
  roles: string[];
}

/** The security mode of a node. */
export interface SecurityReportNode {
  /** its id */
  node: string;
  /** `open`, `mixed` or `required`; of a silent node the last known one */
  mode: string;
  /** whether it offers TLS to clients; meaningless for a silent node */
  tls: boolean;
  /** why it has not answered; empty = it has */
  silence: string;
}

/** A weak setting of a node. */
export interface SecurityReportWarning {
  /** the node's id */
  node: string;
  /** the setting and its consequence */
  text: string;
  /** the remedy */
  advice: string;
}

/** The lag that a seek would leave. */
export interface SeekPreview {
  /** the unfinished messages now */
  lag: number;
  /** the unfinished messages after the seek */
  newLag: number;
  /** the effect in each partition */
  partitions: SeekPreviewMove[];
}

/** The effect of a seek in one partition. */
export interface SeekPreviewMove {
  /** the partition, from 0 */
  partition: number;
  /** the group's position now; -1 if Kafka's clients have committed none */
  head: number;
  /** its position after the seek */
  offset: number;
  /** the unfinished messages now */
  lag: number;
  /** the unfinished messages after the seek */
  newLag: number;
  /** the partition's stream with its namespace; only for a group of Kafka's clients */
  stream?: string;
}

/** The rights of several roles, in the form of one role's spec. */
export interface SessionRights {
  /** the highest right on the cluster */
  cluster: 'none' | 'view' | 'operate' | 'admin';
  /** the rules of all roles */
  allow: RightsRule[];
}

/** The caller, or the ways to sign in. */
export type SessionState = SessionStateSignedIn | SessionStateSignedOut;

/** The reason why a login at an Issuer has failed. */
export interface SessionStateLoginError {
  message: string;
  advice: string;
}

/** A known caller, its rights, and the node that answers. */
export interface SessionStateSignedIn {
  /** such as `token:ci`, `user:ann` or `anonymous` */
  caller: string;
  /** the names of its roles */
  roles: string[];
  /** the end of its token or session; null = never */
  expires: string | null;
  /** whether its token comes from a login */
  session: boolean;
  /** the node's security mode; `mixed` enforces no rights, and `open` none for `anonymous` */
  mode: 'open' | 'mixed' | 'required';
  /** its roles as YAML documents */
  documents: string[];
  rights: SessionRights;
  /** the id of the cluster */
  cluster: string;
  /** the node's number */
  node: number;
  /** the node's address for commands and clients */
  url: string;
  /** the node's version */
  version: string;
  /** the names of the Issuers that offer a login */
  issuers: string[];
  /** told once, after a login at an Issuer has failed */
  loginError?: SessionStateLoginError;
}

/** A browser that must sign in. */
export interface SessionStateSignedOut {
  caller: null;
  /** the node's security mode */
  mode: 'open' | 'mixed' | 'required';
  /** the names of the Issuers that offer a login */
  issuers: string[];
  /** told once, after a login at an Issuer has failed */
  loginError?: SessionStateLoginError;
}

/** The answer to a settle that also receives. */
export interface SettleAnswer {
  /** one for each item of the body, in their order */
  results: SettleResult[];
  /** the next tasks of the stage */
  tasks: ReceivedTask[];
  /** further tasks that lacked a worker in the partition of the last one */
  waiting: number;
}

/** A ticket with one verdict. */
export interface SettleEntry {
  /** as a receive has returned it */
  ticket: string;
  /** if given, it must be that of the ticket's task */
  idempotencyKey?: string;
  /** true = the work is done */
  ack?: boolean;
  /** the task is done, with these outputs by name */
  outputs?: Record<string, TaskOutput>;
  /** topic messages to send when the task is done */
  notices?: SettleEntryNotice[];
  /** the answer to a request */
  reply?: NewRecord;
  /** the attempt has failed for this reason; the back-off gives the delay */
  fail?: string;
  /** the attempt has failed; the next one comes after this time, such as 30s */
  retryAfter?: string;
  /** the attempt has had no effect, and does not count; the next one comes after this time */
  later?: string;
  /** the work is done, but its result cannot be sent, for this reason; a task is parked */
  unusable?: string;
  /** the reason for retryAfter or later */
  reason?: string;
  /** no further attempt can succeed, for this reason */
  reject?: string;
  /** the work needs this much more time, such as 30s */
  extend?: string;
}

/** A message for a topic. */
export interface SettleEntryNotice {
  topic: string;
  key?: RecordKey;
  keyEncoding?: 'base64';
  /** a text, or any other JSON, which is sent as its text */
  value?: unknown;
  valueEncoding?: 'base64';
  /** the exact text of a JSON value */
  valueText?: string;
  /** by name; a list of values repeats the name */
  headers?: RecordHeaders;
  /** the name of each header, in their order */
  headerOrder?: string[];
  /** milliseconds since 1970 */
  timestamp?: number;
  /** the id for a stream that drops duplicates: a text or a number */
  id?: unknown;
  /** makes the record a CloudEvent of this type */
  type?: string;
}

/** The result of one verdict. */
export interface SettleResult {
  ticket: string;
  /** OK = it is stored; STALE_DELIVERY = the ticket is no longer valid; UNAVAILABLE = settle it again; UNKNOWN = it may be stored; otherwise the code of a refusal */
  result: string;
  /** true if an earlier request has stored this verdict */
  alreadyApplied?: boolean;
  /** true if the task is done, but its notices were not sent */
  noticesDropped?: boolean;
  /** the new deadline of an extended task, in ISO 8601 */
  deadline?: string;
  /** whether the instance of an extended task is being cancelled */
  cancelling?: boolean;
  /** after a failure: DEFINITE = the verdict is not stored; UNKNOWN = it may be */
  outcome?: 'DEFINITE' | 'UNKNOWN';
  /** the cause of a failure, for people */
  message?: string;
  /** what to do after a failure */
  advice?: string;
}

/** The spec of a document. Its kind decides the form. */
export type Spec = NamespaceSpec | StreamSpec | GroupSpec | PipelineSpec | RoleSpec | IssuerSpec | ConnectorSpec | JobSpec | AccountSpec | PluginSpec | LinkSpec | ScheduleSpec;

/** The figures of one stage, over all instances. */
export interface StageFigures {
  /** the name of the stage */
  name: string;
  /** tasks that are ready, including those in back-off */
  waiting: number;
  /** tasks that wait for their next attempt */
  backingOff: number;
  /** tasks that workers hold */
  inFlight: number;
  /** tasks that wait for an operator */
  parked: number;
  /** tasks that have succeeded */
  done: number;
  /** attempts that have failed */
  failed: number;
  /** the time since the oldest unfinished task became ready */
  oldestMs: number;
  /** whether the stage has await, and so takes no worker */
  wait: boolean;
  /** waits that have begun; no part of waiting */
  awaiting: number;
  /** ended instances that have skipped the stage */
  skipped: number;
  /** a part of waiting: due tasks that have a worker, but wait for the stage's limit */
  heldBack: number;
  /** whether the stage calls a pipeline; awaiting then counts its open children */
  call: boolean;
  /** the names of its workers */
  workers: string[];
}

/** A record that stops its source until it is skipped. */
export interface StoredTextsBadRecord {
  /** the place of the record, and why it is refused */
  fault: string;
  /** names the record in a skip */
  mark: string;
}

/** The spec of the kind Stream. */
export interface StreamSpec {
  /** An OutTable stream stores each id once. A change replaces the stream. */
  type?: 'Standard' | 'OutTable';
  /** Can only grow. By default unchanged, and usually 1 for a new stream. */
  partitions?: number;
  /** Copies of each partition. By default unchanged. A new stream usually gets 3, as soon as there are enough nodes. */
  replicas?: number;
  /** Which records are kept. By default all. */
  retention?: {
    /** Records older than this may be dropped. At least 1s. */
    time?: string;
    /** The bytes that each partition keeps. At least 1MiB. */
    size?: string;
    /** With delete, time and tombstoneTime also delete records that a group, a pipeline or a sink has not finished, and no finding reports such losses. */
    unfinished?: 'delete' | 'keep';
    /** What stays on the nodes' disks. Older records move to the tier. */
    local?: {
      /** Records older than this leave the disks. At least 1s. */
      time?: string;
      /** The bytes that each partition keeps on disk. At least 1MiB. */
      size?: string;
    };
    /** Keeps only the newest record of each key. */
    compact?: boolean;
    /** How long a replaced record stays after its arrival. */
    compactAfter?: string;
    /** How long a tombstone stays after all replicas have applied it. */
    tombstoneTime?: string;
    /** The longest wait of a record for compaction. By default tombstoneTime. */
    compactWithin?: string;
  };
  /** The limit for key, value and headers together. At most 100MiB. */
  maxRecordSize?: string;
  /** Dense offsets start at 0 and have no gaps. Fixed at creation; by default spaced. */
  offsets?: 'dense' | 'spaced';
  /** Written by the broker when key compaction is turned off. Cannot be removed. */
  wasCompacted?: boolean;
  /** With broker, the time of arrival replaces the producer's timestamp. */
  timestamps?: 'broker' | 'producer';
  /** How far a producer's timestamp may lie from the broker's clock. */
  timestampLimits?: {
    /** Older records are refused. By default there is no limit. */
    past?: string;
    /** Records further ahead are refused. By default 1d; 36525d means no limit. */
    future?: string;
  };
  /** How an OutTable stream remembers ids. */
  dedupe?: {
    /** The form of the ids. A change replaces the stream. */
    ids?: 'integer' | 'text';
    /** How long an id is remembered. */
    horizon?: string;
    /** The most ids that are remembered. Consecutive integers count once. */
    maxIds?: number;
  };
  /** Makes the stream a read-only copy, until it is promoted. */
  mirror?: {
    /** The link to the source cluster. */
    link?: string;
    /** NAMESPACE/NAME or NAME at the source. By default the same name. */
    stream?: string;
    /** The topic at the source, in place of stream, if the link leads to Kafka. */
    topic?: string;
    /** Copies the offsets of Kafka's groups in spite of recordsOnly. A written false implies recordsOnly. */
    kafkaGroups?: boolean;
    /** The link adds none of the source's groups, pipelines and connectors. */
    recordsOnly?: boolean;
    /** Written by a running restore, in place of link. */
    restore?: string;
  };
}

/** The state of a stream. */
export interface StreamStatus {
  /** all partitions, by index */
  partitions: StreamStatusPartition[];
  /** only for an OutTable stream */
  ids?: StreamStatusIds;
}

/** The ids that an OutTable stream remembers. */
export interface StreamStatusIds {
  /** the number of ids, or of runs of consecutive integers */
  entries: number;
  /** the size of the index in memory */
  bytes: number;
  /** unknown integer ids below it are refused, and so are unknown text ids with a timestamp before it; 0 = nothing is forgotten */
  floor: number;
}

/** The state of a partition. */
export interface StreamStatusPartition {
  /** its index, from 0 */
  partition: number;
  /** the node that leads it; empty = none */
  leader: string;
  /** the term of the leader */
  term: number;
  /** whether the leader accepts reads and writes */
  serving: boolean;
  /** the first offset that is still available */
  lowMark: number;
  /** the offset after the last committed record */
  committedEnd: number;
  /** the size of one copy, including the records in the tier, before compression by the storage */
  sizeBytes: number;
  /** whether it rests until its next use */
  dormant: boolean;
  /** below this offset each key has at most one record; only with key compaction */
  compactedTo?: number;
  /** below this offset tombstones are removed; only with key compaction */
  tombstonesRemovedTo?: number;
}

/** One record, or a list of them. */
export type TaskInput = RecordRow | RecordRow[];

/** The reason why an onFailure stage runs. */
export interface TaskLineCause {
  /** true if the instance was cancelled */
  cancelled: boolean;
  /** the stage that has failed */
  stage: string;
  reason: string;
  /** true if the failed stage may have had its effect */
  uncertain: boolean;
  /** the key of the task whose effect is uncertain */
  idempotencyKey?: string;
}

/** An output that the stage declares. */
export interface TaskLineOutput {
  /** the key in the verdict's outputs */
  name: string;
  /** whether the handler may leave it out */
  optional: boolean;
  /** whether it is a list of records */
  many: boolean;
}

/** One record, or a list of them. */
export type TaskOutput = NewRecord | NewRecord[];

/** The result of a claim. */
export interface TierClaim {
  /** the id of the cluster that owns the tier from now on */
  cluster: string;
}

/** The tiered storage of a partition. The figures of its local log are missing while its leader does not answer. */
export interface TierPartition {
  /** the stream, with its namespace */
  stream: string;
  /** its index, from 0 */
  partition: number;
  /** the first offset that can be read */
  first: number;
  /** the first offset on the leader's disk */
  localFirst?: number;
  /** the offset after the last one in the tier */
  tierEnd: number;
  /** the offset after the last committed record */
  end?: number;
  /** the size of the records in the tier */
  tierBytes: number;
  /** the size of the records on the leader's disk, some of which may be in the tier too */
  localBytes?: number;
  /** the size of the records that are not in the tier yet */
  pendingBytes?: number;
  /** the obstacle to uploads or reads; empty = none */
  problem: string;
  /** the first 50 gaps that readers pass */
  lost: TierPartitionGap[];
}

/** Offsets whose loss an operator has accepted. */
export interface TierPartitionGap {
  /** the first lost offset */
  first: number;
  /** the offset after the last one */
  end: number;
}

/** The result of a verification of the tier. */
export interface TierVerifyResult {
  /** the stream, with its namespace */
  stream: string;
  /** whether the check has reached the end, and has found no damage */
  ok: boolean;
  /** the number of checked packs */
  packs: number;
  /** the number of checked bytes */
  bytes: number;
  /** the offsets that cannot be read */
  damaged: TierVerifyResultDamage[];
  /** the value of `from` that continues an unfinished check */
  next?: string;
}

/** Offsets that are missing from the tier, or corrupt. */
export interface TierVerifyResultDamage {
  /** the pack, relative to `tier.url`; empty if no pack is known for these offsets */
  file: string;
  /** the index of the partition */
  partition: number;
  /** the first offset concerned */
  first: number;
  /** the offset after the last one concerned */
  end: number;
  /** what is wrong */
  problem: string;
}

/** An access token, without its secret. */
export interface TokenRow {
  /** as a caller, the token is `token:NAME` */
  name: string;
  /** the names of its roles */
  roles: string[];
  /** the time of its creation */
  created: string;
  /** the caller that created it */
  createdBy: string;
  /** the end of its life; null = never */
  expires: string | null;
  /** its last use, up to an hour behind; null = never */
  lastUsed: string | null;
}

/** A message was sent to the present listeners of a topic, if there are any. */
export interface TopicReceipt {
  topic: string;
  /** the number of messages */
  published: number;
}

/** A message of a topic. */
export interface TopicRow {
  topic: string;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** the number of messages that this listener has lost just before this one, because it was too slow */
  dropped: number;
}

/** The final outcome of a transaction. */
export type TransactionOutcome = 'COMMITTED' | 'ROLLED_BACK' | 'FORGOTTEN';

/** A transaction as its controller sees it. Of a finished one, only the id and the state are known. */
export interface TransactionRow {
  /** such as `2-0000004f1c` */
  id: string;
  /** only an open transaction can be rolled back; the outcome of a forgotten one is no longer stored */
  state: 'open' | 'deciding' | 'committing' | 'committed' | 'rolled back' | 'forgotten';
  /** the time since its start, or since its controller got a new leader */
  ageMs: number;
  /** the name and address of its client; empty = unknown, like the counts, after a change of leaders */
  client: string;
  /** the number of records that it has published */
  records: number;
  /** the number of messages that it has acknowledged */
  acks: number;
  /** why it is not finished, for people; empty = it is */
  waitsFor: string;
  /** its partitions and their groups; in a list only the first five */
  participants: string[];
}

/** The event that a schedule has appended on request. */
export interface TriggeredEvent {
  /** the id of the event */
  id: string;
  /** its stream */
  stream: string;
  /** its partition */
  partition: number;
  /** its offset */
  offset: number;
}

/** A change of the cluster's feature level. */
export interface UpgradeResult {
  /** the level before the change */
  from: number;
  /** the highest level that all nodes support; equals `from` if there is nothing to raise */
  to: number;
  /** whether the change is only shown */
  dryRun: boolean;
  /** a sentence on each new level */
  brings: string[];
  /** the new defaults by which stored objects behave differently */
  changes: BehaviourChange[];
}

/** The account of a person who logs in with a password. */
export interface UserRow {
  /** as a caller, the user is `user:NAME` */
  name: string;
  /** the names of its roles */
  roles: string[];
  /** the time of its creation */
  created: string;
  /** the caller that created it */
  createdBy: string;
}

/** A worker, as of its last report. */
export interface WorkerRow {
  /** the namespace that it works for */
  namespace: string;
  /** by default the name of its host */
  name: string;
  /** whether it lives */
  state: WorkerState;
  /** by which documents choose it */
  labels: Record<string, string>;
  /** the most tasks at a time */
  slots: number;
  /** the slots in use */
  running: number;
  /** whether it finishes its tasks in order to stop */
  draining: boolean;
  /** whether it has stopped cleanly */
  stopped: boolean;
  /** a random id of the process, since two workers may have one name */
  instance: string;
  /** the start of the process */
  startedAt: string;
  /** the time of its last report, by the cluster's clock */
  reportedAt: string;
  /** the time since that report */
  silentMs: number;
  /** the connectors and unfinished jobs that match its labels; empty if it is dead */
  work: WorkerRowWork[];
}

/** A connector or a job on one worker. */
export interface WorkerRowWork {
  /** the kind of its document */
  kind: 'Connector' | 'Job';
  /** its name in the namespace */
  name: string;
  /** its state on this worker */
  state: 'RUNNING' | 'RETRYING' | 'PARKED' | 'REFUSED';
  /** its tasks that run here now */
  running: number;
  /** since the worker's start */
  records: number;
  /** null while it is RUNNING */
  error: string | null;
}

/** The state of a worker. LOW_MEMORY takes no work; DEAD has stopped, or been silent for ten seconds. */
export type WorkerState = 'ALIVE' | 'LOW_MEMORY' | 'DEAD';

/** The state of a schedule, with its next times in its own zone. */
export interface ZonedScheduleStatus {
  /** a following schedule is a copy in a mirror; an overdue one cannot append its event; one that is ahead waits for the clock to reach its last event or change */
  state: 'waiting' | 'paused' | 'following' | 'overdue' | 'ahead' | 'unknown';
  /** whether it is paused, also if the state is unknown */
  paused: boolean;
  /** why it is overdue, ahead or unknown, or paused without an order; otherwise empty */
  problem: string;
  /** up to five next times */
  next: string[];
  /** the partition of its events; null if it has just been deleted */
  partition: number | null;
  /** the node that leads this partition; null if it has just been deleted */
  leader: string | null;
  /** the due time of its last event; null = none, or unknown */
  last: string | null;
  /** the offset of its last event; null = none, or unknown */
  lastOffset: number | null;
  /** the oldest due time without an event; null = not overdue */
  overdueSince: string | null;
  /** the start of its pause; null = not paused */
  pausedSince: string | null;
  /** the due times that passed without an event before its latest events, of the last seven days; null if it has just been deleted */
  skipped: number | null;
  /** the first of these times; null = none */
  skippedFrom: string | null;
  /** the times of `next` in ISO 8601, with the offset of the schedule's zone */
  nextLocal: string[];
}
