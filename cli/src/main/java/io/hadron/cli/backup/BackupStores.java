package io.hadron.cli.backup;

import io.hadron.objectstore.DirectoryStore;
import io.hadron.objectstore.ObjectStore;
import io.hadron.objectstore.S3ObjectStore;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.InterruptedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Opens the store that a command line names. */
public final class BackupStores {
    private static final Pattern URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:/|(?i:s3:)");
    private static final String FORMS = "Name a directory, or s3://bucket/prefix.";

    private BackupStores() {}

    /**
     * Checks the arguments, without touching the store.
     *
     * @param environment the source of the {@code AWS_} variables
     * @param say receives a line for each long wait
     */
    public static ObjectStore open(
            String destination,
            @Nullable String endpoint,
            Map<String, String> environment,
            Consumer<String> say) {
        if (destination.startsWith(S3ObjectStore.SCHEME)) {
            try {
                return S3ObjectStore.open(destination, endpoint, environment, say);
            } catch (InterruptedIOException e) {
                throw new OperationFailure(
                        FailureKind.FAILED, "the command was interrupted", "run it again", e);
            }
        }
        if (destination.isBlank() || URL.matcher(destination).lookingAt()) {
            throw OperationFailure.usage("'" + destination + "' is not a place for backups", FORMS);
        }
        if (endpoint != null) {
            throw OperationFailure.usage(
                    "--endpoint is for S3, but '" + destination + "' is a directory",
                    "Write s3://bucket/prefix, or leave out --endpoint.");
        }
        try {
            return new DirectoryStore(Path.of(destination));
        } catch (InvalidPathException e) {
            throw OperationFailure.usage(
                    "'" + destination + "' is not a path: " + e.getReason(), FORMS);
        }
    }
}
