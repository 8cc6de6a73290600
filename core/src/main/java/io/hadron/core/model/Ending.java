package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * How a transaction ended, as its participants see it. All endings but the first drop its records.
 */
public enum Ending {
    /** The named records become visible, and the locked messages are acked. */
    COMMITTED(1),
    /** The client knows of the rollback. It holds the locked messages again and settles them. */
    WITHDRAWN(2),
    /**
     * The client or the controller was lost. The messages are due at once, and the attempt does not
     * count.
     */
    LOST(3),
    /**
     * The time limit or an operator ended it. The messages are due at once, and the attempt counts.
     */
    REVOKED(4);

    private final int code;

    Ending(int code) {
        this.code = code;
    }

    /** The number in logs and messages. */
    public int code() {
        return code;
    }

    /** Returns the ending with this code, or null. */
    public static @Nullable Ending of(int code) {
        for (Ending ending : values()) {
            if (ending.code == code) {
                return ending;
            }
        }
        return null;
    }
}
