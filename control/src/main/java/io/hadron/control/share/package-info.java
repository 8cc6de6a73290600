/**
 * The teams of callers, and the rule that divides a limit among them.
 *
 * <p>This list has every shared limit, how it is divided, and the effect beyond a share. A limit
 * applies to one node, unless its entry says otherwise. {@code ShareListTest} demands a test for
 * each entry. Caches need no shares, because they refuse nobody. Neither do objects that only
 * administrators create, or the limits of a single object.
 *
 * <ul>
 *   <li><b>connections</b>: {@code limits.maxConnections}, with Kafka's. By team; {@code
 *       OVERLOADED}.
 *   <li><b>memory of requests</b>: {@code limits.inbound}, with Kafka's. By team; its connections
 *       are read later.
 *   <li><b>unread answers</b>: 1/4 of {@code limits.directMemory}, once 7/8 of it is in use. The
 *       fullest team loses its fullest connections.
 *   <li><b>open requests and channels</b>: one for each 2 KiB of heap, beyond eight of a
 *       connection. By team; {@code OVERLOADED}.
 *   <li><b>requests about objects and status</b>: 256 at a time. By team; {@code OVERLOADED}.
 *   <li><b>heap for changes and lists of objects</b>: 1/3 of the heap, and 1/4 for one request. By
 *       team; a request waits for ten seconds, and then gets {@code OVERLOADED}.
 *   <li><b>turns</b>: one change of the schema; over HTTP 4 large listings, 32 small ones, and
 *       reads of 10,000 partitions. Waiting teams alternate.
 *   <li><b>open transactions</b>: 100,000 for each controller. By team, with 256 even in a full
 *       heap; {@code TOO_MANY_TRANSACTIONS}.
 *   <li><b>topic subscriptions</b>: 100,000. By team; {@code LIMIT_EXCEEDED}.
 *   <li><b>unanswered topic requests</b>: 100,000. By team; {@code OVERLOADED}.
 *   <li><b>topic messages between nodes</b>: 32 MiB to each node. By team; dropped and counted.
 *   <li><b>topic messages that wait for a quota</b>: 1/8 of the heap. By team; dropped and counted.
 *   <li><b>backlogs in the heap</b>: 7/16 of the heap, for running instances and for waiting or
 *       delayed messages. A namespace leaves 1/16; its pipelines and groups read no further.
 *   <li><b>producers, ids and open batches</b>: the free heap. Beside a full namespace, others get
 *       1/256 of the heap each, 1/64 together; {@code BACKPRESSURE}.
 *   <li><b>sessions that copy a pipeline</b>: eight for each pipeline and partition. The team with
 *       the most loses its idlest one.
 *   <li><b>heap for copies of pipelines</b>: 1/8 of the heap. By team; {@code OVERLOADED}.
 *   <li><b>large payloads of pipelines</b>: 32 MiB each to logs, workers and streams. Waiting
 *       namespaces alternate; a worker that does not read yields after five seconds.
 *   <li><b>password checks</b>: 34. By address, or by team for a new password; {@code OVERLOADED}.
 *   <li><b>token checks</b>: 1,024 that wait. By address; {@code OVERLOADED}.
 *   <li><b>large HTTP heads</b>: 4 MiB, beyond 4 KiB of a connection. By address; the connection is
 *       closed.
 *   <li><b>requests for metrics</b>: 32 at a time. By address; status 429.
 *   <li><b>HTTP logins</b>: 64. 32 for an address; {@code OVERLOADED}.
 *   <li><b>HTTP requests in progress</b>: 9/10 of {@code admin.maxConnections}. By team; {@code
 *       OVERLOADED}.
 *   <li><b>memory of HTTP requests</b>: 32 MiB. By team; only half, or one large request, if
 *       another team came within ten minutes; {@code OVERLOADED}.
 *   <li><b>credentials in use over HTTP</b>: 256. By team; {@code OVERLOADED}.
 *   <li><b>followers over HTTP</b>: 12 MiB: 8 KiB each, and 1 KiB a partition. By team; {@code
 *       OVERLOADED}.
 *   <li><b>tickets</b>: 10,000. By team; {@code OVERLOADED}.
 *   <li><b>paused redrives</b>: eight searches. The team with the most repeats its oldest search.
 *   <li><b>schedules</b>: 2,000 in the cluster. By namespace, with a reserve; {@code
 *       LIMIT_EXCEEDED}.
 *   <li><b>partitions</b>: 100,000 in the cluster, which also bounds streams. By namespace, with a
 *       reserve; {@code LIMIT_EXCEEDED}.
 *   <li><b>documents of workers</b>: 1/8 of the smallest heap, at most 24 MiB. By namespace, with a
 *       reserve; {@code LIMIT_EXCEEDED}.
 *   <li><b>configs of Kafka's groups</b>: 10,000 groups. By namespace, with a reserve; {@code
 *       POLICY_VIOLATION}.
 *   <li><b>heap for partitions and groups</b>: the heap of each node. With several namespaces, the
 *       last eighth is the reserve; {@code LIMIT_EXCEEDED}.
 *   <li><b>stages, types and labels</b>: 1/16 of the smallest heap. With several namespaces, the
 *       last eighth is the reserve; {@code LIMIT_EXCEEDED}.
 *   <li><b>names of branches</b>: 1/32 of the smallest heap. By the namespace of a branch's first
 *       object, with a reserve; {@code LIMIT_EXCEEDED}.
 *   <li><b>room for sessions</b>: 100,000 tokens and sessions in the cluster, in 1/4 of the
 *       smallest heap, at most 72 MiB. By issuer, user or token; the last eighth is the reserve;
 *       {@code LIMIT_EXCEEDED}.
 *   <li><b>Kafka's groups, members and offsets</b>: one for each 4 KiB of heap. By namespace and
 *       team, with a reserve; {@code POLICY_VIOLATION} for new ones.
 *   <li><b>Kafka's transactional ids</b>: 100,000 for each controller, or its heap. By namespace,
 *       with a reserve; a new id replaces one that was idle for an hour, or its client retries.
 *   <li><b>Kafka's joining members</b>: 1/16 of the heap. By team; the client retries.
 *   <li><b>Kafka's failed first batches</b>: 10,000 are remembered. The team with the most loses
 *       its oldest.
 *   <li><b>Kafka's parsed requests</b>: 1/4 of the heap. By team; a request above 8 KiB closes its
 *       connection.
 * </ul>
 */
@NullMarked
package io.hadron.control.share;

import org.jspecify.annotations.NullMarked;
