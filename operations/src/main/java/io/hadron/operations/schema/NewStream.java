package io.hadron.operations.schema;

import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.StreamOptions;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.DurationText;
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
        boolean compact,
        @Nullable Duration localTime,
        @Nullable DataSize localSize) {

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
        if (localTime != null || localSize != null) {
            // The retention is the last part of the document so far.
            document +=
                    (document.contains("\nspec:\n") ? "" : "spec:\n")
                            + (document.contains("\n  retention:\n") ? "" : "  retention:\n")
                            + "    local:\n"
                            + (localTime == null
                                    ? ""
                                    : "      time: " + DurationText.format(localTime) + "\n")
                            + (localSize == null ? "" : "      size: " + localSize + "\n");
        }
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
