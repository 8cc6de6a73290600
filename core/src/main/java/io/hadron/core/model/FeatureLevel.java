package io.hadron.core.model;

import java.util.List;

/**
 * The feature level of a cluster: which log entries, messages and stored states its nodes may use.
 * A node reads everything up to the level that its build knows, and writes only what belongs to the
 * cluster's level. So nodes of two builds work together, and can go back to the older build, until
 * an operator raises the level.
 *
 * <table>
 * <caption>What each level brings. This table is the only list: a new format adds its line.</caption>
 * <tr><th>level</th><th>what nodes may write from it on</th></tr>
 * <tr><td>1</td><td>everything that build 219e1f6 reads</td></tr>
 * <tr><td>2</td><td>metadata: the command and the entry that hold the level itself</td></tr>
 * <tr><td>2</td><td>consumer groups: hand-outs that count when messages are taken (entry 17,
 *     settlement 20, snapshots of version 2)</td></tr>
 * <tr><td>3</td><td>metadata: commands for new terms name the learners that their sender knew</td></tr>
 * <tr><td>4</td><td>transactions: the namespace _hadron, intents, control batches 101 and 102,
 *     their messages between nodes, consumer entries 13 to 16, snapshots of version 3</td></tr>
 * <tr><td>5</td><td>OutTable streams with their state keys; groups ordered by key; batches with
 *     delayed records; consumer entries 18 to 21, snapshots of version 4</td></tr>
 * <tr><td>6</td><td>pipelines: their objects in the metadata, their records and snapshot keys in the
 *     logs of consumer controllers; topic messages between nodes</td></tr>
 * <tr><td>7</td><td>pipelines: entries 13 to 15, snapshots of version 2</td></tr>
 * <tr><td>8</td><td>metadata: roles, issuers, users, access tokens, sessions, security modes, quotas
 *     of namespaces, the time of each change; the streams of events, audit and metrics</td></tr>
 * <tr><td>9</td><td>metadata: connectors, jobs, accounts, plugins, the streams and groups that they
 *     own, and the rights on them</td></tr>
 * <tr><td>10</td><td>key compaction: its fields in the metadata, control batch 103, thinned batches,
 *     marks between nodes, consumer entry 22</td></tr>
 * <tr><td>10</td><td>Kafka's protocol: long stream names and configs of group ids in the metadata,
 *     the stream of its groups, its transactions, control batches 104 to 106</td></tr>
 * <tr><td>11</td><td>links and backups: links and mirrors in the metadata, term indexes of version
 *     2, replication messages 13 and from 64 on, control batches 107 and 108, consumer entry 23,
 *     pipeline entry 16 and snapshots of version 3</td></tr>
 * <tr><td>12</td><td>workflows: specifications of pipelines of version 2, pipeline entries from 17
 *     on, orders 3 to 5, snapshots of version 4</td></tr>
 * <tr><td>12</td><td>schedules: their objects in the metadata (kind 14), their producer ids, the
 *     call SCHEDULE_NODE between nodes</td></tr>
 * <tr><td>13</td><td>workflows: specifications of pipelines of version 3, pipeline entries from 27
 *     on, order 6, snapshots of version 5, the ids of triggers, payloads in parts, events that are
 *     offered to other partitions; paused schedules</td></tr>
 * <tr><td>14</td><td>logs: origins in term starts, landmarks and proofs, the ids of deleted records in
 *     gaps, gaps for lost records, the state keys o and d, removed tombstones behind the marks</td></tr>
 * <tr><td>14</td><td>pipeline entries from 55 on and snapshots of version 6; consumer entries 24 and 25,
 *     and two more counters of a group</td></tr>
 * <tr><td>14</td><td>metadata: healing, losses of control groups, following pipelines, schedules and connectors,
 *     notes on copied schedules and sources, revived users and tokens</td></tr>
 * <tr><td>15</td><td>disk quotas, reserves of limits, key sets in issuers; skips, jobs and further
 *     settings of connectors; ledgers of files; runs of a key</td></tr>
 * <tr><td>16</td><td>stores of format 3, with a journal; resting instances as rows of the state;
 *     dormant partitions in the metadata</td></tr>
 * <tr><td>17</td><td>streams with dense offsets or with the broker's timestamps, links from Kafka,
 *     SCRAM verifiers of tokens</td></tr>
 * <tr><td>18</td><td>tiered storage: local retention, the rows of partitions, the tier's identity,
 *       tombstones that wait for the tier</td></tr>
 *   <tr><td>19</td><td>stores of format 4, with seals; unsure replicas in the metadata</td></tr>
 *   <tr><td>19</td><td>metadata: the tier's token, the tags and gaps of streams, mirrors that have
 *       changed their source</td></tr>
 *   <tr><td>19</td><td>pipelines: specifications of versions 4 and 5, entries from 83 on, snapshots of
 *       version 8; groups: types, laterWithin and commitWithin in the metadata, consumer entries 26 and 27, settlement 21, snapshots of versions 5 and 6</td></tr>
 *   <tr><td>19</td><td>metadata: the stream of the plugins' locks</td></tr>
 *   <tr><td>20</td><td>metadata: the choices of groups, retention.unfinished, the streams and marks
 *       of groups' own dead letters, growing streams, mirror.recordsOnly and the objects that a mirror
 *       lacks</td></tr>
 *   <tr><td>20</td><td>pipelines: specifications of version 6, entries from 100 on, snapshots of
 *       version 9, the task flags 16384 and 32768; groups: consumer entry 28, the dead-letter
 *       targets for own and for dropped letters</td></tr>
 *   <tr><td>20</td><td>records: work ids that stand for the place of a redriven record's original;
 *       the origin and work id of the event in a pipeline's dead letter</td></tr>
 * </table>
 *
 * <p>A cluster at level 1 may go back to the first build. That build fails on an unknown column
 * family, key layout, consumer entry, snapshot version or controller command, and needs the same
 * file formats of RocksDB and Ratis. It drops unknown fields of the metadata and unknown lines of
 * {@code identity}. It ignores unknown control batches, the last 8 bytes of each witness slot, and
 * new files, so a newer build must not trust these afterwards. It rejects a {@code format} other
 * than 1 in {@code node.properties}, where a node records a higher level.
 */
