package io.hadron.raft;

import io.hadron.core.model.SecurityMode;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/**
 * Mutual TLS between the controllers of a cluster. The port accepts TLS in every mode.
 *
 * @param mode decides whether this node dials with TLS, and whether it accepts plain connections
 * @param keys may block; in {@code open} it is not called before the first TLS connection
 */
public record ControllerTls(SecurityMode mode, Supplier<Keys> keys) {

    /** The key of this node, and the judge of other nodes' keys. */
    public record Keys(KeyManager own, TrustManager others) {}
}
