package io.hadron.core.model;

/** The hash of a password with its salt and parameters. The metadata does not look into it. */
public record PasswordHash(String encoded) {
    public static final int MAX_LENGTH = 256;

    public PasswordHash {
        Range.check("length of a password's hash", encoded.length(), 1, MAX_LENGTH);
    }

    /** Hides the hash, since it allows offline guessing. */
    @Override
    public String toString() {
        return "(hidden)";
    }
}
