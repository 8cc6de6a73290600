package io.hadron.operations.backup.restore;

import io.hadron.core.model.StreamSpec;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Manifest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The flags of a restore. Streams have the form {@code namespace/name}.
 *
 * @param at null = the newest point
 * @param streams empty = everything
 * @param as another name for the only stream
 * @param replicas null = as saved
 * @param keepAll whether to drop {@code retention.time} and {@code retention.size}
 * @param ignoreSpace whether to begin although the disks seem too small
 * @param access whether to revive users, tokens and issuers; null = not chosen
 * @param noTier whether to drop {@code retention.local}
 * @param acceptLoss whether to pass the records that damage has taken
 */
public record RestoreOptions(
        @Nullable Instant at,
        List<String> streams,
        @Nullable String as,
        @Nullable Integer replicas,
        boolean keepAll,
        boolean ignoreSpace,
        @Nullable Boolean access,
        boolean noTier,
        boolean acceptLoss) {
    public RestoreOptions(
            @Nullable Instant at,
            List<String> streams,
            @Nullable String as,
            @Nullable Integer replicas,
            boolean keepAll) {
        this(at, streams, as, replicas, keepAll, false, null, false, false);
    }

    public RestoreOptions {
        streams = List.copyOf(new TreeSet<>(streams));
        if (as != null && streams.size() != 1) {
            throw OperationFailure.usage(
                    "--as needs exactly one --stream",
                    "write --stream shop/orders --as shop/orders-old");
        }
        if (as != null && (as.contains("~") || as.startsWith("_"))) {
            throw OperationFailure.usage(
                    "the name " + as + " is reserved", "choose another name for --as");
        }
        if (replicas != null && (replicas < 1 || replicas > StreamSpec.MAX_REPLICAS)) {
            throw OperationFailure.usage(
                    "--replicas is " + replicas,
                    "use a number from 1 to " + StreamSpec.MAX_REPLICAS);
        }
    }

    /** Names a restore by all that decides on its records. The point's time is for people. */
    String tag(Manifest point) {
        String identity = point.sha256() + streams + as + keepAll + (noTier ? " no tier" : "");
        return point.time()
                + " "
                + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
    }
}
