package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.PipelinesView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A client that handles one stage of a pipeline on this partition, during one term. */
public final class ConnectedWorker {
    /** A suspect that hangs its handler keeps the others waiting no longer than this. */
    private static final long LONGEST_TURN_MS = 5 * 60_000;

    final StageWorkers pool;
    final String name;

    /**
     * Tasks whose end the worker has not reported, by token. A stale task counts too, since it may
     * still occupy a handler.
     */
    final SortedMap<Long, TaskOffer> held = new TreeMap<>();

    /** The tasks that the worker may hold; if it pulls, the tasks that it may still get. */
    int window;

    /** See {@link PipelineInput.WorkerJoined}. */
    boolean buildsKeys;

    long heldBytes;

    /** Names the demand, if the leader may take tasks for it; otherwise 0. */
    int takeId;

    /**
     * False while the demand meets a backlog, which the worker has asked other partitions for too.
     */
    boolean takesDue;

    boolean tookAhead;

    private final PipelineState state;
    private boolean pulls;
    private long demandedBytes;
    private @Nullable TaskOffer suspect;
    private final Deque<TaskOffer> lastAttempts = new ArrayDeque<>(0);

    ConnectedWorker(PipelineState state, StageWorkers pool, String name, int window) {
        this.state = state;
        this.pool = pool;
        this.name = name;
        this.window = window;
    }

    public ObjectId pipeline() {
        return pool.pipeline.id;
    }

    public String pipelineName() {
        return pool.pipeline.name;
    }

    public String stage() {
        return pool.stage;
    }

    public boolean isPaused() {
        return pool.pipeline.isPaused();
    }

    public boolean pulls() {
        return pulls;
    }

    /** Returns a task, or null if it is stale. */
    public PipelinesView.@Nullable Held task(long token) {
        TaskOffer offer = live(token);
        return offer == null ? null : new PipelinesView.Held(offer.ref(), offer.run);
    }

    /** Tells whether a task is live, and its instance waits for it to go on with a cancellation. */
    public boolean isCancelling(long token) {
        TaskOffer offer = live(token);
        return offer != null && offer.run.instance.cancels(offer.run.stage());
    }

    /** Returns the offer of a task, or null if the task is stale. */
    @Nullable TaskOffer live(long token) {
        TaskOffer offer = held.get(token);
        return offer != null && offer.isLive() && state.pipelines().containsKey(pipeline())
                ? offer
                : null;
    }

    /** Returns the demand for which a live task was taken ahead, or 0. */
    public int takeId(long token) {
        TaskOffer offer = live(token);
        return offer == null ? 0 : offer.takeId;
    }

    /** Returns how many tasks of the stage lack only a worker. */
    public int waiting() {
        StageQueue queue = pool.queue();
        return queue == null
                        || queue.due().isEmpty()
                        || pool.pipeline.limitOf(pool.stage) != null
                        || state.outputs.holdsBack(pool.pipeline, queue.due().first().spec())
                ? 0
                : queue.due().size();
    }

    /** Follows each round of offers. The first tasks that are taken ahead answer the whole pull. */
    void offersEnded(boolean noneDue) {
        takesDue |= noneDue;
        if (tookAhead) {
            tookAhead = false;
            window = 0;
        }
    }

    void demand(PipelineInput.WorkerDemands demand) {
        pulls = true;
        window = demand.tasks();
        takeId = demand.takeId();
        takesDue = demand.takeDue();
        demandedBytes = PipelineLimits.DEMAND_BYTES;
    }

    void hold(TaskOffer offer) {
        add(offer);
        heldBytes += offer.bytes;
        if (pulls) {
            demandedBytes -= offer.bytes;
            window = demandedBytes > 0 ? window - 1 : 0;
        }
    }

    /** Returns the time until which the worker gets no further suspect; 0 = it holds none. */
    long suspectTurnEndMs() {
        return suspect != null && holds(suspect) ? suspect.offeredMs + LONGEST_TURN_MS : 0;
    }

    /**
     * Tells whether a task must wait, because a suspect would share the worker with a last attempt
     * or another suspect.
     */
    boolean keepsApart(StageRun run, long nowMs) {
        if (!run.isSuspect()) {
            return run.isAtLastAttempt() && suspectTurnEndMs() > nowMs;
        }
        // A steady flow of last attempts must not starve the suspect.
        return suspectTurnEndMs() > nowMs
                || (holdsLastAttempt() && run.dueMs() + LONGEST_TURN_MS > nowMs);
    }

    private boolean holdsLastAttempt() {
        while (!lastAttempts.isEmpty() && !holds(lastAttempts.getFirst())) {
            lastAttempts.removeFirst();
        }
        return !lastAttempts.isEmpty();
    }

    private boolean holds(TaskOffer offer) {
        return held.containsKey(offer.token) && offer.isLive();
    }

    /** Keeps an offer, new or resumed. */
    void add(TaskOffer offer) {
        held.put(offer.token, offer);
        if (offer.run.isSuspect()) {
            suspect = offer;
        } else if (offer.run.isAtLastAttempt()) {
            if (lastAttempts.size() >= 2 * held.size()) {
                lastAttempts.removeIf(each -> !holds(each));
            }
            lastAttempts.add(offer);
        }
    }

    /** Returns how many more tasks the worker may get. */
    int room() {
        return hasRoom() ? window - (pulls ? 0 : held.size()) : 0;
    }

    boolean hasRoom() {
        return (pulls ? 0 : held.size()) < window && heldBytes < PipelineLimits.WORKER_BYTES;
    }
}
