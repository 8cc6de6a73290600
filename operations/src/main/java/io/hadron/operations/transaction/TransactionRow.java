package io.hadron.operations.transaction;

import io.hadron.client.admin.TransactionInfo;
import io.hadron.operations.OneOf;
import java.util.List;
import java.util.Locale;

/**
 * A transaction as its controller sees it. Of a finished one, only the id and the state are known.
 *
 * @param id such as {@code 2-0000004f1c}
 * @param state only an open transaction can be rolled back; the outcome of a forgotten one is no
 *     longer stored
 * @param ageMs the time since its start, or since its controller got a new leader
 * @param client the name and address of its client; empty = unknown, like the counts, after a
 *     change of leaders
 * @param records the number of records that it has published
 * @param acks the number of messages that it has acknowledged
 * @param waitsFor why it is not finished, for people; empty = it is
 * @param participants its partitions and their groups; in a list only the first five
 */
public record TransactionRow(
        String id,
        @OneOf({"open", "deciding", "committing", "committed", "rolled back", "forgotten"})
                String state,
        long ageMs,
        String client,
        long records,
        long acks,
        String waitsFor,
        List<String> participants) {
    static TransactionRow of(TransactionInfo info) {
        return new TransactionRow(
                info.id(),
                info.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                info.age().toMillis(),
                info.client(),
                info.records(),
                info.acks(),
                info.waitsFor(),
                info.participants());
    }
}
