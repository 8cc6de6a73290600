package io.hadron.client.internal.admin;

import io.hadron.client.internal.net.OlderNodeTexts;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.ExplainResponse;
import org.jspecify.annotations.Nullable;

/**
 * An {@link io.hadron.client.admin.Explanation} with the obstacle that its text names.
 *
 * @param blockedBy the offset of the earlier message of its key that it waits for
 * @param transaction the id of the transaction that it waits for
 */
public record ExplainedMessage(
        String reason, String text, @Nullable Long blockedBy, @Nullable String transaction) {
    static ExplainedMessage of(ExplainResponse sent) {
        ExplainResponse response = OlderNodeTexts.completed(sent);
        return new ExplainedMessage(
                response.getReason(),
                response.getText(),
                response.hasBlockedBy() ? response.getBlockedBy() : null,
                response.getTransaction() == 0
                        ? null
                        : TransactionIds.text(response.getTransaction()));
    }
}
