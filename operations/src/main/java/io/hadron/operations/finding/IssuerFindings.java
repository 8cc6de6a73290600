package io.hadron.operations.finding;

import io.hadron.client.internal.admin.NodeWarnings;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.proto.WarningCause;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the nodes' warnings about Issuers into one finding for each Issuer and kind. */
final class IssuerFindings {

    private IssuerFindings() {}

    static List<Finding> of(List<NodeWarnings> nodes) {
        Map<String, Finding> found = new LinkedHashMap<>();
        for (NodeWarnings node : nodes) {
            for (NodeWarnings.Warning warning : node.warnings()) {
                Finding finding = finding(node.node(), warning);
                if (finding != null) {
                    found.merge(
                            finding.kind() + finding.object(),
                            finding,
                            (first, next) -> next.critical() && !first.critical() ? next : first);
                }
            }
        }
        return List.copyOf(found.values());
    }

    private static @Nullable Finding finding(String node, NodeWarnings.Warning warning) {
        String object = "Issuer/" + warning.issuer();
        Finding finding =
                switch (warning.cause()) {
                    case ISSUER_WITHOUT_KEYS, ISSUER_WITH_OLD_KEYS ->
                            Kind.ISSUER_WITHOUT_KEYS
                                    .at(object, "On node " + node + ", " + warning.text() + ".")
                                    .criticalIf(
                                            warning.cause() == WarningCause.ISSUER_WITHOUT_KEYS);
                    case OPEN_ISSUER -> Kind.OPEN_ISSUER.at(object, warning.text() + ".");
                    default -> null;
                };
        return finding == null
                ? null
                : finding.advise(
                        "An administrator must " + warning.advice() + ".",
                        "hadron get issuer " + warning.issuer() + " -o yaml");
    }
}
