package io.hadron.gateway.route;

import io.hadron.operations.Absent;
import io.hadron.operations.ErrorDetails;
import io.hadron.operations.data.ReceiptRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a request that has failed.
 *
 * @param result the usual answer of the route, if the request has run in part
 * @param receipts after a publish: the receipt of each record, or null if it is not confirmed
 */
public record FailureBody(
        ErrorDetails error,
        @Absent @Nullable Object result,
        @Absent @Nullable List<@Nullable ReceiptRow> receipts) {
    static FailureBody of(ErrorDetails error) {
        return new FailureBody(error, null, null);
    }

    boolean isPartial() {
        return result != null || receipts != null;
    }
}
