package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/** Builds the metadata of a node from documents. */
final class Schemas {
    private Schemas() {}

    static ChangeSet changes(String... documents) {
        var parsed =
                DdlParser.parse(
                        List.of(new SourceFile("test", String.join("\n---\n", documents))),
                        NamespaceName.DEFAULT);
        assertThat(parsed.problems()).isEmpty();
        return ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE);
    }

    static String document(String kind, String name, String spec) {
        return "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec);
    }

    static MetadataState of(String... documents) {
        return atLevel(FeatureLevel.NEWEST, documents);
    }

    static MetadataState atLevel(int level, String... documents) {
        var profile =
                new NodeProfile(
                        "host:1",
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("test", FeatureLevel.NEWEST, 1));
        MetadataState state = MetadataState.genesis();
        for (MetadataCommand command :
                List.of(
                        new MetadataCommand.RaiseLevel(null, level, 0),
                        new MetadataCommand.NodeStarted(
                                new UUID(1, 1),
                                new NodeId(1),
                                profile,
                                new UUID(2, 2),
                                1,
                                1,
                                true,
                                false,
                                0),
                        MetadataCommand.ApplyChangeSet.of(changes(documents), 0))) {
            state = MetadataMachine.apply(state, state.version() + 1, command).state();
        }
        assertThat(state.streams()).isNotEmpty();
        return state;
    }

    /**
     * Returns the metadata after a loss of one partition of {@code orders}, which begins this term.
     */
    static MetadataView afterLoss(MetadataView before, int partition, long term) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    Object found = method.invoke(before, arguments);
                    return found instanceof ControlGroup group && group.partition() == partition
                            ? group.passOver(term - group.term()).afterLoss(FeatureLevel.NEWEST, 0)
                            : found;
                };
        return (MetadataView)
                Proxy.newProxyInstance(
                        Schemas.class.getClassLoader(),
                        new Class<?>[] {MetadataView.class},
                        handler);
    }
}
