package io.hadron.core.pipeline;

import io.hadron.core.pipeline.StageRun.State;
import java.util.Comparator;
import java.util.TreeSet;

/**
 * Unpacks the instances of workflows for a change. Afterwards it derives their timers and sizes,
 * and packs those that do not run.
 */
final class Resting {
    /** The instance, its event, and its entries by offset, key and time. */
    private static final int INSTANCE_BYTES = 256;

    private static final int RUN_BYTES = 68;
    private static final int RECORD_BYTES = 64;
    private static final int ITEM_BYTES = 100;
    private static final int MAIL_BYTES = 120;

    final TreeSet<Instance> timers =
            new TreeSet<>(
                    Comparator.<Instance>comparingLong(instance -> instance.flow().wakeMs)
                            .thenComparing(Instance.BY_OFFSET));

    private final InstanceTable instances;
    private final KeyIndex keys;
    private final TreeSet<Instance> opened = new TreeSet<>(Instance.BY_OFFSET);

    Resting(InstanceTable instances, KeyIndex keys) {
        this.keys = keys;
        this.instances = instances;
    }

    void open(Instance instance) {
        if (instance.flow != null && opened.add(instance)) {
            PackedInstance.unpack(instance);
        }
    }

    void close() {
        while (!opened.isEmpty()) {
            derive(opened.removeFirst());
        }
    }

    void close(Instance instance) {
        if (instance.flow != null && opened.remove(instance)) {
            derive(instance);
        }
    }

    private void derive(Instance instance) {
        Flow flow = instance.flow();
        for (StageRun run : instance.runs) {
            if (run instanceof EachRun each && each.state != State.DONE) {
                each.sum();
            }
        }
        long wakeMs = wakeMs(instance);
        if (wakeMs != flow.wakeMs) {
            timers.remove(instance);
            flow.wakeMs = wakeMs;
            if (wakeMs != Flow.NEVER) {
                timers.add(instance);
            }
        }
        boolean ended = instance.phase.isEnded();
        keys.want(instance, (char) (ended ? 0 : wants(instance)));
        int bytes =
                INSTANCE_BYTES
                        + MAIL_BYTES * flow.mail().size()
                        + listBytes(instance.graph, listRecords(instance));
        bytes +=
                ended || instance.phase == Phase.RUNNING
                        ? unpackedBytes(instance)
                        : PackedInstance.pack(instance);
        instances.heapBytes += bytes - flow.heapBytes;
        instances.historyHeapBytes += ended ? bytes - flow.heapBytes : 0;
        flow.heapBytes = bytes;
    }

    private static long wakeMs(Instance instance) {
        long next = Flow.NEVER;
        for (StageRun run : instance.runs) {
            if (run != null && run.state == State.WAITING) {
                next = run.dueMs == 0 ? next : Math.min(next, run.dueMs);
                for (Mailbox.Mail mail : instance.flow().mail()) {
                    if (mail.isFreeFor(instance.graph.flow.bit(run.stage))) {
                        next = Math.min(next, mail.dueMs);
                    }
                }
            }
        }
        return next;
    }

    private static int wants(Instance instance) {
        FlowGraph graph = instance.graph.flow;
        if (graph.waits.isEmpty()) {
            return 0;
        }
        Outlook outlook = new Outlook(instance);
        int open = 0;
        for (int stage : graph.waits) {
            // A failure may still be parked and retried.
            open |=
                    outlook.of(stage) == State.DONE || outlook.of(stage) == State.SKIPPED
                            ? 0
                            : graph.bit(stage);
        }
        Mailbox mailbox = instance.flow().mailbox;
        int wants = open;
        for (int stage : graph.waits) {
            if (mailbox != null && mailbox.covers(graph.bit(stage), open)) {
                wants &= ~graph.bit(stage);
            }
        }
        return wants;
    }

    /** Returns the number of records from the stages that make lists. */
    static int listRecords(Instance instance) {
        int records = 0;
        for (StageRun run : instance.runs) {
            if (run != null && instance.graph.flow.node(run.stage).makesList()) {
                for (StageRun task : run.tasks()) {
                    records += task.results().length;
                }
            }
        }
        return records;
    }

    /**
     * Estimates the heap for records of lists, with the items and results that may follow from
     * them.
     */
    static int listBytes(Graph graph, int records) {
        long each =
                RECORD_BYTES
                        + (long) ITEM_BYTES * graph.flow.eachStages
                        + (long) RECORD_BYTES * graph.flow.eachOutputs;
        return (int) Math.min(Integer.MAX_VALUE / 2, records * each);
    }

    private static int unpackedBytes(Instance instance) {
        int bytes = 0;
        for (int stage = 0; stage < instance.runs.length; stage++) {
            bytes += RUN_BYTES + RECORD_BYTES * instance.graph.stage(stage).outputs().size();
        }
        for (Note note : instance.notes) {
            bytes += note.heapBytes();
        }
        return bytes;
    }
}
