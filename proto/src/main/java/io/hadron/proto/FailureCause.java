package io.hadron.proto;

/**
 * Tells apart failures that share an {@link ErrorCode}, so that no program reads a message. The
 * names travel on the wire and never change. New ones may come at any time.
 */
public enum FailureCause {
    /** The code says all, or this version does not know the cause. */
    NONE,
    /** The caller has sent no token, or a text that cannot be one. */
    NO_TOKEN,
    /** The HTTP gateway has found no valid token or session in a request. */
    NOT_SIGNED_IN,
    /** The handshake has failed, or the node demands TLS. The node has checked no token. */
    TLS,
    /** A namespace has reached its disk quota. The disk itself may have room. */
    DISK_QUOTA,
    /** A node was asked to remove itself. */
    SELF_REMOVAL,
    /** The node's version does not know an order for instances. */
    UNKNOWN_ORDER,
    /** The progress of an instance does not fit the newest revision of its pipeline. */
    UNFIT_REVISION,
    /** A stage is done, and only its notices are dropped. */
    NOTICES_DROPPED,
    /** The stream to create exists with other settings. */
    STREAM_DIFFERS,
    /** New mirrors would replace objects that hold data. */
    MIRROR_LOSSES,
    /** An object has changed while a backup chose its point. */
    SCHEMA_CHANGED,
    /** A seek still searches for delayed messages. The same request continues the search. */
    SEEK_UNFINISHED,
    /** The records are in the tier, which is slow or cannot be reached. */
    TIER_WAIT,
    /** A file of the tier is missing or corrupt. Reads work again when it is put back. */
    TIER_DAMAGED;

    /** Returns the cause with this name, or {@link #NONE}. */
    public static FailureCause of(String name) {
        for (FailureCause cause : values()) {
            if (cause.name().equals(name)) {
                return cause;
            }
        }
        return NONE;
    }
}
