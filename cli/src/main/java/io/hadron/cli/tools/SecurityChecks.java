package io.hadron.cli.tools;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.SecurityStatus;
import java.util.List;
import java.util.stream.Stream;

/** The findings of {@code doctor} about the security settings of the nodes. */
final class SecurityChecks {
    private static final String NAME = "security";

    private SecurityChecks() {}

    static List<Check> of(Admin admin) {
        try {
            return admin.security().nodes().stream().flatMap(SecurityChecks::ofNode).toList();
        } catch (HadronException e) {
            return List.of(Check.warn(NAME, "not checked: " + e.fault().message(), e.advice()));
        }
    }

    private static Stream<Check> ofNode(SecurityStatus.Node node) {
        String name = "node " + node.id();
        if (!node.silence().isEmpty()) {
            return Stream.of(
                    Check.warn(
                            NAME,
                            name + " was not checked: " + node.silence(),
                            "hadron node list"));
        }
        if (node.warnings().isEmpty()) {
            return Stream.of(Check.ok(NAME, name + ": security.mode is " + node.mode()));
        }
        return node.warnings().stream()
                .map(warning -> Check.warn(NAME, name + ": " + warning.text(), warning.advice()));
    }
}
