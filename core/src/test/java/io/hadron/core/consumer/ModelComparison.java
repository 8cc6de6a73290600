package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.ModelGroup.ModelPlace;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import java.util.TreeMap;
import java.util.TreeSet;

/** Says whether machine and model agree on every offset of every group. */
final class ModelComparison {

    private ModelComparison() {}

    static void compare(ConsumerMachine machine, ConsumerModel model, long end) {
        assertThat(machine.groups()).isEqualTo(java.util.List.copyOf(model.groups.keySet()));
        for (ModelGroup group : model.groups.values()) {
            GroupStatus status = machine.status(group.id);
            assertThat(status.epoch()).isEqualTo(group.epoch);
            assertThat(status.paused()).isEqualTo(group.paused);
            GroupStatus.Progress progress = status.progress();
            assertThat(progress.head()).as("head of %s", group.id).isEqualTo(group.head);
            assertThat(progress.outstanding()).isEqualTo(group.unfinished.size());
            assertThat(progress.oldestOutstanding())
                    .isEqualTo(
                            group.unfinished.isEmpty() ? group.head : group.unfinished.firstKey());
            TreeMap<Long, Integer> credit = new TreeMap<>();
            status.members().forEach(m -> credit.put(m.member(), m.credit()));
            assertThat(credit).isEqualTo(group.credit);
            TreeSet<Long> open = new TreeSet<>(group.unfinished.keySet());
            group.letters.forEach(letter -> open.add(letter.offset()));
            OffsetRanges.Builder unfinished = OffsetRanges.builder();
            open.headSet(group.head).forEach(unfinished::add);
            assertThat(machine.progress(group.id))
                    .isEqualTo(new GroupProgress(group.head, unfinished.build()));
            for (long offset = 0; offset <= end; offset++) {
                compare(machine, model, group, offset);
            }
        }
    }

    private static void compare(
            ConsumerMachine machine, ConsumerModel model, ModelGroup group, long offset) {
        OffsetFate fate = machine.explain(group.id, offset);
        ModelPlace place = group.unfinished.get(offset);
        boolean same =
                switch (fate) {
                    case OffsetFate.Undecided _, OffsetFate.LockedBy _ ->
                            throw new AssertionError("the model has no transactions");
                    case OffsetFate.BehindKey _, OffsetFate.Delayed _ ->
                            throw new AssertionError("the model has no keys and no delays");
                    case OffsetFate.BelowFirstOffset f ->
                            place == null && offset < model.firstOffset;
                    case OffsetFate.AheadOfHead f -> place == null && offset >= group.head;
                    case OffsetFate.Finished f -> place == null && offset < group.head;
                    case OffsetFate.InFlight f ->
                            place instanceof ModelPlace.Flying p
                                    && p.number() == f.deliveryNumber()
                                    && p.member() == f.member()
                                    && p.attempts() == f.attempt();
                    case OffsetFate.Waiting f ->
                            place instanceof ModelPlace.Postponed p
                                    && p.attempts() == f.attempts()
                                    && p.notBeforeMs() == f.notBeforeMs();
                    case OffsetFate.DeadLettering f ->
                            place instanceof ModelPlace.Letter p
                                    && p.id().equals(f.id())
                                    && p.attempts() == f.attempts()
                                    && p.cause() == f.cause();
                };
        if (!same) {
            throw new AssertionError(
                    "offset " + offset + " of " + group.id + ": " + fate + ", model " + place);
        }
    }

    /** The durable state of a machine, comparable. */
    static String durable(ConsumerMachine machine) {
        StringBuilder text = new StringBuilder();
        for (byte b : machine.peekSnapshot()) {
            text.append(Character.forDigit((b >> 4) & 15, 16))
                    .append(Character.forDigit(b & 15, 16));
        }
        return text.toString();
    }
}
