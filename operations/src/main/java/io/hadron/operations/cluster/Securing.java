package io.hadron.operations.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.admin.SecurityStatus;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.util.function.Supplier;

/** Shows the way of a cluster from open to secured. */
public final class Securing {
    private Securing() {}

    public static SecurityReport status(Call call) {
        SecurityStatus status = ask(call.admin()::security);
        return SecurityReport.of(status, SecuringStep.next(status));
    }

    /** Lets nodes start in weaker modes again. */
    public static SecurityReport undo(Call call) {
        return SecurityReport.of(ask(call.admin()::undoSecured), SecuringStep.AFTER_UNDO);
    }

    private static SecurityStatus ask(Supplier<SecurityStatus> question) {
        try {
            return question.get();
        } catch (HadronException.Defect e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw OperationFailure.failed(
                    "the answering node is too old for security modes", SecuringStep.UPGRADE);
        }
    }
}
