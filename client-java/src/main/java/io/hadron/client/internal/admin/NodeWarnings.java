package io.hadron.client.internal.admin;

import io.hadron.client.internal.net.OlderNodeTexts;
import io.hadron.proto.WarningCause;
import io.hadron.proto.wire.NodeSecurity;
import java.util.List;
import java.util.stream.Stream;

/**
 * The warnings of one node about its security and setup, with their causes.
 *
 * @param silence the reason why the node has not answered, or empty
 */
public record NodeWarnings(String node, String silence, List<Warning> warnings) {
    /**
     * One warning.
     *
     * @param issuer the name of the Issuer that it concerns; empty = none
     */
    public record Warning(WarningCause cause, String issuer, String text, String advice) {}

    static NodeWarnings of(NodeSecurity node) {
        return new NodeWarnings(
                Integer.toString(node.getNode()),
                node.getSilence(),
                Stream.concat(node.getWarningsList().stream(), node.getRisksList().stream())
                        .map(OlderNodeTexts::completed)
                        .map(one ->
                                new Warning(
                                        WarningCause.of(one.getCause()),
                                        one.getIssuer(),
                                        one.getText(),
                                        one.getAdvice()))
                        .toList());
    }
}
