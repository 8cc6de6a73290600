package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.control.copy.CopyPushChannel;
import io.hadron.control.copy.CopyWindow;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyOpened;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ImportRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** One copy channel of a leader, with everything that it has sent. */
final class TrioCopy implements Feed<CopyOpened, CopyPush> {
    final List<ByteBuffer> parts = new ArrayList<>();
    final List<CopyPush> headers = new ArrayList<>();
    private final List<ByteString> lineages = new ArrayList<>();
    final CopyPushChannel channel;

    /** "proven", "unproven", or the name of an error. */
    String result = "";

    TrioCopy(Trio source, CopyOpenRequest.Builder request, CopyWindow window, boolean newest) {
        channel =
                new CopyPushChannel(
                        source.leader(),
                        request.build(),
                        this,
                        window,
                        (_, _, then) -> then.accept(newest));
        channel.start();
        source.settle();
    }

    TrioCopy(Trio source, CopyOpenRequest.Builder request) {
        this(source, request, new CopyWindow(), true);
    }

    static CopyOpenRequest.Builder after(Trio mirror) {
        return CopyOpenRequest.newBuilder()
                .setTakesDense(mirror.leader().spec().isDense())
                .setProof(ByteString.copyFrom(mirror.leader().imports().proof().encode()));
    }

    /** Copies all that the mirror lacks, and returns the result. */
    static String copy(Trio source, Trio mirror) {
        return new TrioCopy(source, after(mirror)).into(mirror);
    }

    String into(Trio mirror) {
        channel.close();
        for (int i = 0; i < parts.size(); i++) {
            assertThat(append(mirror, parts.get(i), lineages.get(i))).startsWith("end");
        }
        return result;
    }

    /** Plays an attempt that breaks after one batch. */
    void firstBatchInto(Trio mirror) {
        channel.close();
        ByteBuffer part = parts.getFirst();
        assertThat(
                        append(
                                mirror,
                                part.slice(0, BatchView.of(part, 0).sizeBytes()),
                                lineages.getFirst()))
                .startsWith("end");
    }

    /** Returns "end N", the name of an error, or nothing while the commit is missing. */
    static String append(Trio mirror, ByteBuffer batches) {
        return append(mirror, batches, ByteString.EMPTY);
    }

    static String append(Trio mirror, ByteBuffer batches, ByteString lineage) {
        StringBuilder answer = new StringBuilder();
        AtomicInteger releases = new AtomicInteger();
        mirror.leader()
                .imports()
                .append(
                        ImportRequest.newBuilder().setLineage(lineage).build(),
                        new HeapPayload(batches),
                        false,
                        releases::incrementAndGet,
                        Reply.of(
                                done -> answer.append("end ").append(done.getEnd()),
                                failure -> answer.append(ErrorCode.of(failure.getCode()))));
        mirror.settle();
        assertThat(releases).hasValue(1);
        return answer.toString();
    }

    @Override
    public Caller caller() {
        return new Caller(1, "copy", "here");
    }

    @Override
    public void opened(CopyOpened answer) {
        result = answer.getUnproven().isEmpty() ? "proven" : "unproven";
    }

    @Override
    public void push(CopyPush header, List<Payload> batches) {
        ByteBuffer bytes = ByteBuffer.allocate(batches.stream().mapToInt(Payload::size).sum());
        batches.forEach(batch -> bytes.put(batch.bytes()));
        assertThat(CopiedBatches.convert(bytes.flip(), header.getOffset()))
                .isEqualTo(header.getNext());
        headers.add(header);
        if (bytes.hasRemaining()) {
            parts.add(bytes);
            lineages.add(header.getLineage());
        }
    }

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void onWritable(Runnable action) {
        action.run();
    }

    @Override
    public void end(Failure failure) {
        result = String.valueOf(ErrorCode.of(failure.getCode()));
    }
}
