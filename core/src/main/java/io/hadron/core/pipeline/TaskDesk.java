package io.hadron.core.pipeline;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineEntry.Completed;
import io.hadron.core.pipeline.PipelineEntry.Failed;
import io.hadron.core.pipeline.PipelineEntry.Out;
import io.hadron.core.pipeline.PipelineEntry.Ref;
import io.hadron.core.pipeline.PipelineEntry.Taken;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A leader's workers and the tasks that they hold. Offers are not logged: an attempt counts when
 * the worker takes the task. Only a report about a live offer changes the state, so a stage
 * completes once.
 */
public final class TaskDesk {
    /** For {@link #fail}: the stage's back-off decides the delay. */
    public static final long BACK_OFF = -1;

    /** For {@link #fail}: there is no further attempt. */
    public static final long GIVE_UP = -2;

    /** A task that has not been taken for this long goes to a worker that has nothing to do. */
    private static final long STEAL_MS = 2_000;

    private static final long STEAL_CHECK_MS = 500;

    private final PipelineState state;
    private final OpenRecord record;
    private final MachineClock clock;
    private final SortedMap<CrewKey, Crew> crews =
            new TreeMap<>(Comparator.comparing(CrewKey::pipeline).thenComparing(CrewKey::stage));
    private final TreeSet<Offer> running =
            new TreeSet<>(
                    Comparator.<Offer>comparingLong(offer -> offer.deadlineMs)
                            .thenComparingLong(offer -> offer.token));
    private long nextToken = 1;
    private boolean more;

    private record CrewKey(ObjectId pipeline, String stage) {}

    /** The workers of one stage. They take turns. */
    private static final class Crew {
        final Deque<Worker> workers = new ArrayDeque<>();
        final SequencedSet<Offer> untaken = new LinkedHashSet<>();

        @Nullable Worker next() {
            for (int i = workers.size(); i > 0; i--) {
                Worker worker = workers.remove();
                workers.add(worker);
                if (worker.hasRoom()) {
                    return worker;
                }
            }
            return null;
        }
    }

    TaskDesk(PipelineState state, OpenRecord record, MachineClock clock) {
        this.state = state;
        this.record = record;
        this.clock = clock;
    }

    // ------------------------------------------------------------------ workers

    /**
     * Adds a worker that holds up to {@code window} tasks. Returns null if no revision of the
     * pipeline has the stage.
     */
    public @Nullable Worker join(ObjectId id, String stage, String name, int window) {
        Pipeline pipeline = state.pipelines.get(id);
        if (pipeline == null || !pipeline.stages.containsKey(stage)) {
            return null;
        }
        Worker worker = new Worker(pipeline, stage, name, window);
        crews.computeIfAbsent(new CrewKey(id, stage), _ -> new Crew()).workers.add(worker);
        return worker;
    }

    /** Gives the worker no further tasks. It may still report on those that it holds. */
    public void drain(Worker worker) {
        worker.window = 0;
    }

    /** Removes a worker. Its tasks go to other workers at once. */
    public void leave(Worker worker, long driverMs) {
        for (Offer offer : List.copyOf(worker.held.values())) {
            if (offer.isLive() && offer.deadlineMs > 0) {
                long now = clock.advance(driverMs);
                boolean _ =
                        fail(
                                worker,
                                offer.token,
                                now - offer.run.dueMs,
                                "the worker is gone",
                                0,
                                driverMs);
            } else {
                giveBack(worker, offer.token);
            }
        }
        CrewKey key = new CrewKey(worker.pipeline.id, worker.stage);
        Crew crew = crews.get(key);
        if (crew != null && crew.workers.remove(worker) && crew.workers.isEmpty()) {
            crews.remove(key);
        }
    }

    /** Forgets the workers of a pipeline that is removed. */
    void dismiss(ObjectId pipeline) {
        crews.keySet().removeIf(key -> key.pipeline.equals(pipeline));
        running.removeIf(offer -> offer.worker.pipeline.id.equals(pipeline));
    }

