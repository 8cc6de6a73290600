package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.Note;
import io.hadron.core.pipeline.model.Phase;
import io.hadron.core.pipeline.model.PipelineLimits;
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
import org.jspecify.annotations.Nullable;

/**
 * The instances of one pipeline on one partition, by their state. It decides which of them may run.
 */
public final class InstanceTable {
    /** The resting instances on disk. The collections and sums here do not include them. */
    public final InstanceRows rows;

    final KeyLanes lanes;

    /** The open and ended instances in the heap. */
    final TreeMap<Long, Instance> resident = new TreeMap<>();

    /** Instances with a parked stage. */
    final TreeSet<Instance> parked = new TreeSet<>(Instance.BY_OFFSET);

    private final TreeSet<Instance> queued = new TreeSet<>(Instance.BY_OFFSET);
    private final TreeSet<Instance> delayed =
            new TreeSet<>(
                    Comparator.<Instance>comparingLong(instance -> instance.timeMs)
                            .thenComparing(Instance.BY_OFFSET));

    /** Ended instances, in the order of their ends. */
    final SequencedSet<Instance> history = new LinkedHashSet<>();

    /** The dead-lettered instances of the history, by key. A redrive opens them again. */
    private final TreeSet<Instance> letters =
            new TreeSet<>(
                    Comparator.<Instance>comparingLong(instance -> instance.keyHash)
                            .thenComparing(Instance.BY_OFFSET));

    /** One for each export. They hear of every change of an instance. */
    final List<UnsentInstances> watchers = new ArrayList<>(0);

    int running;
    int waiting;
    long historyBytes;

    /** Estimates of the heap for all instances, and for the ended ones. */
    long heapBytes;

    long historyHeapBytes;

    private final Shelf shelf;
    private int behindKey;
    private @Nullable EventIdentity lastOrigin;

    InstanceTable(InstanceRows rows, Shelf shelf) {
        this.rows = rows;
        this.shelf = shelf;
        this.lanes = new KeyLanes(rows);
    }

    public NavigableMap<Long, Instance> resident() {
        return Collections.unmodifiableNavigableMap(resident);
    }

    public NavigableSet<Instance> parked() {
        return Collections.unmodifiableNavigableSet(parked);
    }

