package io.hadron.control.consumer;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Failures;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.consumer.model.ConsumerEffect.PublishDeadLetter;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Copies given-up messages to their dead-letter streams, in order and one at a time for each group.
 * It is an idempotent producer: the target recognizes a copy that is sent again after a crash or by
 * another leader. Failed copies are retried with growing pauses; the group's figures show the
 * reason.
 *
 * <p>Shard thread only.
 */
final class DeadLetterPublisher {
    private static final int TIMEOUT_MS = 30_000;
    private static final long INTERNAL = 1L << 62;

    /** Services of the node. */
    record Services(
            DeadLetterRoute route,
            BufferPool buffers,
            TrafficObserver traffic,
            StreamClock clock,
            Function<ObjectId, String> groupName) {}

    final LetterHold hold;

    private final ReadablePartition partition;
    private final long controllerGroup;
    private final Services services;
    private final Consumer<ConsumerInput> report;
    private final Map<ObjectId, LetterQueue> queues = new TreeMap<>();

    DeadLetterPublisher(
            ReadablePartition partition,
            long controllerGroup,
            Services services,
            Consumer<ConsumerInput> report) {
        this.partition = partition;
        this.controllerGroup = controllerGroup;
        this.services = services;
        this.report = report;
        this.hold = new LetterHold(partition.shard(), this::sendFirstLetters, this::isSending);
    }

    /** Queues a copy. Its outcome becomes an input of the machine. */
    void publish(PublishDeadLetter letter) {
        LetterQueue queue =
                queues.computeIfAbsent(
                        letter.group(),
                        group -> new LetterQueue(partition.place(), controllerGroup));
        if (queue.add(letter)) {
            copyUnlessHeld(letter);
        }
    }

    private void copyUnlessHeld(PublishDeadLetter letter) {
        LetterQueue queue = queueOf(letter);
        if (queue != null && !hold.stopsLetter()) {
            copy(queue.begin());
        }
    }

    private void sendFirstLetters() {
        for (LetterQueue queue : List.copyOf(queues.values())) {
            if (!queue.isSending()) {
                copy(queue.begin());
            }
        }
    }

    private boolean isSending() {
        return queues.values().stream().anyMatch(LetterQueue::isSending);
    }

    /** Why the group's next copy has failed so far, or null. */
    @Nullable Failure problem(ObjectId group) {
        LetterQueue queue = queues.get(group);
        return queue == null ? null : queue.problem();
    }

    /** Ends the term. The machine asks again for unconfirmed copies in the next term. */
    void stop(Failure why) {
        queues.clear();
        hold.end(why);
    }

    /**
     * The letter's queue, or null unless the letter is first in it. Answers from an earlier term
     * get null.
     */
    private @Nullable LetterQueue queueOf(PublishDeadLetter letter) {
        LetterQueue queue = queues.get(letter.group());
        return queue != null && queue.isNext(letter) ? queue : null;
    }

    private void copy(PublishDeadLetter letter) {
        if (queueOf(letter) == null) {
            return;
        }
        if (services.route().isGone(letter.target())) {
            done(letter, new ConsumerInput.DeadLetterDropped(letter.group(), letter.id()), true);
            return;
        }
        ReadRules reads = new ReadRules(partition);
        partition.read(
                letter.origin().offset(),
                1,
                reads.ownTeam(),
                result -> {
                    switch (result) {
                        case ReadResult.Batches found when !found.batches().isEmpty() -> {
                            send(letter, found.batches().getFirst());
                            found.batches().forEach(batch -> batch.payload().release());
                        }
                        case ReadResult.Deleted _ -> send(letter, null);
                        case ReadResult.TierWait wait -> later(letter, reads.failure(wait));
                        case ReadResult.Damaged damaged
                                when partition.isTiered(letter.origin().offset()) ->
                                later(letter, reads.failure(damaged));
                        case ReadResult.Damaged damaged ->
                                later(
                                        letter,
                                        Failures.of(
                                                ErrorCode.UNAVAILABLE,
                                                "the original cannot be read: " + damaged.what()));
                        case ReadResult.Batches _, ReadResult.Overloaded _ ->
                                later(
                                        letter,
                                        Failures.of(
                                                ErrorCode.OVERLOADED,
                                                "the original cannot be read now"));
                    }
                });
    }

