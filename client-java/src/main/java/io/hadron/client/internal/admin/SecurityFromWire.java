package io.hadron.client.internal.admin;

import io.hadron.client.admin.SecurityStatus;
import io.hadron.proto.wire.AnonymousCredential;
import io.hadron.proto.wire.NodeSecurity;
import io.hadron.proto.wire.SecurityResponse;
import io.hadron.proto.wire.ToleratedCaller;
import java.time.Duration;
import java.time.Instant;

/** Converts the answers about a cluster's security. */
final class SecurityFromWire {
    private SecurityFromWire() {}

    static SecurityStatus status(SecurityResponse status) {
        return new SecurityStatus(
                status.getAvailable(),
                status.getSecured(),
                status.getNodesList().stream().map(SecurityFromWire::node).toList(),
                status.getDetailed(),
                status.getAnonymousList().stream().map(SecurityFromWire::credential).toList(),
                status.getAnonymousOmitted());
    }

    private static SecurityStatus.Node node(NodeSecurity node) {
        return new SecurityStatus.Node(
                Integer.toString(node.getNode()),
                node.getMode(),
                node.getSilence(),
                node.getTls(),
                node.getWarningsList().stream()
                        .map(one -> new SecurityStatus.Warning(one.getText(), one.getAdvice()))
                        .toList(),
                node.getCallersList().stream().map(SecurityFromWire::caller).toList(),
                node.getCallersOmitted());
    }

    private static SecurityStatus.Caller caller(ToleratedCaller caller) {
        return new SecurityStatus.Caller(
                caller.getCaller(),
                caller.getClient(),
                caller.getHost(),
                caller.getOperation(),
                caller.getReason(),
                caller.getCount(),
                Duration.ofMillis(caller.getAgoMs()),
                caller.getConnected());
    }

    private static SecurityStatus.Credential credential(AnonymousCredential made) {
        return new SecurityStatus.Credential(
                made.getId(), made.getRolesList(), Instant.ofEpochMilli(made.getCreatedMs()));
    }
}