    // ------------------------------------------------------------------ offers

    /** Returns tasks for the workers that have room, about {@code most} at most. */
    public List<Task> offer(int most, long driverMs) {
        long now = clock.advance(driverMs);
        List<Task> tasks = new ArrayList<>();
        more = false;
        int share = Math.max(1, most / Math.max(1, crews.size()));
        crews.forEach((key, crew) -> {
            StageQueue queue = queue(key);
            if (queue == null) {
                return;
            }
            queue.promote(now);
            steal(crew, queue, now, tasks);
            Worker worker;
            for (int left = share;
                    left > 0
                            && !queue.due.isEmpty()
                            && !state.outputs.holdsBack(queue.due.first().spec())
                            && (worker = crew.next()) != null;
                    left--) {
                tasks.add(offer(crew, worker, queue.due.removeFirst(), now));
                more |= left == 1;
            }
        });
        return tasks;
    }

    /** Tells whether the last call of {@link #offer} has stopped at its limit. */
    public boolean hasMore() {
        return more;
    }

    /** Returns the queue of a crew, or null while it must get no tasks. */
    private @Nullable StageQueue queue(CrewKey key) {
        Pipeline pipeline = state.require(key.pipeline);
        return pipeline.paused ? null : pipeline.stages.get(key.stage);
    }

    private Task offer(Crew crew, Worker worker, StageRun run, long now) {
        Instance instance = run.instance;
        List<Blob> inputs = instance.inputs(run.stage);
        long bytes = 0;
        for (Blob input : inputs) {
            bytes += input.size();
        }
        Offer offer = new Offer(nextToken++, worker, run, now, bytes);
        run.offer = offer;
        worker.held.put(offer.token, offer);
        worker.heldBytes += bytes;
        crew.untaken.add(offer);
        boolean confirm = run.attempts > 0 || run.offeredBefore;
        run.offeredBefore = true;
        return new Task(
                worker,
                offer.token,
                instance.offset,
                instance.run,
                run.attempts + 1,
                confirm,
                instance.keyHash,
                instance.graph,
                run.stage,
                inputs);
    }

    /**
     * Moves old offers from busy workers to idle ones. A worker that looks idle may be busy with
     * another partition, so a task moves on until it is taken. It visits each worker once within
     * its time limit, so that busy workers cannot pass it back and forth.
     */
    private void steal(Crew crew, StageQueue queue, long now, List<Task> tasks) {
        if (crew.workers.size() < 2 || !queue.due.isEmpty()) {
            return;
        }
        List<Worker> idle = new ArrayList<>();
        for (Worker worker : crew.workers) {
            if (worker.held.isEmpty() && worker.hasRoom()) {
                idle.add(worker);
            }
        }
        for (Offer offer : idle.isEmpty() ? List.<Offer>of() : oldOffers(crew, now)) {
            boolean again = now - offer.offeredMs >= offer.run.spec().timeout().toMillis();
            List<Worker> passed = new ArrayList<>(again ? List.of() : offer.passed);
            Worker next =
                    idle.stream().filter(other -> !passed.contains(other)).findFirst().orElse(null);
            if (next != null) {
                idle.remove(next);
                crew.untaken.remove(offer);
                passed.add(offer.worker);
                tasks.add(offer(crew, next, offer.run, now));
                Objects.requireNonNull(offer.run.offer).passed = passed;
            }
        }
    }

    /** A task that has moved needs a confirmed take, so it can safely move again soon. */
    private List<Offer> oldOffers(Crew crew, long now) {
        List<Offer> old = new ArrayList<>();
        for (Offer offer : crew.untaken) {
            long age = now - offer.offeredMs;
            if (age < STEAL_CHECK_MS) {
                break;
            }
            if (offer.isLive()
                    && (age >= STEAL_MS || !offer.passed.isEmpty())
                    && !state.outputs.holdsBack(offer.run.spec())) {
                old.add(offer);
            }
        }
        return old;
    }

