package io.hadron.control.node;

import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.util.Collection;
import java.util.function.Consumer;

/** A schema without consumer groups. */
final class NowhereDirectory implements GroupDirectory {
    @Override
    public boolean exists(ObjectId group) {
        return false;
    }

    @Override
    public String groupName(ObjectId group) {
        return group.toString();
    }

    @Override
    public void groupsOf(
            ReadablePartition partition,
            Collection<ObjectId> known,
            Consumer<ConsumerInput> then) {}

    @Override
    public void skipped(PartitionPlace place, ConsumerEffect.Skipped skipped) {}

    @Override
    public void publish(TargetPartition target, ProduceCall call) {
        throw new IllegalStateException("there are no dead letters");
    }

    @Override
    public boolean isGone(TargetPartition target) {
        return true;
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
