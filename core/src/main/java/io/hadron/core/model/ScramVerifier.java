package io.hadron.core.model;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The keys with which a node checks a token by SCRAM. The core does not look into them. */
public final class ScramVerifier {
    public static final int BYTES = 192;

    /** The verifier of a token that cannot be used with SCRAM. */
    public static final ScramVerifier NONE = new ScramVerifier(new byte[0]);

    private final byte[] keys;

    private ScramVerifier(byte[] keys) {
        this.keys = keys;
    }

    /** Returns {@link #NONE} for an empty array. */
    public static ScramVerifier of(byte[] keys) {
        if (keys.length != 0 && keys.length != BYTES) {
            throw new IllegalArgumentException(
                    "a SCRAM verifier has " + BYTES + " bytes, found " + keys.length);
        }
        return keys.length == 0 ? NONE : new ScramVerifier(keys.clone());
    }

    public boolean isPresent() {
        return keys.length > 0;
    }

    public byte[] bytes() {
        return keys.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScramVerifier that && Arrays.equals(keys, that.keys);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(keys);
    }

    @Override
    public String toString() {
        return isPresent() ? "hidden" : "none";
    }
}
