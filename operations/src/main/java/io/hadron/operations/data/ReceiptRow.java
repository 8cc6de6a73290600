package io.hadron.operations.data;

import io.hadron.client.Receipt;
import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The place of a published record.
 *
 * @param stream the name with its namespace
 * @param duplicate true if the stream had the record already, and did not store it again
 * @param transaction the id of the transaction, if the records were published atomically
 */
public record ReceiptRow(
        String stream,
        int partition,
        long offset,
        boolean duplicate,
        @Absent @Nullable String transaction) {
    public static ReceiptRow of(Receipt receipt) {
        return of(receipt, null);
    }

    public static ReceiptRow of(Receipt receipt, @Nullable String transaction) {
        return new ReceiptRow(
                receipt.stream(),
                receipt.partition(),
                receipt.offset(),
                receipt.duplicate(),
                transaction);
    }
}
