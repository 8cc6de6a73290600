package io.hadron.operations;

import io.hadron.client.HadronException;
import io.hadron.client.Problem;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.Set;

/** The classes of failures that scripts tell apart. Each has its own exit code. */
public enum FailureKind {
    /** An argument is wrong. */
    USAGE,
    NOT_FOUND,
    /** The state of the cluster forbids the operation. */
    CONFLICT,
    /** The operation may succeed later. */
    UNAVAILABLE,
    /** Any other failure. */
    FAILED;

    private static final Set<String> CONFLICTS =
            Set.of(
                    "DATA_LOSS_NOT_ALLOWED",
                    "STALE_REVISION",
                    "REVISION_REUSED",
                    "OTHER_BRANCH",
                    "NOT_IN_FILES",
                    "STATE_CHANGED",
                    "REQUEST_ID_REUSED",
                    "IN_USE",
                    "PROTECTED",
                    "NODE_NOT_DRAINED",
                    "ONLY_COPY",
                    "RECOVERY_NOT_POSSIBLE");

    /** Returns the kind for documents with problems: CONFLICT if all problems are conflicts. */
    public static FailureKind of(List<Problem> problems) {
        boolean conflict =
                !problems.isEmpty()
                        && problems.stream().map(Problem::code).allMatch(CONFLICTS::contains);
        return conflict ? CONFLICT : FAILED;
    }

    /** Returns the kind for a failure reported by the client. */
    public static FailureKind of(HadronException failure) {
        if (failure.code() == ErrorCode.INVALID_NAME) {
            return USAGE;
        }
        if (failure.code() == ErrorCode.TRANSACTION_ENDED) {
            return CONFLICT;
        }
        if (failure.code() == ErrorCode.ROLLED_BACK
                && failure.getCause() instanceof HadronException.Unauthorized) {
            return FAILED;
        }
        return switch (failure) {
            case HadronException.NotFound _ -> NOT_FOUND;
            case HadronException.Conflict _ -> CONFLICT;
            case HadronException.Unavailable _, HadronException.TimedOut _ -> UNAVAILABLE;
            case HadronException.InvalidDdl ddl -> of(ddl.problems());
            case HadronException.Invalid _,
                    HadronException.OutOfRange _,
                    HadronException.StaleDelivery _,
                    HadronException.Unauthorized _,
                    HadronException.Closed _,
                    HadronException.Defect _ ->
                    FAILED;
        };
    }
}
