package io.hadron.control.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class DiskQuotasTest {
    private static final DataSize QUOTA = DataSize.ofMib(1);

    private final DiskQuotas quotas = new DiskQuotas();
    private MetadataState state = MetadataState.genesis();

    @Test
    void acceptedWorkHasABoundedMarginEvenFarAboveTheQuota() {
        UUID cluster = new UUID(1, 1);
        var profile =
                new NodeProfile(
                        "host:1",
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("", FeatureLevel.TEAMS, 1));
        run(new MetadataCommand.NodeStarted(cluster, new NodeId(1), profile, cluster, 1, 1, 0));
        run(new MetadataCommand.RaiseLevel(cluster, FeatureLevel.TEAMS, 0));
        var limited =
                new DesiredObject(
                        NamespaceName.DEFAULT.value(),
                        Labels.NONE,
                        new NamespaceSpec(null, QUOTA),
                        Origin.NONE);
        run(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", List.of(limited), ChangeSet.Options.NONE), 0));
        ObjectId id = Objects.requireNonNull(state.namespace(NamespaceName.DEFAULT)).id();

        long spent = QUOTA.bytes() + DiskQuotas.LEAST_MARGIN_BYTES;
        quotas.measuredAtStart(id, spent - 1, QUOTA);
        assertThat(takes(true)).accepts("s");
        quotas.measured(id, spent, QUOTA);
        assertThat(takes(true)).as("a restart brings no new margin").rejects("s");
        quotas.measured(id, 0, QUOTA);
        quotas.appended(state, QualifiedName.parse("s"), (int) spent);
        assertThat(takes(true)).as("the margin ends before the next measurement").rejects("s");
        quotas.measured(id, 0, QUOTA);

        quotas.measured(id, 1L << 40, QUOTA);
        assertThat(takes(false))
                .accepts("connector~c~1~tasks", "other/s")
                .rejects("s", "plugin~p~1~chunks");
        assertThat(takes(true)).accepts("s");

        quotas.measured(id, (1L << 40) + DiskQuotas.LEAST_MARGIN_BYTES, QUOTA);
        assertThat(takes(true)).accepts(Owned.REPORTS).rejects("s", "connector~c~1~tasks");
    }

    private Predicate<String> takes(boolean finishes) {
        return stream -> quotas.refusal(state, QualifiedName.parse(stream), () -> finishes) == null;
    }

    private void run(MetadataCommand command) {
        state = MetadataMachine.apply(state, state.version() + 1, command).state();
    }
}