    private static void requeue(Offer offer) {
        offer.run.offer = null;
        offer.worker.pipeline.queue(offer.run).queue(offer.run);
    }

    // ------------------------------------------------------------------ reports

    /** Returns the stage of a task as its revision declares it, or null if the task is stale. */
    public @Nullable Held held(Worker worker, long token) {
        Offer offer = live(worker, token);
        return offer == null
                ? null
                : new Held(offer.ref(), offer.run.spec(), offer.run.instance.keyHash);
    }

    /** A task that is live. */
    public record Held(Ref ref, StageSpec spec, long keyHash) {}

    /**
     * Answers a worker that asks before it begins. In a pause the task goes back without an
     * attempt.
     */
    public boolean permit(Worker worker, long token, long driverMs) {
        if (worker.isPaused()) {
            giveBack(worker, token);
        }
        return take(worker, token, driverMs);
    }

    /** Counts the attempt that a worker has begun. Returns false if the task is stale. */
    public boolean take(Worker worker, long token, long driverMs) {
        Offer offer = live(worker, token);
        if (offer != null && offer.deadlineMs == 0) {
            long now = clock.advance(driverMs);
            record.decideLazily(new Taken(offer.ref(), now, worker.name));
            offer.run.offer = offer;
            crew(worker).untaken.remove(offer);
            limit(offer, now + offer.run.spec().timeout().toMillis());
        }
        return offer != null;
    }

    /**
     * Gives the attempt at least this much time from now on. Returns false if the task is stale.
     */
    public boolean extend(Worker worker, long token, long moreMs, long driverMs) {
        Offer offer = take(worker, token, driverMs) ? live(worker, token) : null;
        if (offer != null) {
            long more = Math.clamp(moreMs, 0, StageSpec.MAX_TIMEOUT.toMillis());
            limit(offer, Math.max(offer.deadlineMs, clock.advance(driverMs) + more));
        }
        return offer != null;
    }

    private void limit(Offer offer, long deadlineMs) {
        running.remove(offer);
        offer.deadlineMs = deadlineMs;
        running.add(offer);
    }

    /**
     * Completes a stage. Returns false if the task is stale; its outputs then appear nowhere.
     *
     * @param targets one for each declared output, in order
     * @param outputs their bytes, which must stay unchanged until the record is sealed
     */
    public boolean complete(
            Worker worker,
            long token,
            long tookMs,
            List<TargetPartition> targets,
            List<ByteBuffer> outputs,
            long driverMs) {
        Offer offer = finish(worker, token, driverMs);
        if (offer != null) {
            List<Out> outs = new ArrayList<>(outputs.size());
            for (int i = 0; i < outputs.size(); i++) {
                outs.add(new Out(targets.get(i), outputs.get(i).remaining()));
            }
            record.decide(
                    new Completed(offer.ref(), clock.advance(driverMs), Math.max(0, tookMs), outs),
                    outputs);
        }
        return offer != null;
    }

    /**
     * Ends an attempt as failed. Returns false if the task is stale.
     *
     * @param delayMs before the next attempt, or {@link #BACK_OFF} or {@link #GIVE_UP}
     */
    public boolean fail(
            Worker worker, long token, long tookMs, String reason, long delayMs, long driverMs) {
        Offer offer = finish(worker, token, driverMs);
        if (offer != null) {
            record.decide(
                    failure(
                            offer.ref(),
                            offer.run,
                            tookMs,
                            reason,
                            delayMs,
                            clock.advance(driverMs)));
        }
        return offer != null;
    }

