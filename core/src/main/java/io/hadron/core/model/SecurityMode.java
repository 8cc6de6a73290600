package io.hadron.core.model;

import java.util.Locale;

/**
 * The strictness of a node, from the weakest to the strongest. Every mode accepts TLS, so nodes in
 * neighbouring modes work together.
 */
public enum SecurityMode {
    /** Nodes dial without TLS. Tokens and rights are ignored. */
    OPEN,
    /** Nodes dial with TLS. A call without a token or a right is allowed, and audited. */
    MIXED,
    /** Nodes accept only TLS from each other. A call without a token or a right is refused. */
    REQUIRED;

    /** The mode as it is written in settings. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns true if a node in this mode uses TLS when it dials another node. */
    public boolean dialsTls() {
        return this != OPEN;
    }

    /** Returns true if nodes in the two modes can connect in both directions. */
    public boolean worksWith(SecurityMode other) {
        return this == other || this == MIXED || other == MIXED;
    }

    public boolean isWeakerThan(SecurityMode other) {
        return compareTo(other) < 0;
    }
}
