package io.hadron.operations.schema;

import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.StreamOptions;
import io.hadron.core.model.Dedupe;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A stream to create; null = the default of a setting.
 *
 * @param ids the kind of ids of an OutTable stream
 */
public record NewStream(
        ObjectRef ref,
        @Nullable Integer partitions,
        @Nullable Integer replicas,
        @Nullable Duration retention,
        Dedupe.@Nullable IdKind ids,
        boolean compact) {
    /** Returns the stream's document as YAML. */
    public String document() {
        String document =
                new StreamOptions(
                                positive("--partitions", partitions),
                                positive("--replicas", replicas),
                                retention,
                                0,
                                0,
                                compact)
                        .document(ref.namespace(), ref.name());
        if (ids != null) {
            document +=
                    (document.contains("\nspec:\n") ? "" : "spec:\n")
                            + "  type: OutTable\n  dedupe:\n    ids: "
                            + ids.text()
                            + "\n";
        }
        return document;
    }

    private static int positive(String option, @Nullable Integer given) {
        if (given != null && given < 1) {
            throw OperationFailure.usage(
                    option + " must be at least 1", "leave it out for the default");
        }
        return given == null ? 0 : given;
    }
}
