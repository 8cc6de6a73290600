package io.hadron.operations.backup.format;

import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import org.jspecify.annotations.Nullable;

/** A file of a backup that is missing, damaged, foreign, or of a newer format. */
public final class BadFile extends RuntimeException {
    public static final String SALVAGE_ADVICE =
            ". If only older points or records are damaged, backup restore --accept-loss restores the intact records";

    private static final long serialVersionUID = 1L;

    /** The kinds of bad files. */
    public enum Reason {
        MISSING,
        DAMAGED,
        FOREIGN,
        NEWER
    }

    private final String file;
    private final Reason reason;

    BadFile(String file, Reason reason, String problem) {
        super((file + " " + problem).replaceAll("\\p{Cc}", "?"));
        this.file = file;
        this.reason = reason;
    }

    static BadFile missing(String file) {
        return new BadFile(file, Reason.MISSING, "is missing");
    }

    public static BadFile damaged(String file, @Nullable String detail) {
        return new BadFile(file, Reason.DAMAGED, "is damaged: " + detail);
    }

    static BadFile foreign(String file, String problem) {
        return new BadFile(file, Reason.FOREIGN, problem);
    }

    /** Returns the name below the destination. */
    public String file() {
        return file;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns true if the file was a part of this backup, and has lost its contents. */
    public boolean isDamage() {
        return reason == Reason.MISSING || reason == Reason.DAMAGED;
    }

    /** Returns true for a foreign file that cannot be a part of any point, such as a note. */
    public boolean isUnrelated() {
        return reason == Reason.FOREIGN
                && !file.endsWith(".manifest.json")
                && !file.endsWith(".pack");
    }

    /** Returns the failure of a command that needs the file. */
    public OperationFailure failure() {
        String advice =
                switch (reason) {
                    case MISSING, DAMAGED ->
                            "put the file back from a copy, or choose with --at a point that verify does not list as affected"
                                    + SALVAGE_ADVICE;
                    case FOREIGN ->
                            "a destination holds the backups of one cluster and nothing else: check DEST, or move the file away";
                    case NEWER -> "use the version of Hadron that wrote it, or a newer one";
                };
        return new OperationFailure(
                reason == Reason.FOREIGN ? FailureKind.CONFLICT : FailureKind.FAILED,
                String.valueOf(getMessage()),
                advice,
                this);
    }
}
