package io.hadron.harness.workload;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Everything that clients saw of a pipeline. Times are of {@link System#nanoTime}. Thread-safe. */
final class FlowHistory {
    /**
     * A record of the input stream.
     *
     * @param flow the revision that the record must run; null = its type matches no trigger
     */
    record Root(String instance, String key, String value, @Nullable Flow flow) {}

    /**
     * One call of a handler.
     *
     * @param id unique; the call's outputs and its notice carry it
     * @param root the value of the event that the handler got
     * @param inputs the id of the call behind each input
     * @param outputs the outputs that the task asked for
     */
    record Call(
            String id,
            String instance,
            String stage,
            String root,
            Map<String, String> inputs,
            List<String> outputs,
            long began,
            long ended) {}

    /** A record of an output stream. Its instance is the one in the broker's header. */
    record Written(String instance, String stage, String output, String call, long offset) {}

    /** In the order of each partition. */
    final Queue<Root> roots = new ConcurrentLinkedQueue<>();

    final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    final Queue<Written> written = new ConcurrentLinkedQueue<>();

    /** The calls whose results must be refused. */
    final Set<String> refused = ConcurrentHashMap.newKeySet();

    /** The time at which each instance was known to be cancelled, or deleted with its pipeline. */
    final Map<String, Long> cancelled = new ConcurrentHashMap<>();

    /** The state of each instance that is open at the end. */
    final Map<String, String> open = new ConcurrentHashMap<>();

    /** The call or transaction of each notice that arrived. */
    final Queue<String> notices = new ConcurrentLinkedQueue<>();

    final Set<String> committedTransactions = ConcurrentHashMap.newKeySet();

    /** The broker's count of started instances, over all lives of the pipeline. */
    final AtomicLong started = new AtomicLong();
}
