package io.hadron.bench.jmh;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.QualifiedName;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.SourceFile;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Policy;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.RolePolicy;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the check of a PRODUCE request, on a connection that has used the partition before. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
@Fork(1)
public class RightsBenchmark {
    private static final int PARTITIONS = 256;
    private static final String DOCUMENTS =
"""
kind: Stream
metadata: {name: orders}
spec: {partitions: %d}
---
kind: Role
metadata: {name: shop}
spec: {allow: [{namespace: default, publish: ["order*"]}]}
"""
                    .formatted(PARTITIONS);

    private volatile MetadataState metadata = metadata();
    private final Supplier<Policy> policy = RolePolicy.following(() -> metadata);
    private final Guard guard =
            new Guard(
                    new Caller(1, "bench", "127.0.0.1:1", Identity.token("shop", List.of("shop"))),
                    policy.get(),
                    () -> metadata,
                    _ -> Needs.EVERY_CALLER);
    private final long[] partitions =
            metadata
                    .controlGroupsOf(
                            ControlGroupKind.SPC,
                            Objects.requireNonNull(
                                            metadata.stream(QualifiedName.of("default", "orders")))
                                    .id())
                    .stream()
                    .mapToLong(group -> group.id().value())
                    .toArray();
    private int next;

    /** Confirms that the policy is current, and asks the guard, as a node does. */
    @Benchmark
    public Needs check() {
        Needs needs = Needs.partition(Right.PUBLISH, partitions[next++ & (PARTITIONS - 1)]);
        if (!guard.policy().equals(policy.get()) || guard.refusal(needs) != null) {
            throw new IllegalStateException("the request was refused");
        }
        return needs;
    }

    private static MetadataState metadata() {
        NodeProfile profile =
                new NodeProfile(
                        "localhost:1",
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("1", FeatureLevel.NEWEST, 1));
        DdlResult parsed =
                DdlParser.parse(
                        List.of(new SourceFile("bench.yaml", DOCUMENTS)), NamespaceName.DEFAULT);
        List<MetadataCommand> commands =
                List.of(
                        new MetadataCommand.RaiseLevel(null, FeatureLevel.NEWEST, 1),
                        new MetadataCommand.NodeStarted(
                                new UUID(1, 1),
                                new NodeId(1),
                                profile,
                                new UUID(2, 1),
                                1,
                                1,
                                true,
                                false,
                                1),
                        MetadataCommand.ApplyChangeSet.of(
                                ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE),
                                2));
        MetadataState state = MetadataState.genesis();
        for (MetadataCommand command : commands) {
            state = MetadataMachine.apply(state, state.version() + 1, command).state();
        }
        return state;
    }
}
