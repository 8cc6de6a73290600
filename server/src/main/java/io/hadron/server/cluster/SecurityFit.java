package io.hadron.server.cluster;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.wire.JoinAnswer;
import io.hadron.proto.wire.JoinBody;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node's security mode fits its cluster. A node that was down has old metadata,
 * so the newest answer of another member replaces them. Thread-safe.
 */
public final class SecurityFit {

    /** The reason why a node must not start. */
    public record Misfit(String message, String advice) {}

    private final SecurityMode mode;
    private final Set<SecurityMode> running = EnumSet.noneOf(SecurityMode.class);
    private long version;
    private int level;
    private boolean required;

    public SecurityFit(SecurityMode mode, MetadataView known) {
        this.mode = mode;
        this.version = known.version();
        // A new node has no metadata yet.
        this.level = known.clusterId() == null ? FeatureLevel.NEWEST : known.featureLevel();
        this.required = known.access().required();
    }

    /** Judges a node that wants to join. Returns null if it fits. */
    public static @Nullable Misfit ofNewNode(JoinBody request, MetadataView cluster) {
        SecurityFit fit = new SecurityFit(read(request.getSecurityMode()), cluster);
        cluster.nodes().stream()
                .filter(node -> node.isUp() && node.session() > 0)
                .forEach(node -> fit.running.add(registered(cluster, node.id())));
        return fit.misfit();
    }

    /** The mode that a member has registered. A member without one is open. */
    public static SecurityMode registered(MetadataView cluster, NodeId node) {
        return Objects.requireNonNullElse(cluster.access().securityMode(node), SecurityMode.OPEN);
    }

    /** Older builds send no mode. */
    private static SecurityMode read(String word) {
        return Stream.of(SecurityMode.values())
                .filter(known -> known.word().equals(word))
                .findAny()
                .orElse(SecurityMode.OPEN);
    }

    synchronized void hear(JoinAnswer member) {
        if (member.getMetadataVersion() > version) {
            version = member.getMetadataVersion();
            level = member.getFeatureLevel();
            required = member.getSecurityRequired();
        }
        if (!member.getSecurityMode().isEmpty()) {
            running.add(read(member.getSecurityMode()));
        }
    }

    /** Returns null if the mode fits. */
    public synchronized @Nullable Misfit misfit() {
        String setting = "security.mode is " + mode.word();
        if (mode != SecurityMode.OPEN && level < FeatureLevel.ACCESS) {
            return new Misfit(
                    setting
                            + ", which needs feature level "
                            + FeatureLevel.ACCESS
                            + ", but the cluster is at level "
                            + level,
                    "Start all nodes with this version and security.mode: open, run hadron cluster"
                            + " upgrade, then change the mode.");
        }
        if (required && mode.isWeakerThan(SecurityMode.REQUIRED)) {
            return new Misfit(
                    setting + ", but the cluster is secured: all its nodes were in required",
                    "Start with security.mode: required. To weaken the cluster, then run hadron cluster"
                            + " secure --undo, and change the mode again. If that was done while this"
                            + " node was down, start another node first.");
        }
        for (SecurityMode other : running) {
            if (!mode.worksWith(other)) {
                return new Misfit(
                        setting + ", but another node runs in " + other.word(),
                        "Start with security.mode: mixed. Go on when all nodes have that mode.");
            }
        }
        return null;
    }
}
