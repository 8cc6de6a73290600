package io.hadron.server.config;

import io.hadron.core.model.SecurityMode;
import io.hadron.proto.WarningCause;
import java.util.ArrayList;
import java.util.List;

/**
 * A setting that leaves a node unprotected. The node logs it at each start, and doctor shows it.
 *
 * @param issuer the name of the Issuer that it concerns; empty = none
 */
public record SecurityWarning(WarningCause cause, String issuer, String text, String advice) {
    public SecurityWarning(String text, String advice) {
        this(WarningCause.OTHER, "", text, advice);
    }

    public static List<SecurityWarning> of(ServerConfig config) {
        List<SecurityWarning> warnings = new ArrayList<>();
        SecurityMode mode = config.security().mode();
        List<String> exposed = config.portsOffLoopback();
        if (mode != SecurityMode.REQUIRED && !exposed.isEmpty()) {
            warnings.add(
                    new SecurityWarning(
                            "security.mode is "
                                    + mode.word()
                                    + ": other machines can use "
                                    + String.join(", ", exposed)
                                    + " without a token",
                            "see the next step with: hadron cluster secure"));
        }
        if (mode == SecurityMode.REQUIRED && !config.listen().tls().isSet()) {
            warnings.add(
                    new SecurityWarning(
                            "listen.tls is not set: the tokens, passwords and records of clients are"
                                    + " not encrypted",
                            "set listen.tls; hadron certs create makes the files"));
        }
        if (config.cluster().secrets().size() > 1) {
            warnings.add(
                    new SecurityWarning(
                            "cluster.otherSecret is set: two secrets admit a node",
                            "remove it when all nodes have the new cluster.secret"));
        }
        return warnings;
    }
}
