package io.hadron.operations.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Committed;
import io.hadron.client.Receipt;
import io.hadron.operations.Json;

/** Receipts as JSON with stable field names. */
public final class ReceiptJson {

    private ReceiptJson() {}

    public static ObjectNode of(Receipt receipt) {
        return Json.object()
                .put("stream", receipt.stream())
                .put("partition", receipt.partition())
                .put("offset", receipt.offset())
                .put("duplicate", receipt.duplicate());
    }

    public static ObjectNode of(Receipt receipt, Committed transaction) {
        return of(receipt).put("transaction", transaction.id());
    }

    /** Returns the answer for a caller who wants no single receipts. */
    public static ObjectNode summary(String stream, long published, double seconds) {
        return Json.object()
                .put("stream", stream)
                .put("published", published)
                .put("seconds", Math.round(seconds * 1000) / 1000.0);
    }
}
