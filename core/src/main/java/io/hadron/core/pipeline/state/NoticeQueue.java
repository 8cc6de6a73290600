package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.NoticeBody;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The notices of a pipeline that are no outputs yet, oldest first. Part of the stored format. */
public final class NoticeQueue {
    private final Deque<InstanceNotice> notices = new ArrayDeque<>(0);
    private final PayloadRefCounts payloads;
    private long heapBytes;
    private long payloadBytes;

    NoticeQueue(PayloadRefCounts payloads) {
        this.payloads = payloads;
    }

    public Collection<InstanceNotice> all() {
        return Collections.unmodifiableCollection(notices);
    }

    public int size() {
        return notices.size();
    }

    long heapBytes() {
        return heapBytes;
    }

    long payloadBytes() {
        return payloadBytes;
    }

    void add(InstanceNotice notice) {
        notice.blobs().forEach(payloads::hold);
        heapBytes += notice.heapBytes();
        payloadBytes += notice.payloadBytes();
        notices.add(notice);
    }

    InstanceNotice remove() {
        Invariant.check(!notices.isEmpty(), "no notice is waiting");
        InstanceNotice oldest = notices.remove();
        oldest.blobs().forEach(payloads::release);
        heapBytes -= oldest.heapBytes();
        payloadBytes -= oldest.payloadBytes();
        return oldest;
    }

    void clear() {
        while (!notices.isEmpty()) {
            InstanceNotice _ = remove();
        }
    }

    void write(ByteWriter out, Consumer<PayloadRef> blobs) {
        ListCodec.write(out, notices, notice -> notice.write(out, blobs));
    }

    void read(ByteReader in, Supplier<PayloadRef> blobs) {
        ListCodec.each(in, () -> add(InstanceNotice.read(in, blobs)));
    }

    /**
     * A call, an answer or an event that an instance owes. It holds its payloads, since the
     * instance may be gone before the leader has made a record of it.
     *
     * @param offset of the instance; -1 for the answer to a call that has started none
     * @param work the id of the record
     * @param hops see {@link PendingOutput}
     */
    public record InstanceNotice(
            long offset, UUID work, int hops, NoticeBody body, List<PayloadRef> blobs) {
        long heapBytes() {
            return 400 + 28L * blobs.size();
        }

        long payloadBytes() {
            return blobs.stream().mapToLong(PayloadRef::size).sum();
        }

        void write(ByteWriter out, Consumer<PayloadRef> writer) {
            out.writeSigned(offset);
            EventIdentity.writeWork(out, work);
            out.writeNumber(hops);
            NoticeBody.write(out, body);
            ListCodec.write(out, blobs, writer);
        }

        static InstanceNotice read(ByteReader in, Supplier<PayloadRef> reader) {
            long offset = in.readSigned();
            UUID work = EventIdentity.readWork(in);
            if (work == null) {
                throw new MalformedConsumerDataException("a notice without an id");
            }
            return new InstanceNotice(
                    offset, work, in.readInt(), NoticeBody.read(in), ListCodec.read(in, reader));
        }
    }
}
