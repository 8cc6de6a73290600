package io.hadron.client.internal.pipeline;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.cluster.Wait;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.StreamInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a channel to each partition of a pipeline's input. Runs on the event loop, unless noted.
 */
final class StageChannels {
    private static final long REFRESH_MS = 30_000;
    private static final long ABSENT_MS = 1_000;

    /** The user of the tasks. */
    interface Owner {
        void run(StageSession from, List<ReceivedTask> tasks);

        /** The caller has lost its right. The owner must close. */
        void forbidden(HadronException why);

        default boolean pulls() {
            return false;
        }

        boolean admits(StageSession from, int frameBytes);

        default void opened(StageSession session, boolean nodePulls) {}

        default void ended(StageSession session) {}

        /** Precedes {@link #run}, with the number of tasks that the partition has left. */
        default void waiting(int tasks) {}

        /** The pipeline or the stage is missing. The channels go on trying. */
        default void refused(HadronException why) {}
    }

    final Owner owner;
    private final StageSettings settings;
    private final Lane lane;
    private final Wait wait;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final List<StageChannel> channels = new ArrayList<>();
    private volatile boolean closing;
    private final Runnable learn = this::learn;
    private @Nullable PipelineHead head;
    private @Nullable HadronException lastError;
    private boolean finding;
    private boolean findsSoon;
    private int withoutStage;

    StageChannels(StageSettings settings, Owner owner) {
        this.settings = settings;
        this.lane = settings.lane();
        this.owner = owner;
        this.wait = new Wait(lane.notices(), "working on " + settings);
    }

    StageSettings settings() {
        return settings;
    }

    /** Returns a future that completes when the first partition serves the worker. Any thread. */
    CompletableFuture<Void> start() {
        lane.loop().execute(this::refresh);

        if (!lane.options().lazy() || owner.pulls()) {
            lane.later(
                    lane.options().requestTimeout().toMillis(),
                    () ->
                            started.completeExceptionally(
                                    Objects.requireNonNullElseGet(
                                            lastError,
                                            () ->
                                                    Failures.of(
                                                            ErrorCode.TIMEOUT,
                                                            "no partition has accepted a worker for "
                                                                    + settings))));
        }
        return started;
    }

    private void refresh() {
        if (!closing) {
            find();
            lane.later(REFRESH_MS, this::refresh);
        }
    }

    /** Looks the pipeline up. It may have been deleted, or created again. */
    void find() {
        if (finding || closing) {
            return;
        }
        finding = true;
        PipelineCalls.find(lane, settings.pipeline())
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        finding = false;
                        follow(found);
                        return;
                    }
                    HadronException error = Calls.errorOf(failure);
                    notNow(error);
                    if (error.code() == ErrorCode.UNKNOWN_PIPELINE) {
                        closeChannels();
                        refuse(error);
                    }
                    lane.later(
                            ABSENT_MS,
                            () -> {
                                finding = false;
                                find();
                            });
                });
    }

    /**
     * Looks the pipeline up in a moment: a leader cannot tell a new pipeline from a deleted one.
     */
    void findSoon() {
        if (!findsSoon) {
            findsSoon = true;
            lane.later(
                    ABSENT_MS,
                    () -> {
                        findsSoon = false;
                        find();
                    });
        }
    }

    /**
     * Fails the start. Later, and for a lazy client, the worker waits until the pipeline or the
     * stage is there.
     */
    private void refuse(HadronException why) {
        started.completeExceptionally(why);
        owner.refused(why);
    }

    private void follow(PipelineHead found) {
        if (closing) {
            return;
        }
        if (head != null && head.getId() != found.getId()) {
            closeChannels();
        }
        if (head == null) {
            lane.listen(StreamName.parse(found.getInput()), -1, learn);
        }
        head = found;
        grow(found, found.getPartitions());
    }

    private void learn() {
        PipelineHead known = head;
        StreamInfo input = known == null ? null : lane.known(StreamName.parse(known.getInput()));
        if (input != null && input.getPartitionsCount() > channels.size()) {
            find();
        }
    }

    private void grow(PipelineHead pipeline, int partitions) {
        while (channels.size() < partitions) {
            StageChannel channel = new StageChannel(this, pipeline, channels.size());
            channels.add(channel);
            channel.start();
        }
    }

    private void closeChannels() {
        channels.forEach(StageChannel::close);
        channels.clear();
        withoutStage = 0;
        if (head != null) {
            lane.unlisten(StreamName.parse(head.getInput()), learn);
            head = null;
        }
    }

    /**
     * Returns the open session for a ticket; null = there is none yet. Throws if none will come.
     */
    @Nullable StageSession sessionOf(TaskTicket.Place place) {
        // Ids only grow, so a higher one belongs to a pipeline that this worker has yet to find.
        if (head != null && (head.getId() > place.pipeline() || place.partition() < 0)) {
            throw Failures.of(ErrorCode.STALE_DELIVERY, "the task's pipeline was deleted");
        }
        if (place.partition() >= 0 && place.partition() < channels.size()) {
            return channels.get(place.partition()).openSession();
        }
        findSoon();
        return null;
    }

    void opened() {
        wait.over(true);
        started.complete(null);
    }

    /** Reports an obstacle. A refusal ends the worker, since waiting does not help. */
    void notNow(HadronException error) {
        lastError = error;
        if (closing) {
            return;
        }
        if (error instanceof HadronException.Unauthorized) {
            if (!started.completeExceptionally(error) || lane.options().lazy()) {
                settings.reports().report("working on " + settings, error);
            }
            closing = true;
            owner.forbidden(error);
        } else {
            wait.meets(error, Wait.NO_LIMIT);
        }
    }

    /**
     * A partition has no such stage. A removed stage exists only on the partitions whose instances
     * still need it.
     */
    void lacksStage(boolean first) {
        PipelineHead known = head;
        withoutStage += first ? 1 : 0;
        if (known != null
                && withoutStage >= channels.size()
                && channels.stream().noneMatch(StageChannel::isOpen)) {
            HadronException why = noStage(known);
            refuse(why);
            notNow(why);
        }
    }

    private HadronException noStage(PipelineHead pipeline) {
        if (pipeline.getWaitsList().contains(settings.stage())) {
            String message =
                    "the stage "
                            + settings.stage()
                            + " of "
                            + settings.pipeline()
                            + " is a wait, which takes no worker";
            return HadronException.of(
                    Fault.of(ErrorCode.UNKNOWN_STAGE, message)
                            .withAdvice(
                                    "Start no worker for it. A wait ends by its time, or by an event with the instance's key in "
                                            + pipeline.getInput()
                                            + "."));
        }
        return Failures.of(
                ErrorCode.UNKNOWN_STAGE,
                settings.pipeline()
                        + " has no stage "
                        + settings.stage()
                        + "; it has "
                        + String.join(", ", pipeline.getStagesList()));
    }

    /** Asks for no further tasks. Any thread. */
    void drain() {
        closing = true;
        lane.loop().execute(() -> channels.forEach(StageChannel::drain));
    }

    /** Returns a future that completes when all reports are answered. Any thread. */
    CompletableFuture<Void> finish() {
        return CompletableFuture.supplyAsync(
                        () ->
                                CompletableFuture.allOf(
                                        channels.stream()
                                                .map(StageChannel::finish)
                                                .toArray(CompletableFuture<?>[]::new)),
                        lane.loop())
                .thenCompose(all -> all);
    }

    /** Follows {@link #drain}. Any thread. */
    void close() {
        lane.loop().execute(this::closeChannels);
    }
}
