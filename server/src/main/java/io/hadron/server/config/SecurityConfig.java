package io.hadron.server.config;

import io.hadron.core.model.SecurityMode;
import java.time.Duration;

/** The enforcement of TLS, tokens and permissions. */
public record SecurityConfig(
        @Setting(
                        value = "open",
                        doc =
                                "Must be written if a port is not on loopback. In open, a caller without a token"
                                        + " may do everything. In mixed, nodes"
                                        + " use TLS among themselves, and calls without a token or a right are"
                                        + " allowed and audited. In required, such calls are refused. Change a"
                                        + " running cluster node by node, one step at a time.")
                SecurityMode mode,
        @Setting(
                        value = "15m",
                        doc =
                                "In required, a node that cannot confirm its tokens and roles with the cluster controller"
                                        + " for this long stops serving clients. 0s turns the limit off.")
                Duration maxStale,
        @Setting(
                        value = "false",
                        doc =
                                "In required, lets a port for clients that is not on loopback go without a"
                                        + " certificate. Tokens and records are then readable on the network,"
                                        + " unless a service mesh or a tunnel encrypts them.")
                boolean allowPlain) {

    public SecurityConfig {
        if (!maxStale.isZero()) {
            Checks.range("security.maxStale", maxStale, "1s", "365d");
        }
    }
}