    static PipelineEntry failure(
            Ref ref, StageRun run, long tookMs, String reason, long delayMs, long now) {
        long delay =
                delayMs == BACK_OFF
                        ? run.spec().backoff().delayAfter(run.attempts).toMillis()
                        : Math.min(delayMs, Backoff.LONGEST.toMillis());
        boolean last = delay < 0 || run.attempts >= run.spec().maxAttempts();
        int length = Math.min(reason.length(), PipelineLimits.REASON_LENGTH);
        if (length > 0 && Character.isHighSurrogate(reason.charAt(length - 1))) {
            length--;
        }
        String kept = reason.substring(0, length);
        long took = Math.max(0, tookMs);
        return last
                ? new PipelineEntry.GivenUp(ref, now, took, kept)
                : new Failed(ref, now, took, kept, delay == 0 ? 0 : now + delay);
    }

    /**
     * Takes back a task that the worker has not run. A task that it has taken ends by its time
     * limit.
     */
    public void giveBack(Worker worker, long token) {
        Offer offer = live(worker, token);
        if (offer != null && offer.deadlineMs > 0) {
            return;
        }
        if (offer != null) {
            requeue(offer);
        }
        release(worker, token);
    }

    /** Ends an offer. Returns it as taken, or null if it is stale. */
    private @Nullable Offer finish(Worker worker, long token, long driverMs) {
        Offer offer = take(worker, token, driverMs) ? live(worker, token) : null;
        release(worker, token);
        return offer;
    }

    private void release(Worker worker, long token) {
        Offer offer = worker.held.remove(token);
        if (offer != null) {
            worker.heldBytes -= offer.bytes;
            running.remove(offer);
            Crew crew = crews.get(new CrewKey(worker.pipeline.id, worker.stage));
            if (crew != null) {
                crew.untaken.remove(offer);
            }
        }
    }

    private @Nullable Offer live(Worker worker, long token) {
        Offer offer = worker.held.get(token);
        return offer != null && offer.isLive() && state.pipelines.containsKey(worker.pipeline.id)
                ? offer
                : null;
    }

    private Crew crew(Worker worker) {
        return Objects.requireNonNull(crews.get(new CrewKey(worker.pipeline.id, worker.stage)));
    }

    // ------------------------------------------------------------------ time

    /** Ends the attempts whose time is over. */
    public void expire(long driverMs) {
        long now = clock.advance(driverMs);

        while (!running.isEmpty() && running.first().deadlineMs <= now) {
            Offer offer = running.removeFirst();
            if (offer.isLive()) {
                long tookMs = offer.deadlineMs - offer.run.dueMs;
                record.decide(
                        failure(
                                offer.ref(),
                                offer.run,
                                tookMs,
                                "no result within the time limit",
                                BACK_OFF,
                                now));
            }
        }
    }

    /**
     * Returns the machine's next time at which {@link #expire} or {@link #offer} has something to
     * do.
     */
    long nextDeadlineMs() {
        long next = running.isEmpty() ? Long.MAX_VALUE : running.first().deadlineMs;
        for (Map.Entry<CrewKey, Crew> each : crews.entrySet()) {
            StageQueue queue = queue(each.getKey());
            if (queue != null && !queue.later.isEmpty()) {
                next = Math.min(next, queue.later.first().dueMs);
            }
            Crew crew = each.getValue();
            if (queue != null && crew.workers.size() > 1 && !crew.untaken.isEmpty()) {
                next = Math.min(next, (clock.nowMs() / STEAL_CHECK_MS + 1) * STEAL_CHECK_MS);
            }
        }
        return next;
    }

    // ------------------------------------------------------------------ views

    List<Worker> workers(ObjectId pipeline, String stage) {
        Crew crew = crews.get(new CrewKey(pipeline, stage));
        return crew == null ? List.of() : List.copyOf(crew.workers);
    }

    /** Returns the number of tasks whose end the workers have not reported. */
    public int heldTasks() {
        return crews.values().stream()
                .flatMap(crew -> crew.workers.stream())
                .mapToInt(worker -> worker.held.size())
                .sum();
    }
}
