package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.rows.RowKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one pipeline on one partition, by their state. It decides which of them may run.
 */
public final class InstanceTable {
    /** The resting instances on disk. The collections and sums here do not include them. */
    public final InstanceRows rows;

    final KeyOrderQueues keyQueues;

    final TenantTurns turns = new TenantTurns(this);

    /** The resident instances that a call has started, by the id of the call. */
    private final TreeSet<RowKey> children = new TreeSet<>();

    /** The open and ended instances in the heap. */
    final TreeMap<Long, PipelineInstance> resident = new TreeMap<>();

    /** Instances with a parked stage. */
    final TreeSet<PipelineInstance> parked = new TreeSet<>(PipelineInstance.BY_OFFSET);

    /** The queued instances without a tenant. */
    private final TreeSet<PipelineInstance> queued = new TreeSet<>(PipelineInstance.BY_OFFSET);

    private final TreeSet<PipelineInstance> delayed =
            new TreeSet<>(
                    Comparator.<PipelineInstance>comparingLong(instance -> instance.timeMs)
                            .thenComparing(PipelineInstance.BY_OFFSET));

    /** Ended instances, in the order of their ends. */
    final SequencedSet<PipelineInstance> history = new LinkedHashSet<>();

    /** The dead-lettered instances of the history, by key. A redrive opens them again. */
    private final TreeSet<PipelineInstance> letters =
            new TreeSet<>(
                    Comparator.<PipelineInstance>comparingLong(instance -> instance.keyHash)
                            .thenComparing(PipelineInstance.BY_OFFSET));

    /** One for each export. They hear of every change of an instance. */
    final List<UnsentInstances> watchers = new ArrayList<>(0);

    int running;
    int waiting;
    long historyBytes;

    /** The full size of the history's payloads. */
    private long historyPayloadBytes;

    /** Estimates of the heap for all instances, and for the ended ones. */
    long heapBytes;

    long historyHeapBytes;

    private final InstanceSpiller spiller;
    private int behindKey;

    /** The number of dead-lettered instances in the history. A redrive needs them. */
    private int unfinished;

    private @Nullable EventIdentity lastOrigin;

    InstanceTable(InstanceRows rows, InstanceSpiller spiller) {
        this.rows = rows;
        this.spiller = spiller;
        this.keyQueues = new KeyOrderQueues(rows);
    }

    public NavigableMap<Long, PipelineInstance> resident() {
        return Collections.unmodifiableNavigableMap(resident);
    }

    public NavigableSet<PipelineInstance> parked() {
        return Collections.unmodifiableNavigableSet(parked);
    }

    public Set<PipelineInstance> history() {
        return Collections.unmodifiableSet(history);
    }

    /** Returns the instances of the history whose work is over. */
    public Stream<PipelineInstance> finished() {
        return history.stream().filter(ended -> ended.phase != InstancePhase.DEAD_LETTERED);
    }

    /** Returns the finished instances that ended by a time, and that no operator needs. */
    public Stream<PipelineInstance> expiredBy(long endedByMs) {
        return finished().filter(old -> old.timeMs <= endedByMs && !EndReporter.leavesDoubt(old));
    }

    public boolean hasFinished() {
        return history.size() > unfinished;
    }

    public int running() {
        return running;
    }

    public int waiting() {
        return waiting;
    }

    public long historyHeapBytes() {
        return historyHeapBytes;
    }

