package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InstanceHeapSizes;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.StageRun.State;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import java.util.BitSet;
import java.util.Comparator;
import java.util.TreeSet;

/**
 * Unpacks the instances of workflows for a change. Afterwards it derives their timers and sizes,
 * and packs those that do not run.
 */
public final class InstancePacking {
    // Sums over the open instances.
    int openCount;
    long openBytes;
    long listBytes;
    long packedBytes;

    private final TreeSet<PipelineInstance> timers =
            new TreeSet<>(
                    Comparator.<PipelineInstance>comparingLong(
                                    instance -> instance.requireFlow().wakeMs)
                            .thenComparing(PipelineInstance.BY_OFFSET));

    private final InstanceTable instances;
    private final InstanceKeyIndex keys;
    private final TreeSet<PipelineInstance> opened = new TreeSet<>(PipelineInstance.BY_OFFSET);

    InstancePacking(InstanceTable instances, InstanceKeyIndex keys) {
        this.keys = keys;
        this.instances = instances;
    }

    public long listBytes() {
        return listBytes;
    }

    void open(PipelineInstance instance) {
        instances.changed(instance);
        if (instance.flow != null && opened.add(instance)) {
            PackedInstance.unpack(instance);
        }
    }

    /** Opens an instance that comes from its row. */
    void fetched(PipelineInstance instance) {
        if (instance.flow != null && instance.flow.wakeMs != WorkflowState.NEVER) {
            timers.add(instance);
        }
        open(instance);
    }

    /**
     * Returns the time and the offset of the next timer; the time is {@link WorkflowState#NEVER} if
     * there is none.
     */
    public RowKey nextTimer() {
        RowKey own =
                timers.isEmpty()
                        ? new RowKey(WorkflowState.NEVER, 0, Long.MAX_VALUE)
                        : new RowKey(timers.first().requireFlow().wakeMs, 0, timers.first().offset);
        RowTable stored = instances.rows.timers;
        return stored.isEmpty() || own.isBelow(stored.first()) ? own : stored.first();
    }

    void close() {
        while (!opened.isEmpty()) {
            derive(opened.removeFirst());
        }
    }

    void close(PipelineInstance instance) {
        if (instance.flow != null && opened.remove(instance)) {
            derive(instance);
        }
    }

    /** Forgets a closed instance. */
    void remove(PipelineInstance instance) {
        if (instance.flow != null) {
            timers.remove(instance);
            count(instance.flow, -1);
        }
    }

    private void derive(PipelineInstance instance) {
        WorkflowState flow = instance.requireFlow();
        for (StageRun run : instance.runs) {
            if (run instanceof FanOutStageRun each && each.state != State.DONE) {
                each.sum();
            }
        }
        if (flow.mailbox != null
                && instance.phase.isEnded()
                && instance.phase != InstancePhase.DEAD_LETTERED) {
            flow.mailbox.cancelAtMs = WorkflowState.NEVER;
        }
        long wakeMs = wakeMs(instance);
        if (wakeMs != flow.wakeMs) {
            timers.remove(instance);
            flow.wakeMs = wakeMs;
            if (wakeMs != WorkflowState.NEVER) {
                timers.add(instance);
            }
        }
        boolean ended = instance.phase.isEnded();
        keys.want(
                instance,
                (char)
                        (ended && instance.phase != InstancePhase.DEAD_LETTERED
                                ? 0
                                : wants(instance)));
        count(flow, -1);
        flow.listBytes = listBytes(instance);
        int bytes =
                InstanceHeapSizes.INSTANCE
                        + flow.listBytes
                        + (flow.context == null ? 0 : flow.context.heapBytes())
                        + renewalBytes(instance)
                        + EventIdentity.heapBytes(instance.identity);
        bytes +=
                ended || instance.phase == InstancePhase.RUNNING
                        ? unpackedBytes(instance)
                        : PackedInstance.pack(instance);
        instances.heapBytes += bytes - flow.heapBytes;
        instances.historyHeapBytes += ended ? bytes - flow.heapBytes : 0;
        flow.heapBytes = bytes;
        flow.counted = !ended;
        flow.packedCounted = instance.phase.isResting();
        count(flow, 1);
    }

    private void count(WorkflowState flow, int sign) {
        if (flow.counted) {
            openCount += sign;
            packedBytes += flow.packedCounted ? (long) sign * flow.heapBytes : 0;
            openBytes += (long) sign * flow.heapBytes;
            listBytes += (long) sign * flow.listBytes;
        }
    }

    private static long wakeMs(PipelineInstance instance) {
        EventMailbox mailbox = instance.requireFlow().mailbox;
        long next =
                mailbox == null || instance.phase.isEnded()
                        ? WorkflowState.NEVER
                        : mailbox.cancelAtMs;
        next = Math.min(next, instance.deadlineMs());
        for (StageRun run : instance.runs) {
            if (run != null && run.state == State.WAITING) {
                next = run.dueMs == 0 ? next : Math.min(next, run.dueMs);
                for (EventMailbox.Mail mail : instance.requireFlow().mail()) {
                    if (mail.isFreeFor(instance.graph.flow.bit(run.stage))) {
                        next = Math.min(next, mail.dueMs);
                    }
                }
            }
        }
        return next;
    }

    /**
     * The waits of a running loop see all their events, so that one which they refuse cannot return
     * in a later round.
     */
    private static int wants(PipelineInstance instance) {
        WorkflowGraph graph = instance.graph.flow;
        if (graph.waits.isEmpty()) {
            return 0;
        }
        BitSet left = new DerivedStageStates(instance).left();
        return lacking(instance, left) | repeating(graph, left);
    }

    /** Returns the waits whose loops may have further rounds. */
    static int repeating(WorkflowGraph graph, BitSet left) {
        int waits = 0;
        for (int stage : graph.waits) {
            waits |=
                    graph.loopOf(stage) >= 0 && left.get(graph.loopOf(stage))
                            ? graph.bit(stage)
                            : 0;
        }
        return waits;
    }

    /** Returns the waits that may still run, and lack an event. */
    static int lacking(PipelineInstance instance, BitSet left) {
        WorkflowGraph graph = instance.graph.flow;
        int open = 0;
        for (int stage : graph.waits) {
            open |= left.get(stage) ? graph.bit(stage) : 0;
        }
        EventMailbox mailbox = instance.requireFlow().mailbox;
        int wants = open;
        for (int stage : graph.waits) {
            if (mailbox != null && mailbox.covers(graph.bit(stage), open)) {
                wants &= ~graph.bit(stage);
            }
        }
        return wants;
    }

    static int listBytes(PipelineInstance instance) {
        return (int)
                Math.min(
                        Integer.MAX_VALUE / 2,
                        listRecords(instance) * instance.graph.sizes.listRecord());
    }

    static long listRecords(PipelineInstance instance) {
        long records = 0;
        for (StageRun run : instance.runs) {
            if (run != null && instance.graph.flow.node(run.stage).makesList()) {
                for (StageRun task : run.tasks()) {
                    records += task.results().length;
                }
            }
        }
        return records;
    }

    private static int renewalBytes(PipelineInstance instance) {
        return instance.graph.flow.hasCalls
                ? instance.tasks().stream().mapToInt(task -> task.childRenewals().heapBytes()).sum()
                : 0;
    }

    private static int unpackedBytes(PipelineInstance instance) {
        int bytes =
                instance.graph.sizes.running()
                        + InstanceHeapSizes.MAIL * instance.requireFlow().mail().size();
        for (TimelineNote note : instance.notes) {
            bytes += note.heapBytes();
        }
        return bytes;
    }
}
