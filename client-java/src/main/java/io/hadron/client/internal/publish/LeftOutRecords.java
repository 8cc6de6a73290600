package io.hadron.client.internal.publish;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.IdVerdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the records of a batch that an OutTable stream will not store, and packs the others anew.
 * Runs on the event loop.
 */
final class LeftOutRecords {
    private static final Logger LOG = LoggerFactory.getLogger(LeftOutRecords.class);

    private final SendLoop owner;
    private final int partition;
    private final Batch batch;

    LeftOutRecords(SendLoop owner, int partition, Batch batch) {
        this.owner = owner;
        this.partition = partition;
        this.batch = batch;
    }

    /** The callbacks of all records of a batch that have one id. Only the first record is sent. */
    private static final class SameId implements ReceiptCallback {
        private final ReceiptCallback first;
        private final List<ReceiptCallback> repeats = new ArrayList<>();

        private SameId(ReceiptCallback first) {
            this.first = first;
        }

        @Override
        public void published(int partition, long offset, boolean duplicate) {
            call(() -> first.published(partition, offset, duplicate));
            repeats.forEach(repeat -> call(() -> repeat.published(partition, offset, true)));
        }

        @Override
        public void failed(HadronException error) {
            call(() -> first.failed(error));
            repeats.forEach(repeat -> call(() -> repeat.failed(error)));
        }
    }

    void settle(List<IdVerdict> verdicts, Unconfirmed inFlight) {
        Repacking.Row rest = new Repacking.Row(owner.memory());
        List<Runnable> reports = new ArrayList<>();
        if (!batch.expired()) {
            sort(verdicts, rest, reports);
        }
        if (batch.mayBeApplied()) {
            rest.batches().forEach(part -> part.ended(true));
        }
        // A flush waits for the last batch, so that batch must not end before an earlier one.
        Batch before = inFlight.before(batch);
        inFlight.replace(batch, rest.batches());
        reports.forEach(LeftOutRecords::call);
        owner.repacking()
                .finish(
                        List.of(batch),
                        rest.batches().isEmpty() && before != null
                                ? List.of(before)
                                : rest.batches());
    }

    private void sort(List<IdVerdict> verdicts, Repacking.Row rest, List<Runnable> reports) {
        Map<Integer, IdVerdict> byRecord = new HashMap<>();
        verdicts.forEach(verdict -> byRecord.put(verdict.getRecord(), verdict));
        Set<Integer> repeated =
                verdicts.stream()
                        .filter(IdVerdict::hasSameAs)
                        .map(IdVerdict::getSameAs)
                        .collect(Collectors.toSet());
        Map<Integer, SameId> shared = new HashMap<>();
        int[] next = {0};
        owner.repacking()
                .unpack(
                        batch,
                        (record, taken) -> {
                            int index = next[0]++;
                            IdVerdict verdict = byRecord.get(index);
                            SameId first =
                                    verdict != null && verdict.hasSameAs()
                                            ? shared.get(verdict.getSameAs())
                                            : null;
                            if (first != null) {
                                first.repeats.add(taken.callback());
                            } else if (verdict != null) {
                                reports.add(() -> report(verdict, taken.callback()));
                            } else if (repeated.contains(index)) {
                                SameId callback = new SameId(taken.callback());
                                shared.put(index, callback);
                                rest.add(
                                        record,
                                        new Repacking.Taken(
                                                callback, taken.byCount(), taken.openedNanos()));
                            } else {
                                rest.add(record, taken);
                            }
                        });
    }

    private void report(IdVerdict verdict, ReceiptCallback callback) {
        if (verdict.hasStoredAt()) {
            callback.published(partition, verdict.getStoredAt(), true);
            return;
        }
        Fault fault =
                verdict.hasRefusal()
                        ? Failures.of(verdict.getRefusal()).fault()
                        : Fault.of(
                                ErrorCode.INTERNAL,
                                "the node left the record out for an unknown reason");
        boolean unknown = batch.mayBeApplied() && fault.code() != ErrorCode.INVALID_ID;
        callback.failed(
                HadronException.of(
                        fault.withOutcome(
                                unknown
                                        ? HadronException.Outcome.UNKNOWN
                                        : HadronException.Outcome.DEFINITE)));
    }

    private static void call(Runnable callback) {
        try {
            callback.run();
        } catch (Throwable e) {
            LOG.error("a receipt callback failed", e);
        }
    }
}
