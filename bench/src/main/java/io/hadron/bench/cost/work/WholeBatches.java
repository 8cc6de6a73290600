package io.hadron.bench.cost.work;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.bench.load.HadronGreeting;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.AllocateProducerRequest;
import io.hadron.proto.wire.AllocateProducerResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;

/** Sends native batches of a fixed size. A publisher would cut its batches by the clock. */
final class WholeBatches implements Work {
    private final Socket socket;
    private final ProduceRequest request;
    private final AllocateProducerResponse producer;
    private final byte[] value = Unit.value();
    private final ByteBuffer room;
    private final Unit unit;
    private long correlation;
    private int sequence;

    WholeBatches(Socket socket, long group, Unit unit) throws IOException, FrameException {
        this.socket = socket;
        this.unit = unit;
        room = ByteBuffer.allocate(2 * unit.payloadBytes());
        request =
                ProduceRequest.newBuilder()
                        .setGroup(group)
                        .setPartitions(-1)
                        .setTimeoutMs((int) PATIENCE.toMillis())
                        .build();
        HadronGreeting.hello(socket, "");
        producer =
                call(
                        Method.ALLOCATE_PRODUCER,
                        AllocateProducerRequest.getDefaultInstance(),
                        ByteBuffer.allocate(0),
                        AllocateProducerResponse.parser());
    }

    @Override
    public void next() throws IOException, FrameException {
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder batch = new BatchBuilder(codec).begin(room.clear());
            while (batch.recordCount() < unit.records()) {
                if (!batch.tryAppend(System.currentTimeMillis(), null, value, List.of())) {
                    throw new IllegalStateException("no room for a batch");
                }
            }
            ProducerStamp stamp =
                    new ProducerStamp(
                            producer.getProducerId(), (short) producer.getEpoch(), sequence);
            ProduceResponse stored =
                    call(
                            Method.PRODUCE,
                            request,
                            batch.build(stamp, Compression.NONE),
                            ProduceResponse.parser());
            if (stored.getDuplicate()) {
                throw new IOException("the node took a new batch for a retry");
            }
            sequence += unit.records();
        }
    }

    private <M extends MessageLite> M call(
            Method method, MessageLite header, ByteBuffer payload, Parser<M> parser)
            throws IOException, FrameException {
        ByteBuffer frame = ByteBuffer.allocate(FrameCodec.headBytes(header) + payload.remaining());
        FrameCodec.write(
                frame, FrameKind.REQUEST, method, ++correlation, header, payload.remaining());
        socket.getOutputStream().write(frame.put(payload).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
            int length = in.readInt();
            ByteBuffer answer = ByteBuffer.allocate(Integer.BYTES + length).putInt(0, length);
            in.readFully(answer.array(), Integer.BYTES, length);
            FrameHead head = FrameCodec.read(answer, 0);
            if (head.kind() == FrameKind.RESPONSE) {
                return FrameCodec.header(answer, 0, head, parser);
            }
            if (head.kind() != FrameKind.PING) {
                throw new IOException(
                        FrameCodec.header(answer, 0, head, Failure.parser()).getMessage());
            }
        }
    }
}
