package io.hadron.simulation.client;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.GroupOperations;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.ObjectId;
import io.hadron.history.Observation.Sought;
import io.hadron.history.Span;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.MemberLink;
import java.util.List;
import java.util.function.Function;

/** An operator who pauses and resumes a consumer group and, in some runs, seeks it. */
public final class SimOperator {

    private static final int CALL_TIMEOUT_MS = 1_000;

    private final Surroundings surroundings;
    private final ObjectId group;
    private final boolean seeks;
    private boolean behaving;

    public SimOperator(Surroundings surroundings, ObjectId group) {
        this.surroundings = surroundings;
        this.group = group;
        this.seeks = surroundings.dice().chance(0.2);
        surroundings.after(surroundings.dice().between(0, 2_000), this::work);
    }

    /** From now on, only resumes the group. */
    public void behave() {
        behaving = true;
    }

    private void work() {
        if (!behaving && seeks && surroundings.dice().chance(0.3)) {
            seek();
        } else if (!behaving && surroundings.dice().chance(0.5)) {
            operate(stream -> new ConsumerInput.Pause(group));
        } else {
            operate(stream -> new ConsumerInput.Resume(group));
        }
        if (surroundings.dice().chance(0.3)) {
            surroundings.locate();
        }
        surroundings.after(surroundings.dice().between(200, 2_000), this::work);
    }

    private void operate(Function<ReadablePartition, ConsumerInput> input) {
        surroundings.call(broker -> broker.inTurn(() -> operate(broker, input)));
    }

    private void operate(Broker broker, Function<ReadablePartition, ConsumerInput> input) {
        ConsumerController consumers = broker.consumers();
        if (consumers == null || !consumers.isLeading()) {
            surroundings.reply(surroundings::locate);
            return;
        }
        GroupOperations.change(
                consumers, input.apply(consumers.partition()), Reply.of(done -> {}, failure -> {}));
    }

    private void seek() {
        long start = surroundings.now();
        int back = surroundings.dice().between(0, 60);
        operate(stream -> {
            long offset = Math.max(stream.firstOffset(), stream.log().committedEnd() - back);
            return new ConsumerInput.Seek(group, offset, true, List.of());
        });
        // Messages are delayed by less than this timeout, so the seek cannot take effect later.
        surroundings
                .history()
                .add(
                        new Sought(
                                group.toString(),
                                MemberLink.PARTITION,
                                new Span(start, start + CALL_TIMEOUT_MS)));
    }
}
