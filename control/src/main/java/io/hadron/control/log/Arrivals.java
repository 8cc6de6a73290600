package io.hadron.control.log;

import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.storage.BatchFrame;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the payload of a peer's message before it reaches a log. Batches get the same checks as
 * batches read from disk. Thread-safe; runs on the connection's thread to spare the shards.
 */
public final class Arrivals {
    private Arrivals() {}

    /**
     * Checks a payload and takes over its reference, even when it throws.
     *
     * @throws MalformedMessageException if the payload does not match the message
     */
    public static PeerPayload check(PeerMessage message, @Nullable Payload bytes)
            throws MalformedMessageException {
        return switch (message) {
            case PeerMessage.Entries m -> batches(bytes, m.base(), m.end(), m.entryTerm());
            case PeerMessage.CopiedEntries m -> batches(bytes, m.base(), m.end(), m.entryTerm());
            case PeerMessage.StateOffer _, PeerMessage.CopiedState _ -> state(bytes);
            case PeerMessage.FenceRequest _,
                    PeerMessage.Report _,
                    PeerMessage.TermRefused _,
                    PeerMessage.EntriesAck _,
                    PeerMessage.MarkAck _,
                    PeerMessage.CommitNotice _,
                    PeerMessage.Cleaning _,
                    PeerMessage.CopyRequest _ -> {
                if (bytes != null) {
                    bytes.release();
                }
                yield PeerPayload.Records.NONE;
            }
        };
    }

    private static PeerPayload state(@Nullable Payload bytes) throws MalformedMessageException {
        if (bytes == null) {
            throw new MalformedMessageException("the header of a state came without its payload");
        }
        try {
            return StateEntries.decode(bytes.bytes());
        } finally {
            bytes.release();
        }
    }

    private static PeerPayload batches(@Nullable Payload bytes, long base, long end, long term)
            throws MalformedMessageException {
        if (bytes == null || bytes.size() == 0) {
            if (bytes != null) {
                bytes.release();
            }
            if (base != end) {
                throw new MalformedMessageException(
                        "entries " + base + " to " + end + " are missing");
            }
            return PeerPayload.Records.NONE;
        }
        List<StoredBatch> batches = new ArrayList<>();
        try {
            BatchView first = BatchView.of(bytes.bytes(), 0);
            Lineage lineage =
                    first.isControl() && first.hasValidCrc() ? Lineage.fromBatch(first) : null;
            int start = lineage == null ? 0 : first.sizeBytes();
            long next = split(bytes, start, base, RecordBatchLayout.leaderEpochOf(term), batches);
            if (next != end) {
                throw new MalformedMessageException("entries end at " + next + ", not at " + end);
            }
            return new PeerPayload.Records(batches, lineage);
        } catch (BatchFormatException | IllegalArgumentException e) {
            batches.forEach(batch -> batch.payload().release());
            throw new MalformedMessageException("at offset " + base + ": " + e.getMessage());
        } catch (MalformedMessageException e) {
            batches.forEach(batch -> batch.payload().release());
            throw e;
        } finally {
            bytes.release();
        }
    }

    private static long split(
            Payload all, int start, long base, int epoch, List<StoredBatch> batches)
            throws MalformedMessageException {
        ByteBuffer bytes = all.bytes();
        BatchView view = new BatchView();
        long next = base;
        for (int at = start; at < bytes.limit(); at += view.sizeBytes()) {
            try {
                view.wrap(bytes, at);
            } catch (BatchFormatException e) {
                throw new MalformedMessageException("at offset " + next + ": " + e.getMessage());
            }
            String problem = problem(view, bytes, next, epoch);
            if (problem != null) {
                throw new MalformedMessageException("batch at offset " + next + ": " + problem);
            }
            batches.add(
                    new StoredBatch(
                            next,
                            view.lastOffset(),
                            view.isControl(),
                            view.maxTimestamp(),
                            all.retain().slice(at, view.sizeBytes())));
            next = view.nextOffset();
        }
        return next;
    }

    private static @Nullable String problem(
            BatchView view, ByteBuffer bytes, long base, int epoch) {
        long last = view.lastOffset();
        if (last < base) {
            return "its last offset is " + last;
        }
        String head =
                BatchFrame.headerProblem(bytes, view.position(), view.sizeBytes(), base, last);
        if (head != null) {
            return head;
        }
        if (view.leaderEpoch() != epoch) {
            return "the low bits of its term are " + view.leaderEpoch() + ", not " + epoch;
        }
        return view.hasValidCrc() ? null : "its checksum is wrong";
    }
}