    public Set<Instance> history() {
        return Collections.unmodifiableSet(history);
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

    int queued() {
        return queued.size() + (int) rows.queued.count();
    }

    public int parkedCount() {
        return parked.size() + (int) rows.parked.count();
    }

    /** Counts the instances that run, or wait only for other instances. */
    int inLine() {
        return running + queued() + behindKey + rows.counts.in(Phase.BEHIND_KEY);
    }

    /** Returns an instance for reading, or null. That of a row does not follow later entries. */
    public @Nullable Instance get(long offset) {
        Instance instance = resident.get(offset);
        return instance != null ? instance : rows.get(offset);
    }

    /** As {@link #get}, for an instance that an index names. */
    public Instance require(long offset) {
        Instance instance = resident.get(offset);
        return instance != null ? instance : rows.require(offset);
    }

    /** As {@link #require}, and makes the instance resident. */
    Instance fetch(long offset) {
        Instance instance = resident.get(offset);
        return instance != null ? instance : shelf.fetch(offset);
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

    Instance fetchQueued() {
        return rows.queued.isEmpty()
                        || (!queued.isEmpty()
                                && queued.first().offset < rows.queued.first().offset())
                ? queued.first()
                : fetch(rows.queued.first().offset());
    }

    Instance fetchDelayed() {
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
    public List<Instance> letters(long keyHash, long keyCheck) {
        if (letters.isEmpty() || keyHash == InputEvent.NO_KEY) {
            return List.of();
        }
        Instance any = letters.first();
        return letters
                .subSet(
                        new Instance(-1, any.graph, keyHash, any.root),
                        new Instance(Long.MAX_VALUE, any.graph, keyHash, any.root))
                .stream()
                .filter(letter ->
                        letter.requireFlow().keyCheck == keyCheck
                                || letter.requireFlow().keyCheck == 0)
                .toList();
    }

    void changed(Instance instance) {
        tell(instance, true);
    }

    private void tell(Instance instance, boolean existed) {
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).changed(instance.offset, existed);
        }
    }

    /** The events of a term need only one identity on the heap. */
    private void shareOrigin(Instance instance) {
        EventIdentity own = instance.identity;
        if (own != null && own.work() == null) {
            lastOrigin = own.equals(lastOrigin) ? lastOrigin : own;
            instance.identity = lastOrigin;
        }
    }

    void add(Instance instance) {
        tell(instance, false);
        shareOrigin(instance);
        Invariant.check(
                resident.put(instance.offset, instance) == null,
                "two instances of offset %d",
                instance.offset);
        heapBytes += instance.heapBytes();
    }

    /** Adds a line to the timeline of an open instance. */
    void note(Instance instance, Note note) {
        heapBytes -= instance.heapBytes();
        instance.note(note);
        heapBytes += instance.heapBytes();
    }

    /** Puts the instance behind the open instances of its key, if its revision asks for order. */
    void joinLane(Instance instance) {
        if (instance.graph.spec().ordering() == Ordering.KEY
                && instance.keyHash != InputEvent.NO_KEY) {
            instance.inLane = true;
            instance.before = lanes.last(instance.keyHash);
            lanes.add(instance);
        }
    }

    /** Takes the instance out of its key's list. The next instance may then run. */
    void leaveLane(Instance instance) {
        if (!instance.inLane) {
            return;
        }
        long before = instance.before;
        long next = lanes.behind(instance);
        lanes.remove(instance);
        instance.inLane = false;
        instance.before = -1;
        if (next >= 0) {
            Instance behind = fetch(next);
            lanes.remove(behind);
            behind.before = before;
            lanes.add(behind);
            changed(behind);
            if (behind.phase == Phase.BEHIND_KEY) {
                admit(behind);
            }
        }
    }

    /** Ends the delay of an instance. It joins the line of its key, unless it has a place there. */
    void wake(Instance instance) {
        move(instance, Phase.PARKED); // the time orders the delayed instances
        instance.timeMs = 0;
        if (!instance.inLane) {
            joinLane(instance);
        }
        admit(instance);
    }

    /** Takes the instances whose delay ends after this time out of the lines of their keys. */
    void freeKeys(long dueMs) {
        for (Instance instance : resident.values()) {
            if (instance.inLane && instance.timeMs > dueMs) {
                leaveLane(instance);
                if (instance.phase == Phase.BEHIND_KEY) {
                    admit(instance);
                }
            }
        }
    }

    /** Lets an instance wait for its key, its time or a free place. */
    void admit(Instance instance) {
        move(
                instance,
                instance.before >= 0
                        ? Phase.BEHIND_KEY
                        : instance.timeMs > 0 ? Phase.DELAYED : Phase.QUEUED);
    }

    void move(Instance instance, Phase to) {
        changed(instance);
        leave(instance);
        instance.phase = to;
        enter(instance);
    }

    private void leave(Instance instance) {
        switch (instance.phase) {
            case DELAYED -> delayed.remove(instance);
            case QUEUED -> queued.remove(instance);
            case RUNNING -> running--;
            case WAITING -> waiting--;
            case DONE, COMPENSATED, CANCELLED, DEAD_LETTERED -> {
                history.remove(instance);
                letters.remove(instance);
                historyBytes -= instance.storedBytes();
                historyHeapBytes -= instance.heapBytes();
            }
            case BEHIND_KEY -> behindKey--;
            case PARKED -> {}
        }
    }

    private void enter(Instance instance) {
        switch (instance.phase) {
            case DELAYED -> delayed.add(instance);
            case QUEUED -> queued.add(instance);
            case RUNNING -> running++;
            case WAITING -> waiting++;
            case DONE, COMPENSATED, CANCELLED, DEAD_LETTERED -> {
                history.add(instance);
                if (instance.phase == Phase.DEAD_LETTERED && instance.flow != null) {
                    letters.add(instance);
                }
                historyBytes += instance.storedBytes();
                historyHeapBytes += instance.heapBytes();
            }
            case BEHIND_KEY -> behindKey++;
            case PARKED -> {}
        }
    }

    /** Adds an instance of a snapshot. */
    void restore(Instance instance) {
        tell(instance, false);
        attach(instance);
    }

    /** Makes an instance resident. */
    void attach(Instance instance) {
        lanes.add(instance);
        shareOrigin(instance);
        resident.put(instance.offset, instance);
        heapBytes += instance.heapBytes();
        enter(instance);
        if (instance.isParked(OptionalInt.empty())) {
            parked.add(instance);
        }
    }

    /**
     * Removes and returns the oldest ended instance if the history is too large; otherwise null.
     */
    @Nullable Instance expire(int most) {
        if (history.size() <= most && historyBytes <= PipelineLimits.HISTORY_BYTES) {
            return null;
        }
        Instance oldest = history.getFirst();
        remove(oldest);
        return oldest;
    }

    /** Undoes {@link #attach}. */
    void detach(Instance instance) {
        leave(instance);
        lanes.remove(instance);
        parked.remove(instance);
        heapBytes -= instance.heapBytes();
        resident.remove(instance.offset);
    }

    /** Removes a resident instance, without closing the gap in the line of its key. */
    void remove(Instance instance) {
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
        for (Instance instance : resident.values()) {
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
