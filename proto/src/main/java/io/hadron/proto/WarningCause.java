package io.hadron.proto;

/**
 * The subject of a node's warning about its security. The names travel on the wire and never
 * change.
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
    OPEN_ISSUER;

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
