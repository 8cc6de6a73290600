package io.hadron.control.stream;

import io.hadron.control.session.Failures;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.ids.BatchIds;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.IdVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the verdicts on the ids of a batch into the answer for its producer. */
final class IdRefusals {
    private final StreamController partition;
    private final IdState ids;

    IdRefusals(StreamController partition, IdState ids) {
        this.partition = partition;
        this.ids = ids;
    }

    /**
     * Returns the refusal of the whole batch if another open transaction holds one of its ids, or
     * null.
     */
    @Nullable Failure held(BatchInfo batch, List<BatchIds.Verdict> verdicts) {
        for (BatchIds.Verdict verdict : verdicts) {
            Intent intent =
                    verdict instanceof BatchIds.Verdict.Stored first
                            ? partition.intents().undecidedAt(first.offset())
                            : null;
            if (intent != null && intent.transaction() != batch.producerId()) {
                return Failures.of(
                        ErrorCode.ID_IN_TRANSACTION,
                        partition.place()
                                + ": a record with this id is part of transaction "
                                + TransactionIds.text(intent.transaction())
                                + ", which has not ended");
            }
        }
        return null;
    }

    /**
     * Returns a failure that lists all verdicts. Its own code and message are for receivers that do
     * not read the list.
     */
    Failure of(List<BatchIds.Verdict> verdicts) {
        Failure reason =
                Failures.of(
                        ErrorCode.DUPLICATE_ID,
                        partition.place() + ": the batch has a record whose id is there already");
        List<IdVerdict> listed = new ArrayList<>(verdicts.size());
        for (BatchIds.Verdict verdict : verdicts) {
            IdVerdict wire = wire(verdict);
            listed.add(wire);
            reason = wire.hasRefusal() ? wire.getRefusal() : reason;
        }
        return reason.toBuilder().addAllIds(listed).build();
    }

    private IdVerdict wire(BatchIds.Verdict verdict) {
        IdVerdict.Builder wire = IdVerdict.newBuilder().setRecord(verdict.record());
        return switch (verdict) {
            case BatchIds.Verdict.Stored stored -> wire.setStoredAt(stored.offset()).build();
            case BatchIds.Verdict.Repeated repeated -> wire.setSameAs(repeated.first()).build();
            case BatchIds.Verdict.TooOld _ -> wire.setRefusal(tooOld()).build();
            case BatchIds.Verdict.Missing _ -> wire.setRefusal(missing()).build();
        };
    }

    private Failure tooOld() {
        long floor = ids.index().floor();
        return Failures.of(
                ErrorCode.ID_TOO_OLD,
                partition.place()
                        + " has forgotten the ids "
                        + switch (ids.kind()) {
                            case INTEGER -> "below " + floor;
                            case TEXT ->
                                    "of records with a timestamp before "
                                            + Instant.ofEpochMilli(floor);
                        });
    }

    private Failure missing() {
        return Failures.of(
                ErrorCode.INVALID_ID,
                partition.place()
                        + " is an OutTable, and needs "
                        + switch (ids.kind()) {
                            case INTEGER -> "an id that is an integer from 0 to 2^63 - 2";
                            case TEXT -> "an id that is not empty";
                        });
    }
}
