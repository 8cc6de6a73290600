package io.hadron.operations;

import io.hadron.client.HadronException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of an operation that can succeed in part, or that has more to tell than its JSON.
 *
 * @param notes messages for people, which follow the JSON
 * @param shortfall the kind of failure if a part is missing or refused; null = full success
 * @param failure describes the shortfall; null if the JSON or the notes do that
 */
public record Report<T>(
        T json,
        List<String> notes,
        @Nullable FailureKind shortfall,
        @Nullable RuntimeException failure) {
    public Report {
        notes = List.copyOf(notes);
    }

    public static <T> Report<T> of(T json) {
        return of(json, List.of());
    }

    public static <T> Report<T> of(T json, List<String> notes) {
        return new Report<>(json, notes, null, null);
    }

    public Report<T> withNoteIf(boolean applies, String note) {
        if (!applies) {
            return this;
        }
        List<String> all = new ArrayList<>(notes);
        all.add(note);
        return new Report<>(json, all, shortfall, failure);
    }

    public Report<T> withShortfallIf(boolean applies, FailureKind kind) {
        return applies ? new Report<>(json, notes, kind, failure) : this;
    }

    /** Adds an {@link OperationFailure} or a {@link HadronException}. */
    public Report<T> withFailure(RuntimeException cause) {
        FailureKind kind =
                switch (cause) {
                    case OperationFailure own -> own.kind();
                    case HadronException remote -> FailureKind.of(remote);
                    default -> FailureKind.FAILED;
                };
        return new Report<>(json, notes, kind, cause);
    }
}
