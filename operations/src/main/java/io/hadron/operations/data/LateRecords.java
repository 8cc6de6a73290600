package io.hadron.operations.data;

import io.hadron.client.Reader;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import org.jspecify.annotations.Nullable;

/** Explains why a reader has brought no record in time. */
public final class LateRecords {
    private LateRecords() {}

    /**
     * Returns a failure that names the tier if the reader waits for it, or else gives the advice.
     */
    public static OperationFailure failure(@Nullable Reader reader, String problem, String advice) {
        String cause = reader == null ? null : reader.waitsFor();
        return cause == null
                ? new OperationFailure(FailureKind.UNAVAILABLE, problem, advice)
                : new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        problem + ": " + cause,
                        "Wait longer with --timeout, or see hadron tier status.");
    }
}
