package io.hadron.kafka.share;

import io.hadron.proto.wire.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;

/**
 * A client's verdicts on consecutive offsets.
 *
 * @param types Kafka's numbers: one for all offsets, or one for each
 */
record Acknowledgement(long first, long last, List<Byte> types) {
    private static final byte GAP = 0;
    private static final byte RENEW = 4;

    /** By type. Every acquired offset has a record, so a "gap" there must not vanish silently. */
    private static final List<Verdict> VERDICTS =
            List.of(Verdict.REJECT, Verdict.ACK, Verdict.NACK, Verdict.REJECT, Verdict.EXTEND);

    /**
     * Offsets with one verdict, without {@code to}. A gap may name offsets that were not acquired.
     */
    record Span(long from, long to, Verdict verdict, boolean gap) {}

    /** Refuses malformed batches of one partition with an {@code ApiException}. */
    static void check(List<Acknowledgement> batches, boolean mayRenew) {
        long previous = -1;
        for (Acknowledgement batch : batches) {
            if (batch.first <= previous
                    || batch.last < batch.first
                    || batch.last == Long.MAX_VALUE) {
                throw new InvalidRequestException("acknowledged offsets must ascend");
            }
            if (batch.types.size() != 1 && batch.types.size() != batch.last - batch.first + 1) {
                throw new InvalidRequestException("a batch needs one type, or one for each offset");
            }
            if (batch.types.stream().anyMatch(type -> type < GAP || type > RENEW)
                    || (!mayRenew && batch.renews())) {
                throw new InvalidRequestException(
                        "this request cannot have that type of acknowledgement");
            }
            previous = batch.last;
        }
    }

    boolean renews() {
        return types.contains(RENEW);
    }

    List<Span> spans() {
        List<Span> spans = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= types.size(); end++) {
            byte type = types.get(start);
            if (end == types.size() || types.get(end) != type) {
                spans.add(
                        new Span(
                                first + start,
                                end == types.size() ? last + 1 : first + end,
                                VERDICTS.get(type),
                                type == GAP));
                start = end;
            }
        }
        return spans;
    }
}
