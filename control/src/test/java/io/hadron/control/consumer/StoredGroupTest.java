package io.hadron.control.consumer;

import static io.hadron.control.consumer.Schemas.document;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.node.GroupDefinitions;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.Reply;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.partition.AckLevel;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Verdict;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A group whose document names only its stream. */
class StoredGroupTest extends OnePartition {
    private static MetadataView schema(int level) {
        return Schemas.atLevel(
                level, document("Stream", "orders", ""), document("Group", "g", "stream: orders"));
    }

    private static ObjectId group(MetadataView schema) {
        return Objects.requireNonNull(schema.group(QualifiedName.of("default", "g"))).id();
    }

    private static void define(PartitionBench bench, MetadataView schema)
            throws InterruptedException {
        try (CourierWire wire = new CourierWire(bench, 1 << 20, new Random(1), 0)) {
            var definitions =
                    new GroupDefinitions(
                            CourierWire.NEAR, () -> schema, new Partitions(), wire.courier());
            bench.on(() ->
                    definitions.groupsOf(
                            bench.partition,
                            bench.consumers.machine().groups(),
                            bench.consumers.leader()::step));
        }
    }

    private static void rejectNext(PartitionBench bench, long member, int number) {
        bench.produce(1, 10, AckLevel.MAJORITY, number);
        bench.until(() -> bench.session.delivered() == number + 1);
        settle(
                bench,
                member,
                number + 1,
                SettleRequest.newBuilder()
                        .addSettlements(
                                whole(bench.session.deliveries().get(number))
                                        .setVerdict(Verdict.REJECT)));
        bench.until(() -> bench.session.answered(number + 1));
    }

    @Test
    void itKeepsItsRejectedMessagesFromTheUpgradeOn() throws Exception {
        MetadataView before = schema(FeatureLevel.SAFE_DEFAULTS - 1);
        MetadataView after = schema(FeatureLevel.SAFE_DEFAULTS);
        ObjectId id = group(before);
        assertThat(group(after)).isEqualTo(id);
        List<TargetPartition> letters = new CopyOnWriteArrayList<>();
        groups.groups.put(id, settings(false));
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, before)) {
            bench.directory.deadLetters =
                    (target, call) -> {
                        letters.add(target);
                        call.release().run();
                    };
            long member = bench.subscribe(id, CHANNEL, 10);
            define(bench, before);
            rejectNext(bench, member, 0);
            assertThat(bench.ask(() -> bench.consumers.machine().report(id).needsLeader()))
                    .as("a letter is on its way")
                    .isFalse();

            define(bench, after);
            rejectNext(bench, member, 1);

            bench.until(() -> !letters.isEmpty());
            assertThat(letters).containsExactly(TargetPartition.ownLetters(id));
        }
    }

    @Test
    void aPauseBeforeItHasStartedOnAPartitionIsToBeRepeated() throws Exception {
        MetadataView schema = schema(FeatureLevel.NEWEST);
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, schema)) {
            assertThat(refusalOfPause(bench, group(schema))).isEqualTo(ErrorCode.UNAVAILABLE);
            assertThat(refusalOfPause(bench, new ObjectId(999))).isEqualTo(ErrorCode.GROUP_DELETED);
        }
    }

    private static ErrorCode refusalOfPause(PartitionBench bench, ObjectId group) {
        CompletableFuture<Failure> refusal = new CompletableFuture<>();
        Reply<Boolean> reply = Reply.of(_ -> {}, refusal::complete);
        bench.on(() ->
                GroupOperations.change(bench.consumers, new ConsumerInput.Pause(group), reply));
        bench.until(refusal::isDone);
        return ErrorCode.of(refusal.join().getCode());
    }
}
