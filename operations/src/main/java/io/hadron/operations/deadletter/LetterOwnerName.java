package io.hadron.operations.deadletter;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The owner of dead letters.
 *
 * @param group as namespace/name, if the letters are those of a group
 * @param pipeline as namespace/name, if the letters are those of a pipeline
 */
public record LetterOwnerName(@Absent @Nullable String group, @Absent @Nullable String pipeline) {

    static LetterOwnerName of(LetterOwner owner) {
        return owner.pipeline()
                ? new LetterOwnerName(null, owner.fullName())
                : new LetterOwnerName(owner.fullName(), null);
    }
}
