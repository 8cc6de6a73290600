package io.hadron.server.api.schema;

import io.hadron.control.session.Failures;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.ChangeHeap;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.GetRequest;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.share.FairTurns;
import java.time.Duration;
import java.util.List;

/**
 * Lends a third of the heap to the requests whose work is far larger than their bytes: changes,
 * lists and descriptions of objects. A request waits until its estimate fits. On virtual threads.
 */
public final class SchemaMemory {
    /** A stage such as <code>{name: a},</code> has the most work for a byte of its text. */
    private static final int BYTES_PER_TEXT_BYTE = 512;

    private static final int LISTED_BYTES = 1_000;
    private static final int LISTED_COPIES = 3;
    private static final int DESCRIBED_PARTITION_BYTES = 500;

    /** The number of blocking requests bounds those up to this size. */
    private static final int FREE_BYTES = 64 << 10;

    private final long mostBytes;
    private final Duration patience;
    private final FairTurns kibibytes;

    public SchemaMemory(long heapBytes, Duration patience) {
        this.mostBytes = ChangeHeap.limit(heapBytes);
        this.patience = patience;
        this.kibibytes = new FairTurns((int) Math.min(Integer.MAX_VALUE, heapBytes / 3 / 1024));
    }

    public Lease open(Team team) {
        return new Lease(team);
    }

    /** The memory of one request. Belongs to one thread. */
    public final class Lease implements AutoCloseable {
        private final Team team;
        private int held;

        private Lease(Team team) {
            this.team = team;
        }

        /** Takes enough for the worst documents of this size, before they are decoded. */
        public void fitText(int textBytes) throws RequestFailure, InterruptedException {
            resize((long) BYTES_PER_TEXT_BYTE * textBytes);
        }

        /** Fits the lease to a request that has been read, and refuses too large a change set. */
        public void fit(MetadataView view, Object request)
                throws RequestFailure, InterruptedException {
            switch (request) {
                case SchemaRequestParser.Documents files ->
                        fitChange(
                                view,
                                ChangeHeap.of(view, files.parsed().documents(), files.deletes()));
                case ChangeSet changes ->
                        fitChange(view, ChangeHeap.of(view, changes.objects(), changes.deletes()));
                case GetRequest list when list.getName().isEmpty() -> resize(ofList(view, list));
                case ObjectRef ref
                        when view.object(ref) instanceof SchemaObject.StreamInfo stream ->
                        resize((long) DESCRIBED_PARTITION_BYTES * stream.spec().partitions());
                default -> {}
            }
        }

        private void fitChange(MetadataView view, long bytes)
                throws RequestFailure, InterruptedException {
            List<Problem> refusals = ChangeHeap.refusals(view, bytes);
            if (!refusals.isEmpty()) {
                throw SchemaWireCodec.rejected(refusals);
            }
            resize(bytes);
        }

        /**
         * A list beyond the limit is not refused, since operators need it to shrink the cluster.
         */
        private void resize(long bytes) throws RequestFailure, InterruptedException {
            int wanted = bytes <= FREE_BYTES ? 0 : (int) (Math.min(bytes, mostBytes) / 1024);
            if (wanted < held) {
                kibibytes.give(team, held - wanted);
            } else if (wanted > held && !kibibytes.take(team, wanted - held, patience)) {
                throw new RequestFailure(
                        Failures.builder(
                                        ErrorCode.OVERLOADED,
                                        "other changes and lists of objects fill their third of the node's heap")
                                .setAdvice("Try again, or use another node.")
                                .build());
            }
            held = wanted;
        }

        @Override
        public void close() {
            if (held > 0) {
                kibibytes.give(team, held);
                held = 0;
            }
        }
    }

    private static long ofList(MetadataView view, GetRequest request) {
        long sum = 0;
        for (SchemaObject object : view.objects()) {
            if ((request.getKind().isEmpty()
                            || request.getKind().contains(object.spec().kind().text()))
                    && (request.getNamespace().isEmpty()
                            || request.getNamespace().equals(object.ref().namespace()))) {
                sum +=
                        LISTED_BYTES
                                + LISTED_COPIES
                                        * ChangeHeap.size(object.meta().labels(), object.spec());
            }
        }
        return sum;
    }
}
