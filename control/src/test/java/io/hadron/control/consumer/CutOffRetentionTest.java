package io.hadron.control.consumer;

import static io.hadron.control.consumer.Schemas.document;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.stream.StreamClock;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.partition.AckLevel;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader that reaches no follower may have a successor, with holders that it does not know. */
class CutOffRetentionTest extends OnePartition {
    /** Gives the bench's partition further replicas, none of which is connected. */
    private static MetadataView withReplicas(MetadataView schema, int replicas) {
        ObjectId orders =
                Objects.requireNonNull(schema.stream(QualifiedName.of("default", "orders"))).id();
        List<NodeId> nodes = IntStream.rangeClosed(1, replicas).mapToObj(NodeId::new).toList();
        ControlGroup group =
                Objects.requireNonNull(schema.controlGroup(ControlGroupKind.SPC, orders, 0))
                        .startTerm(nodes.getFirst(), nodes, List.of());
        ControlGroupId own = new ControlGroupId(PartitionBench.STREAM_GROUP);
        InvocationHandler handler =
                (_, method, arguments) ->
                        method.getName().equals("controlGroup") && own.equals(arguments[0])
                                ? group
                                : method.invoke(schema, arguments);
        return (MetadataView)
                Proxy.newProxyInstance(
                        Schemas.class.getClassLoader(),
                        new Class<?>[] {MetadataView.class},
                        handler);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | time: 1h | true",
                "3 | time: 1h | false",
                "3 | time: 1h, unfinished: delete | true"
            })
    void ageDeletesOnlyAtALeaderThatReachesAMajority(
            int replicas, String retention, boolean deletes) throws Exception {
        MetadataView schema =
                Schemas.of(document("Stream", "orders", "retention: {" + retention + "}"));
        try (PartitionBench bench =
                new PartitionBench(disk, groups, 1, withReplicas(schema, replicas))) {
            PartitionBench.Fate fate = bench.produce(5, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> fate.acks.get() == 1);
            bench.clock.now =
                    StreamClock.of(
                            InstantSource.offset(InstantSource.system(), Duration.ofHours(2)));

            for (int check = 0; check < 10; check++) {
                bench.on(bench.partition::enforceRetention);
            }

            assertThat(bench.ask(bench.partition::firstOffset) > fate.offset).isEqualTo(deletes);
        }
    }
}