    private void send(PublishDeadLetter letter, @Nullable StoredBatch source) {
        LetterQueue queue = queueOf(letter);
        if (queue == null) {
            return;
        }
        ProducerStamp producer =
                new ProducerStamp(
                        producerId(letter.group()),
                        (short) letter.id().generation(),
                        (int) (letter.id().sequence() & Integer.MAX_VALUE));
        long now = services.clock().wallMs();
        Payload batch;
        try {
            batch =
                    new DeadLetterCopy(
                                    partition,
                                    services.groupName().apply(letter.group()),
                                    letter.origin(),
                                    queue.cut(),
                                    losesTimestamp(letter),
                                    source == null
                                            ? 0
                                            : partition
                                                    .log()
                                                    .origins()
                                                    .at(letter.origin().offset()))
                            .make(producer, source, services.buffers(), now);
        } catch (OutOfBuffersException e) {
            later(letter, Failures.of(ErrorCode.OVERLOADED, String.valueOf(e.getMessage())));
            return;
        }
        BatchInfo info =
                BatchInfo.idempotent(
                        1,
                        batch.size(),
                        now,
                        producer.producerId(),
                        producer.epoch(),
                        producer.baseSequence());
        services.route()
                .publish(
                        letter.target(),
                        new ProduceCall(
                                info,
                                batch,
                                AckLevel.MAJORITY,
                                TIMEOUT_MS,
                                new CopyAnswer(letter),
                                batch::release));
    }

    private boolean losesTimestamp(PublishDeadLetter letter) {
        var target = partition.metadata().stream(letter.target().stream());
        return services.route().deletesByAge(letter.target())
                || (target != null && target.spec().timestamps().broker());
    }

    /** Called on any thread. */
    private final class CopyAnswer implements ProduceAnswer {
        private final PublishDeadLetter letter;

        private CopyAnswer(PublishDeadLetter letter) {
            this.letter = letter;
        }

        @Override
        public boolean followsCommitted() {
            return true;
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            partition.shard().execute(() -> published(letter, duplicate));
        }

        @Override
        public void failed(Failure failure) {
            partition.shard().execute(() -> later(letter, failure));
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            partition.shard().execute(() -> refusedFor(reason, letter, failure));
        }
    }

    private void refusedFor(AppendRefusal reason, PublishDeadLetter letter, Failure failure) {
        switch (reason) {
            // Another leader of this controller has sent later letters. Each letter is sent after
            // the commit of the one before, so this letter is committed, too.
            case DUPLICATE_FORGOTTEN, STALE_PRODUCER_EPOCH -> published(letter, true);
            case TOO_LARGE -> {
                LetterQueue queue = queueOf(letter);
                if (queue != null && queue.cutMore(failure)) {
                    copy(letter);
                } else {
                    later(letter, failure);
                }
            }
            case NOT_LEADER,
                    DISK_FULL,
                    BACKPRESSURE,
                    TOO_MANY_PRODUCERS,
                    CONTROL_NOT_ALLOWED,
                    TRANSACTION_NOT_SUPPORTED,
                    OUT_OF_ORDER_SEQUENCE,
                    UNKNOWN_PRODUCER,
                    UNKNOWN_TRANSACTIONAL_ID,
                    NOT_IN_TRANSACTION,
                    TRANSACTION_ENDING,
                    PARTITIONS_CHANGED ->
                    later(letter, failure);
        }
    }

    private void later(PublishDeadLetter letter, Failure failure) {
        LetterQueue queue = queueOf(letter);
        if (queue != null) {
            queue.retryBy(
                    partition
                            .shard()
                            .schedule(queue.failed(failure), () -> copyUnlessHeld(letter)));
            hold.attemptEnded();
        }
    }

    private void published(PublishDeadLetter letter, boolean duplicate) {
        if (queueOf(letter) != null) {
            services.traffic().deadLettered(partition.place().stream());
            done(letter, new ConsumerInput.DeadLettered(letter.group(), letter.id()), duplicate);
        }
    }

    /**
     * @param nextMayBeStored an earlier leader may have sent the next letter too, so a hold must
     *     await its answer
     */
    private void done(PublishDeadLetter letter, ConsumerInput outcome, boolean nextMayBeStored) {
        LetterQueue queue = queueOf(letter);
        if (queue == null) {
            return;
        }
        PublishDeadLetter next = queue.remove();
        if (next == null) {
            queues.remove(letter.group());
        }
        report.accept(outcome);
        if (next != null && nextMayBeStored) {
            copy(queue.begin());
        } else if (next != null) {
            copyUnlessHeld(next);
        }
        hold.attemptEnded();
    }

    /**
     * The producer id of this controller and group on the target. Ids of clients' producers are
     * lower.
     */
    private long producerId(ObjectId group) {
        if (controllerGroup >= 1L << 31 || group.value() >= 1L << 31) {
            throw new IllegalStateException("ids beyond 2^31 do not fit a dead-letter producer id");
        }
        return INTERNAL | controllerGroup << 31 | group.value();
    }
}
