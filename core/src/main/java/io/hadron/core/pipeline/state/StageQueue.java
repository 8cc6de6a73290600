package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.StageRunFlag;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The unfinished runs of one stage of a pipeline, over all revisions. There is one queue for first
 * attempts and retries, oldest event first.
 *
 * <p>Items, rounds and the tasks of tenants take turns instead. Each gets a turn after the last one
 * of its instance or tenant, and not before the turn that is being served.
 */
public final class StageQueue {
    final TreeSet<StageRun> due = new TreeSet<>(StageQueue::byTurn);
    final TreeSet<StageRun> later =
            new TreeSet<>(
                    Comparator.<StageRun>comparingLong(run -> run.dueMs)
                            .thenComparing(StageQueue::byEvent));

    /** The last turn of each instance or tenant that has one ahead of {@link #serving}. */
    private final Map<Long, Integer> lastTurns = new TreeMap<>();

    private int serving;

    /** The leader has due tasks and free workers, but no permit. Not stored. */
    private boolean heldBack;

    /** Runs that are ready or taken. */
    int active;

    int parked;
    long done;
    long failed;
    int awaiting;
    long skipped;

    /** The attempts that have ended with "later". */
    long postponed;

    int sleeping;

    /** Parked runs that may have had their effect. */
    int uncertain;

    /** Unfinished runs outside workflows. The heap of their instances lacks them. */
    int plainRuns;

    public NavigableSet<StageRun> due() {
        return Collections.unmodifiableNavigableSet(due);
    }

    public NavigableSet<StageRun> later() {
        return Collections.unmodifiableNavigableSet(later);
    }

    public int active() {
        return active;
    }

    public int parked() {
        return parked;
    }

    public long done() {
        return done;
    }

    public long failed() {
        return failed;
    }

    public int awaiting() {
        return awaiting;
    }

    public long skipped() {
        return skipped;
    }

    public long postponed() {
        return postponed;
    }

    public int sleeping() {
        return sleeping;
    }

    public int uncertain() {
        return uncertain;
    }

    public boolean isHeldBack() {
        return heldBack;
    }

    public void noteHeldBack(boolean held) {
        heldBack = held;
    }

    /** Turns wrap around, so only their distance counts. */
    private static int byTurn(StageRun a, StageRun b) {
        return a.turn != b.turn ? a.turn - b.turn : byEvent(a, b);
    }

    private void addDue(StageRun run) {
        PipelineInstance instance = run.instance;
        run.turn = serving;
        if (instance.graph.rules.sparesHealthyWork()
                && (instance.tenant() != 0
                        || run.item >= 0
                        || instance.graph.flow.loopOf(run.stage) >= 0)) {
            int last = lastTurns.getOrDefault(owner(run), serving);
            run.turn = (last - serving > 0 ? last : serving) + 1;
            lastTurns.put(owner(run), run.turn);
        }
        due.add(run);
    }

    private boolean removeDue(StageRun run) {
        if (!due.isEmpty() && due.first().equals(run)) {
            serving = run.turn;
        }
        if (!lastTurns.isEmpty()) {
            lastTurns.remove(owner(run), run.turn);
        }
        return due.remove(run);
    }

    private static long owner(StageRun run) {
        return run.instance.tenant() != 0 ? run.instance.tenant() : -1 - run.instance.offset;
    }

    private static int byEvent(StageRun a, StageRun b) {
        int order = Long.compare(a.instance.offset, b.instance.offset);
        return order != 0 ? order : a.item - b.item;
    }

    /** Returns the number of runs that workers hold. */
    public int inFlight() {
        return active - due.size() - later.size();
    }

    /** Counts a run, and queues it if it is ready. */
    void add(StageRun run) {
        if (run.state == StageRun.State.READY) {
            queue(run);
        }
        active += run.isActive() ? 1 : 0;
        plainRuns += plainRuns(run);
        sleeping += run.state == StageRun.State.SLEEPING ? 1 : 0;
        awaiting += run.state == StageRun.State.WAITING ? 1 : 0;
        parked += run.state == StageRun.State.PARKED ? 1 : 0;
        uncertain += isParkedUncertain(run) ? 1 : 0;
    }

    /** Leaves out the level, which may rise while a run is counted. */
    private static boolean isParkedUncertain(StageRun run) {
        return run.state == StageRun.State.PARKED
                && run.attempts > 0
                && !run.is(StageRunFlag.REJECTED);
    }

    static int plainRuns(StageRun run) {
        return run.instance.flow == null
                        && (run.isActive()
                                || run.state == StageRun.State.PARKED
                                || run.state == StageRun.State.SLEEPING)
                ? 1
                : 0;
    }

    public void queue(StageRun run) {
        if (run.dueMs > 0) {
            later.add(run);
        } else {
            addDue(run);
        }
    }

    public void unqueue(StageRun run) {
        if (run.state == StageRun.State.READY && run.lease == null && !removeDue(run)) {
            later.remove(run);
        }
    }

    /** Undoes {@link #add}, and ends the run's offer. */
    void remove(StageRun run) {
        unqueue(run);
        run.lease = null;
        active -= run.isActive() ? 1 : 0;
        plainRuns -= plainRuns(run);
        sleeping -= run.state == StageRun.State.SLEEPING ? 1 : 0;
        awaiting -= run.state == StageRun.State.WAITING ? 1 : 0;
        parked -= run.state == StageRun.State.PARKED ? 1 : 0;
        uncertain -= isParkedUncertain(run) ? 1 : 0;
    }

    /** Makes the runs due whose back-off is over. */
    public void promote(long nowMs) {
        while (!later.isEmpty() && later.first().dueMs <= nowMs) {
            addDue(later.removeFirst());
        }
    }
}