    int size() {
        return resident.size() + rows.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    public int open() {
        return size() - history.size();
    }

    int residentOpen() {
        return resident.size() - history.size();
    }

    public int queued() {
        return queued.size() + turns.queued() + (int) rows.queued.count();
    }

    public int parkedCount() {
        return parked.size() + (int) rows.parked.count();
    }

    /** Counts the instances that run, or wait only for other instances. */
    int inLine() {
        return running + queued() + behindKey + rows.counts.in(InstancePhase.BEHIND_KEY);
    }

    /** Returns an instance for reading, or null. That of a row does not follow later entries. */
    public @Nullable PipelineInstance get(long offset) {
        PipelineInstance instance = resident.get(offset);
        return instance != null ? instance : rows.get(offset);
    }

    /** As {@link #get}, for an instance that an index names. */
    public PipelineInstance require(long offset) {
        PipelineInstance instance = resident.get(offset);
        return instance != null ? instance : rows.require(offset);
    }

    /** As {@link #require}, and makes the instance resident. */
    PipelineInstance fetch(long offset) {
        PipelineInstance instance = resident.get(offset);
        return instance != null ? instance : spiller.fetch(offset);
    }

    public boolean has(long offset) {
        return get(offset) != null;
    }

    /** Returns the lowest offset of an instance from this one on, or -1. */
    public long ceiling(long offset) {
        return new InstanceOffsets(this, false).ceiling(offset, Long.MAX_VALUE);
    }

    /** Returns an offset above all instances. */
    long end() {
        return Math.max(resident.isEmpty() ? 0 : resident.lastKey() + 1, rows.all.end().offset());
    }

    /** Returns the offset of the instance that a call has started, or -1. */
    public long childOf(long callId) {
        RowKey from = new RowKey(callId, 0, 0);
        RowKey found = children.ceiling(from);
        if (found == null || found.first() != callId) {
            found = rows.children.ceiling(from, new RowKey(callId, 1, 0));
        }
        return found == null ? -1 : found.offset();
    }

    /** Tells whether a call has started one of the instances. */
    public boolean hasChildren() {
        return !children.isEmpty() || !rows.children.isEmpty();
    }

    long firstQueuedWithoutTenant() {
        return queued.isEmpty() ? -1 : queued.first().offset;
    }

    /** Only for a pipeline that has never had tenants. */
    PipelineInstance fetchQueued() {
        return rows.queued.isEmpty()
                        || (!queued.isEmpty()
                                && queued.first().offset < rows.queued.first().offset())
                ? queued.first()
                : fetch(rows.queued.first().offset());
    }

    PipelineInstance fetchDelayed() {
        return rows.delayed.isEmpty()
                        || (!delayed.isEmpty()
                                && new RowKey(delayed.first().timeMs, 0, delayed.first().offset)
                                        .isBelow(rows.delayed.first()))
                ? delayed.first()
                : fetch(rows.delayed.first().offset());
    }

    /** Returns the wall time at which the next delay ends, or {@link Long#MAX_VALUE}. */
    public long nextWakeMs() {
        return Math.min(
                delayed.isEmpty() ? Long.MAX_VALUE : delayed.first().timeMs,
                rows.delayed.isEmpty() ? Long.MAX_VALUE : rows.delayed.first().first());
    }

    /** Returns the dead-lettered instances of a workflow that have a key. */
    public List<PipelineInstance> letters(long keyHash, long keyCheck) {
        if (letters.isEmpty() || keyHash == InputEvent.NO_KEY) {
            return List.of();
        }
        PipelineInstance any = letters.first();
        return letters
                .subSet(
                        new PipelineInstance(-1, any.graph, keyHash, any.root),
                        new PipelineInstance(Long.MAX_VALUE, any.graph, keyHash, any.root))
                .stream()
                .filter(letter ->
                        letter.requireFlow().keyCheck == keyCheck
                                || letter.requireFlow().keyCheck == 0)
                .toList();
    }

    void changed(PipelineInstance instance) {
        tell(instance, true);
    }

    private void tell(PipelineInstance instance, boolean existed) {
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).changed(instance.offset, existed);
        }
    }

    /** The events of a term need only one identity on the heap. */
    private void shareOrigin(PipelineInstance instance) {
        EventIdentity own = instance.identity;
        if (own != null && own.work() == null) {
            lastOrigin = own.equals(lastOrigin) ? lastOrigin : own;
            instance.identity = lastOrigin;
        }
    }

    void add(PipelineInstance instance) {
        tell(instance, false);
        shareOrigin(instance);
        Invariant.check(
                resident.put(instance.offset, instance) == null,
                "two instances of offset %d",
                instance.offset);
        heapBytes += instance.heapBytes();
        addChild(instance);
    }

    private void addChild(PipelineInstance instance) {
        if (instance.caller() != null) {
            children.add(instance.childKey());
        }
    }

    /** Adds a line to the timeline of an open instance. */
    void note(PipelineInstance instance, TimelineNote note) {
        heapBytes -= instance.heapBytes();
        instance.note(note);
        heapBytes += instance.heapBytes();
    }

    /** Puts the instance behind the open instances of its key, if its revision asks for order. */
    void joinKeyQueue(PipelineInstance instance) {
        if (instance.graph.spec().ordering() == Ordering.KEY
                && instance.keyHash != InputEvent.NO_KEY) {
            instance.inKeyQueue = true;
            instance.before = keyQueues.last(instance.keyHash);
            keyQueues.add(instance);
        }
    }

    /** Takes the instance out of its key's list. The next instance may then run. */
    void leaveKeyQueue(PipelineInstance instance) {
        if (!instance.inKeyQueue) {
            return;
        }
        long before = instance.before;
        long next = keyQueues.behind(instance);
        keyQueues.remove(instance);
        instance.inKeyQueue = false;
        instance.before = -1;
        if (next >= 0) {
            PipelineInstance behind = fetch(next);
            keyQueues.remove(behind);
            behind.before = before;
            keyQueues.add(behind);
            changed(behind);
            if (behind.phase == InstancePhase.BEHIND_KEY) {
                admit(behind);
            }
        }
    }

    /** Ends the delay of an instance. It joins the line of its key, unless it has a place there. */
    void wake(PipelineInstance instance) {
        move(instance, InstancePhase.PARKED); // the time orders the delayed instances
        instance.timeMs = 0;
        if (!instance.inKeyQueue) {
            joinKeyQueue(instance);
        }
        admit(instance);
    }

    /** Takes the instances whose delay ends after this time out of the lines of their keys. */
    void freeKeys(long dueMs) {
        for (PipelineInstance instance : resident.values()) {
            if (instance.inKeyQueue && instance.timeMs > dueMs) {
                leaveKeyQueue(instance);
                if (instance.phase == InstancePhase.BEHIND_KEY) {
                    admit(instance);
                }
            }
        }
    }

    /** Lets an instance wait for its key, its time or a free place. */
    void admit(PipelineInstance instance) {
        move(
                instance,
                instance.before >= 0
                        ? InstancePhase.BEHIND_KEY
                        : instance.timeMs > 0 ? InstancePhase.DELAYED : InstancePhase.QUEUED);
    }

    void move(PipelineInstance instance, InstancePhase to) {
        changed(instance);
        leave(instance);
        instance.phase = to;
        enter(instance);
    }

    private void leave(PipelineInstance instance) {
        switch (instance.phase) {
            case DELAYED -> delayed.remove(instance);
            case QUEUED -> {
                if (!queued.remove(instance)) {
                    turns.dequeue(instance);
                }
            }
            case RUNNING -> {
                running--;
                turns.count(instance.tenant(), -1);
            }
            case WAITING -> waiting--;
            case DONE, COMPENSATED, CANCELLED, DEAD_LETTERED -> {
                history.remove(instance);
                unfinished -= instance.phase == InstancePhase.DEAD_LETTERED ? 1 : 0;
                letters.remove(instance);
                instance.blobs().forEach(blob -> countHistory(blob, -1));
                historyHeapBytes -= instance.heapBytes();
            }
            case BEHIND_KEY -> behindKey--;
            case PARKED -> {}
        }
    }

    private void enter(PipelineInstance instance) {
        switch (instance.phase) {
            case DELAYED -> delayed.add(instance);
            case QUEUED -> {
                if (instance.tenant() == 0) {
                    queued.add(instance);
                }
                turns.enqueue(instance);
            }
            case RUNNING -> {
                running++;
                turns.count(instance.tenant(), 1);
            }
            case WAITING -> waiting++;
            case DONE, COMPENSATED, CANCELLED, DEAD_LETTERED -> {
                history.add(instance);
                unfinished += instance.phase == InstancePhase.DEAD_LETTERED ? 1 : 0;
                if (instance.phase == InstancePhase.DEAD_LETTERED && instance.flow != null) {
                    letters.add(instance);
                }
                instance.blobs().forEach(blob -> countHistory(blob, 1));
                historyHeapBytes += instance.heapBytes();
            }
            case BEHIND_KEY -> behindKey++;
            case PARKED -> {}
        }
    }

    public long historyPayloadBytes() {
        return historyPayloadBytes;
    }

    void countHistory(PayloadRef blob, int sign) {
        historyBytes += sign * blob.historyBytes();
        historyPayloadBytes += (long) sign * blob.size();
    }

    /** Adds an instance of a snapshot. */
    void restore(PipelineInstance instance) {
        tell(instance, false);
        attach(instance);
    }

    /** Makes an instance resident. */
    void attach(PipelineInstance instance) {
        keyQueues.add(instance);
        shareOrigin(instance);
        resident.put(instance.offset, instance);
        heapBytes += instance.heapBytes();
        enter(instance);
        addChild(instance);
        if (instance.isParked(OptionalInt.empty())) {
            parked.add(instance);
        }
    }

    /**
     * Removes and returns the oldest ended instance if the history is too large; otherwise null.
     */
    @Nullable PipelineInstance expire(int most) {
        if (history.size() <= most && historyBytes <= PipelineLimits.HISTORY_BYTES) {
            return null;
        }
        PipelineInstance oldest = history.getFirst();
        remove(oldest);
        return oldest;
    }

    /** Undoes {@link #attach}. */
    void detach(PipelineInstance instance) {
        leave(instance);
        keyQueues.remove(instance);
        parked.remove(instance);
        heapBytes -= instance.heapBytes();
        resident.remove(instance.offset);
        if (instance.caller() != null) {
            children.remove(instance.childKey());
        }
    }

    /** Removes a resident instance, without closing the gap in the line of its key. */
    void remove(PipelineInstance instance) {
        detach(instance);
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).removed(instance.offset);
        }
    }

    /** Sorts a history that was copied by offset. */
    void orderCopies() {
        history.stream().sorted(delayed.comparator()).toList().forEach(history::addLast);
    }

    /** Returns the runs whose attempts have begun. */
    public List<StageRun> takenRuns() {
        List<StageRun> taken = new ArrayList<>();
        for (PipelineInstance instance : resident.values()) {
            for (StageRun run : instance.runs) {
                if (run != null && run.state == StageRun.State.TAKEN) {
                    run.tasks().stream()
                            .filter(task -> task.state == StageRun.State.TAKEN)
                            .forEach(taken::add);
                }
            }
        }
        return taken;
    }
}
