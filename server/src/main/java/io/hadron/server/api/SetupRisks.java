package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.text.Plural;
import io.hadron.proto.WarningCause;
import io.hadron.proto.wire.SettingWarning;
import io.hadron.server.auth.AdminTokenFiles;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ServerConfig;
import io.hadron.storage.SyncMode;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The ways in which a node sees its cluster unfit for production. They become findings. */
final class SetupRisks {
    private static final int SAFE_NODES = 3;
    private static final int MAX_NAMED = 3;

    private SetupRisks() {}

    static List<SettingWarning> of(
            ServerConfig config, MetadataView view, NodeId self, Duration clockError) {
        List<SettingWarning> found = new ArrayList<>();
        if (!clockError.isZero()) {
            found.add(
                    risk(
                            WarningCause.WRONG_CLOCK,
                            "The clock of node %s is %s %s the cluster's time."
                                    .formatted(
                                            self,
                                            Plural.of(clockError.abs().toMinutes(), "minute"),
                                            clockError.isNegative() ? "behind" : "ahead of"),
                            "Correct it, and check the time service of its machine."));
        }
        if (view.nodes().size() >= SAFE_NODES) {
            addSingleReplicas(found, view);
        }
        NodeInfo own = view.node(self);
        if (own != null && servesOtherMachines(config, own)) {
            addSetup(found, config, view.nodes().size(), self);
        }
        return found;
    }

    /** A container for development listens on all interfaces, but advertises localhost. */
    private static boolean servesOtherMachines(ServerConfig config, NodeInfo own) {
        HostPort advertised = HostPort.inProperty(own.profile().address());
        return !HostPort.isLocal(config.listen().host())
                && advertised != null
                && !advertised.isLocal();
    }

    private static void addSetup(
            List<SettingWarning> found, ServerConfig config, int nodes, NodeId self) {
        if (nodes < SAFE_NODES) {
            found.add(
                    risk(
                            WarningCause.FEW_NODES,
                            "The cluster has only "
                                    + Plural.of(nodes, "node")
                                    + ", so it does not survive the loss of one.",
                            "Run at least three nodes that do not fail together."));
        }
        if (config.storage().sync() != SyncMode.ALWAYS) {
            found.add(
                    risk(
                            WarningCause.WEAK_SYNC,
                            "Node "
                                    + self
                                    + " acknowledges writes before they are on disk, so a power cut can lose them.",
                            "Set storage.sync: always."));
        }
        if (Files.exists(new AdminTokenFiles(config.node().data()).registered())) {
            found.add(
                    risk(
                            WarningCause.ADMIN_TOKEN_FILE,
                            "The data directory of node "
                                    + self
                                    + " holds an administrator's token in plain text, in the file admin-token.",
                            "Move the file to a safe place, or delete it if you have another administrator."));
        }
    }

    private static void addSingleReplicas(List<SettingWarning> found, MetadataView view) {
        List<String> names =
                view.streams().stream()
                        .filter(stream ->
                                stream.spec().replicas() == 1
                                        && !stream.name().name().isOwned()
                                        && !stream.name().namespace().equals(NamespaceName.SYSTEM))
                        .map(stream -> stream.name().toString())
                        .toList();
        if (!names.isEmpty()) {
            found.add(
                    risk(
                            WarningCause.ONE_REPLICA,
                            Plural.of(names.size(), "stream has", "streams have")
                                    + " only one replica, so a lost disk loses records: "
                                    + String.join(", ", names.stream().limit(MAX_NAMED).toList())
                                    + (names.size() > MAX_NAMED ? " and others." : "."),
                            "Set replicas: 3."));
        }
    }

    private static SettingWarning risk(WarningCause cause, String text, String advice) {
        return SettingWarning.newBuilder()
                .setCause(cause.name())
                .setText(text)
                .setAdvice(advice)
                .build();
    }
}
