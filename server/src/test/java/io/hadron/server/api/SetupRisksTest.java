package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.wire.SettingWarning;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.node.StartedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupRisksTest {
    private static final NodeId SELF = new NodeId(1);

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, localhost:7400, ''",
        "0.0.0.0, localhost:7400, ''",
        "0.0.0.0, node-1:7400, FEW_NODES WEAK_SYNC ADMIN_TOKEN_FILE"
    })
    void onlyANodeForOtherMachinesIsHeldToProduction(
            String host, String address, String causes, @TempDir Path data) throws IOException {
        Files.writeString(data.resolve("admin-token"), "secret");
        ServerConfig config =
                ConfigLoader.parse(
                        "test",
                        "{node: {data: '%s'}, listen: {host: %s}, security: {mode: open}, storage: {sync: os}}"
                                .formatted(data, host));
        var started =
                new MetadataCommand.NodeStarted(
                        new UUID(1, 1), SELF, address, new UUID(2, 1), 1, 1_000);
        MetadataState state = after(MetadataState.genesis(), started);

        List<SettingWarning> risks = SetupRisks.of(config, state, SELF, Duration.ZERO);
        assertThat(String.join(" ", risks.stream().map(SettingWarning::getCause).toList()))
                .isEqualTo(causes);
    }

    @Test
    void oneReplicaIsARiskOnlyWhereThreeFit() {
        assertThat(risksWithOneReplica(List.of(SELF))).isEmpty();
        assertThat(risksWithOneReplica(List.of(SELF, new NodeId(2), new NodeId(3))))
                .extracting(SettingWarning::getText)
                .containsExactly(
                        "1 stream has only one replica, so a lost disk loses records: default/orders.");
    }

    @Test
    void aWrongClockIsNamedAlsoOnLoopback() {
        MetadataState state = StartedNodes.of(List.of(SELF));
        assertThat(SetupRisks.of(ServerConfig.defaults(), state, SELF, Duration.ofMinutes(-7)))
                .extracting(SettingWarning::getText)
                .containsExactly("The clock of node 1 is 7 minutes behind the cluster's time.");
    }

    private static List<SettingWarning> risksWithOneReplica(List<NodeId> nodes) {
        var orders =
                new DesiredObject(
                        QualifiedName.parse("default/orders"),
                        Labels.NONE,
                        StreamSpec.standard(),
                        Origin.NONE);
        var changes = ChangeSet.apply("", List.of(orders), ChangeSet.Options.NONE);
        MetadataState state =
                after(StartedNodes.of(nodes), MetadataCommand.ApplyChangeSet.of(changes, 2_000));
        return SetupRisks.of(ServerConfig.defaults(), state, SELF, Duration.ZERO);
    }

    private static MetadataState after(MetadataState state, MetadataCommand command) {
        return MetadataMachine.apply(state, state.version() + 1, command).state();
    }
}
