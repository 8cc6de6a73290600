package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.proto.ErrorCode;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Groups as a test defines them. Dead letters find no way out unless the test makes one. */
final class FakeDirectory implements GroupDirectory {
    final Map<ObjectId, GroupSettings> groups = new ConcurrentHashMap<>();
    volatile long start;
    volatile LetterBox deadLetters =
            (target, call) -> {
                call.release().run();
                call.answer().failed(Failures.of(ErrorCode.UNAVAILABLE, "no way out"));
            };

    /** What becomes of dead letters. */
    interface LetterBox {
        void publish(TargetPartition target, ProduceCall call);
    }

    @Override
    public boolean exists(ObjectId group) {
        return groups.containsKey(group);
    }

    @Override
    public String groupName(ObjectId group) {
        return "group " + group;
    }

    @Override
    public void groupsOf(
            ReadablePartition partition, Collection<ObjectId> known, Consumer<ConsumerInput> then) {
        groups.forEach((group, settings) ->
                then.accept(new ConsumerInput.GroupConfigured(group, 1, settings, start)));
    }

    @Override
    public void skipped(PartitionPlace place, ConsumerEffect.Skipped skipped) {}

    @Override
    public void publish(TargetPartition target, ProduceCall call) {
        deadLetters.publish(target, call);
    }

    @Override
    public boolean isGone(TargetPartition target) {
        return false;
    }

    @Override
    public boolean deletesByAge(TargetPartition target) {
        return false;
    }

    @Override
    public boolean waitsForTransactions(ObjectId group) {
        return false;
    }
}