public final class FeatureLevel {
    /** The level of a cluster whose metadata does not contain a level. */
    public static final int FIRST = 1;

    /** The highest level that this build knows. New clusters start with it. */
    public static final int NEWEST = 20;

    /** The first level with transactions. */
    public static final int TRANSACTIONS = 4;

    /** The first level with OutTable streams, ordering by key and delayed events. */
    public static final int IDS_KEYS_DELAYS = 5;

    /** The first level with pipelines and topics. */
    public static final int PIPELINES = 6;

    /**
     * The first level at which pipelines let events pass a delayed one, and count unmatched events.
     */
    public static final int PIPELINE_DELAYS = 7;

    /** The first level with roles, issuers, users, access tokens, quotas and audit. */
    public static final int ACCESS = 8;

    /** The first level with connectors, jobs, accounts and plugins. */
    public static final int WORKERS = 9;

    /** The first level with key compaction. */
    public static final int COMPACTION = 10;

    /** The first level with the Kafka listener. */
    public static final int KAFKA = 10;

    /** The first level with links, mirrors and backups. */
    public static final int MIRRORS = 11;

    /** The first level with branches, waits, fan-out, compensation and schedules. */
    public static final int WORKFLOWS = 12;

    /** The first level at which pipelines tell an unknown outcome from a failure. */
    public static final int OUTCOMES = 13;

    /** The first level with origins of records, copies of open instances, and self-healing. */
    public static final int SURVIVAL = 14;

    /**
     * The first level with disk quotas, more kinds of issuers and rights, and files known by their
     * contents.
     */
    public static final int TEAMS = 15;

    /** The first level with the journal, resting instances as rows, and dormant partitions. */
    public static final int JOURNAL = 16;

    /** The first level with dense offsets, the broker's timestamps, links from Kafka, and SCRAM. */
    public static final int FROM_KAFKA = 17;

    /** The first level with tiered storage. */
    public static final int TIERING = 18;

    /** The first level with sealed journals, an owner of the tier, and accepted losses of packs. */
    public static final int EVIDENCE = 19;

    /**
     * The first level with postponed work, parked results, and groups that take only some records.
     */
    public static final int HANDLERS = 19;

    /** The first level at which a Kafka share group reads several topics. */
    public static final int SHARE_TOPICS = 19;

    /** The first level whose nodes all read zstd batches that need a window above 8 MiB. */
    public static final int WIDE_ZSTD = 19;

    /** The first level with the locks of plugins. */
    public static final int LOCKS = 19;

    /**
     * The first level at which the sink {@code kinesis} is ordered by default, and its documents
     * are checked.
     */
    public static final int KINESIS_SINK = 19;

    /** The first level whose defaults neither lose work nor repeat it. */
    public static final int SAFE_DEFAULTS = 20;

    /** For operators, the benefit of each level from the second on: one sentence a level. */
    private static final List<String> BRINGS =
            List.of(
                    "consumer groups count an attempt when the application takes the message, not when"
                            + " it is sent",
                    "a copy that has just become complete still counts when its partition gets another"
                            + " leader at that moment",
                    "clients can use transactions",
                    "OutTable streams, key-ordered groups and delayed events can be used",
                    "pipelines and topics can be used",
                    "in pipelines a delayed event does not hold its key, events that match no trigger are counted, and ended instances beyond 1/8 of the heap are forgotten",
                    "roles, users, tokens, issuers, quotas and the system streams can be used",
                    "workers can run connectors, jobs and plugins",
                    "streams can be compacted by key, and Kafka clients can connect",
                    "streams can mirror another cluster, and a running cluster can be backed up",
                    "pipelines can branch, wait, fan out and compensate, and schedules can be used",
                    "tasks outlive their leader, a cancel waits for unknown outcomes, events count once and find their instance in any partition, pipelines take large events, and schedules can be paused",
                    "idempotency keys never repeat, backups and links carry open instances, and the cluster can heal itself",
                    "namespaces can have disk quotas, issuers and roles have more settings, and sources know files by their contents",
                    "writes go through one journal, waiting instances rest on disk, and idle partitions do not slow a restart",
                    "new topics have offsets from 0 without gaps, links can copy from Kafka, and Kafka clients can sign in with SCRAM",
                    "streams can move their old records to S3 or a shared directory",
                    "a damaged last write is told from a crash, a copy of the cluster cannot harm its tier, handlers can postpone work, share groups can read several topics, groups can choose types, and client certificates can name callers",
                    "the defaults are safe: unknown outcomes are parked, repeated triggers are dropped, rejected and unfinished messages are kept, and sinks keep the order of keys");

    private FeatureLevel() {}

    /**
     * Returns the benefits of the levels above {@code from}, up to and including {@code to}: one
     * sentence a level.
     */
    public static List<String> brings(int from, int to) {
        return BRINGS.subList(from - FIRST, to - FIRST);
    }
}
