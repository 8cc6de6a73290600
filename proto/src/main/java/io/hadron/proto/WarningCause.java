package io.hadron.proto;

/**
 * The subject of a node's warning about its security or setup. The names travel on the wire and
 * never change.
 */
public enum WarningCause {
    /** No program acts on the warning, or this version does not know the cause. */
    OTHER,
    /** A certificate expires, or its files cannot be used. */
    CERTIFICATE,
    /** Records wait for the audit stream. */
    AUDIT_UNWRITTEN,
    /** The node has no key of an Issuer, so its tokens do not work. */
    ISSUER_WITHOUT_KEYS,
    /** The keys of an Issuer cannot be fetched, and the known ones stay in use. */
    ISSUER_WITH_OLD_KEYS,
    /** An Issuer admits anybody. */
    OPEN_ISSUER,
    /** The cluster does not survive the loss of a node. */
    FEW_NODES,
    /** Streams have one replica, although the cluster could hold three. */
    ONE_REPLICA,
    /** The other nodes outvote the node's clock. */
    WRONG_CLOCK,
    /** The node acknowledges writes before their sync. */
    WEAK_SYNC,
    /** The data directory holds the token of an administrator. */
    ADMIN_TOKEN_FILE;

    /** Returns the cause with this name, or {@link #OTHER}. */
    public static WarningCause of(String name) {
        for (WarningCause cause : values()) {
            if (cause.name().equals(name)) {
                return cause;
            }
        }
        return OTHER;
    }
}
