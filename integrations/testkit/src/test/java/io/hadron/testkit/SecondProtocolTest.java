package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.core.model.Kind;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GroupListRequest;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFindRequest;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.ReadOpenRequest;
import io.hadron.proto.wire.SourceFile;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.proto.wire.SubscribeRequest;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.proto.wire.TrimResponse;
import io.hadron.proto.wire.TxOpenRequest;
import io.hadron.proto.wire.TxPrepareRequest;
import io.hadron.proto.wire.WatchRequest;
import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.DataOperations;
import io.hadron.server.api.Input;
import io.hadron.server.api.Operation;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses a node as a gateway does: from another module, through its API, without a frame. */
@Timeout(120)
class SecondProtocolTest {
    private static final Caller GUEST = new Caller(-1, "guest", "gateway:1");
    private static final Caller OWNER = new Caller(-2, "owner", "gateway:2");
    private static final String DOCUMENTS =
            """
            kind: Stream
            metadata: {name: orders}
            spec: {partitions: 1}
            ---
            kind: Stream
            metadata: {name: stock}
            ---
            kind: Stream
            metadata: {name: dead}
            ---
            kind: Group
            metadata: {name: billing}
            spec: {stream: orders, deadLetter: dead}
            ---
            kind: Pipeline
            metadata: {name: fulfil}
            spec: {input: orders, stages: [{name: reserve, outputs: [{name: held, stream: stock}]}]}
            """;

    private final LocalNode node;
    private final ApiConnection guest;
    private final ApiConnection owner;
    private final long orders;

    SecondProtocolTest() {
        node = LocalNode.start();
        guest = node.api().connect(GUEST);
        owner = node.api().connect(OWNER);
        ask(
                owner,
                AdminOperations.APPLY,
                ChangeRequest.newBuilder()
                        .addFiles(SourceFile.newBuilder().setText(DOCUMENTS))
                        .build());
        orders = partitionOf("orders");
    }

    @AfterEach
    void stop() {
        guest.close();
        owner.close();
        node.close();
    }

    @Test
    void producesAndFetches() throws InterruptedException {
        long offset = produce(guest, 42).value.join().getBaseOffset();

        Heard<FetchResponse, ?> fetched = new Heard<>(GUEST);
        guest.call(
                DataOperations.FETCH,
                Input.of(FetchRequest.newBuilder().setGroup(orders).setOffset(offset).build()),
                fetched);

        assertThat(fetched.value.join().getCommittedEnd()).isEqualTo(offset + 1);
        assertThat(fetched.records.take()).isEqualTo(recordsOf(batch(42)));
    }

    @Test
    void aNewPolicyRefusesABatchThatTheOldOneAllowed() {
        long first = produce(guest, 1).value.join().getBaseOffset();

        deny(Right.PUBLISH);

        assertRefused(produce(guest, 2));
        assertThat(produce(owner, 3).value.join().getBaseOffset()).isEqualTo(first + 1);
    }

    @Test
    void aWaitingFetchGetsNoRecordsAfterItsRightIsGone() {
        long end = produce(owner, 1).value.join().getBaseOffset() + 1;
        Heard<FetchResponse, ?> waiting = new Heard<>(GUEST);
        guest.call(
                DataOperations.FETCH,
                Input.of(
                        FetchRequest.newBuilder()
                                .setGroup(orders)
                                .setOffset(end)
                                .setMaxWaitMs(60_000)
                                .build()),
                waiting);

        deny(Right.CONSUME);
        produce(owner, 2).value.join();

        assertRefused(waiting);
        assertThat(waiting.records).isEmpty();
    }

    @Test
    void aTrimNamesNoHiddenGroup() {
        produce(owner, 1).value.join();
        deny(Right.VIEW);

        TrimResponse trimmed =
                ask(
                        guest,
                        AdminOperations.TRIM,
                        TrimRequest.newBuilder().setGroup(orders).setBefore(-1).build());

        assertThat(trimmed.getWarningsList().toString())
                .contains("another object loses")
                .doesNotContain("billing", "fulfil");
    }

    @Test
    void listsShowOnlyVisibleObjects() {
        Target stock = new Target.Named(Kind.STREAM, "default", "stock");
        node.api()
                .enforce((caller, right, target) ->
                        caller.equals(OWNER) || right != Right.VIEW || target.equals(stock));

        assertThat(listed(guest)).containsExactly("stock", "stock");
        assertThat(listed(owner))
                .containsExactlyInAnyOrder(
                        "default",
                        "orders",
                        "stock",
                        "dead",
                        "billing",
                        "fulfil",
                        "orders",
                        "stock",
                        "dead",
                        "billing",
                        "default/fulfil");
    }

    private static List<String> listed(ApiConnection from) {
        List<String> names = new ArrayList<>();
        ask(from, AdminOperations.GET, GetRequest.getDefaultInstance())
                .getObjectsList()
                .forEach(object -> names.add(object.getRef().getName()));
        ask(from, DataOperations.METADATA, MetadataRequest.getDefaultInstance())
                .getStreamsList()
                .forEach(stream -> names.add(stream.getName()));
        ask(from, AdminOperations.GROUP_LIST, GroupListRequest.getDefaultInstance())
                .getGroupsList()
                .forEach(group -> names.add(group.getName()));
        ask(from, AdminOperations.PIPELINE_FIND, PipelineFindRequest.getDefaultInstance())
                .getPipelinesList()
                .forEach(pipeline -> names.add(pipeline.getName()));
        return names;
    }

    @Test
    void theMessagesOfARefusedMemberGoToAnother() throws InterruptedException {
        SubscribeRequest billing =
                SubscribeRequest.newBuilder()
                        .setGroup(orders)
                        .setConsumerGroup("billing")
                        .setCredit(10)
                        .build();
        var refused = open(guest, DataOperations.SUBSCRIBE, 1, billing);
        produce(owner, 7).value.join();
        ByteBuffer held = refused.records.take();
        var other = open(owner, DataOperations.SUBSCRIBE, 1, billing);

        deny(Right.GROUPS);

        assertRefused(refused);
        assertThat(other.records.take()).isEqualTo(held);
    }

    @Test
    void eachChannelEndsWithItsOwnRight() {
        ask(owner, DataOperations.TX_PREPARE, TxPrepareRequest.getDefaultInstance());
        long controller = partitionOf("_hadron/transactions");
        long fulfil =
                ask(owner, AdminOperations.PIPELINE_FIND, PipelineFindRequest.getDefaultInstance())
                        .getPipelines(0)
                        .getId();
        StageOpenRequest reserve =
                StageOpenRequest.newBuilder()
                        .setAt(PipelineAt.newBuilder().setGroup(orders).setPipeline(fulfil))
                        .setStage("reserve")
                        .setWindow(1)
                        .build();
        var reader =
                open(
                        guest,
                        DataOperations.READ_OPEN,
                        1,
                        ReadOpenRequest.newBuilder().setGroup(orders).build());
        var worker = open(guest, DataOperations.STAGE_OPEN, 2, reserve);
        var listener =
                open(
                        guest,
                        DataOperations.TOPIC_OPEN,
                        3,
                        TopicOpenRequest.newBuilder().setPattern("a.>").build());
        var watch =
                open(
                        guest,
                        DataOperations.WATCH_METADATA,
                        4,
                        WatchRequest.newBuilder().setStream("orders").build());
        var transactions =
                open(
                        guest,
                        DataOperations.TX_OPEN,
                        5,
                        TxOpenRequest.newBuilder().setGroup(controller).build());

        deny(Right.CONSUME);
        assertThat(reader.failure.join().getMessage()).contains("right consume");
        deny(Right.STAGES);
        assertThat(worker.failure.join().getMessage()).contains("right stages");
        deny(Right.TOPICS_LISTEN);
        assertThat(listener.failure.join().getMessage()).contains("right topicsListen");
        deny(Right.VIEW);
        assertThat(watch.failure.join().getMessage()).contains("right view");
        assertRefused(transactions);
    }

    private void deny(Right denied) {
        node.api().enforce((caller, right, _) -> caller.equals(OWNER) || right != denied);
    }

    private static void assertRefused(Heard<?, ?> heard) {
        assertThat(heard.failure.join().getCode()).isEqualTo(ErrorCode.FORBIDDEN.number());
    }

    /** Returns the first partition of a stream, once the node has started all its drivers. */
    private long partitionOf(String name) {
        StreamInfo stream =
                ask(
                                owner,
                                DataOperations.METADATA,
                                MetadataRequest.newBuilder().addStreams(name).build())
                        .getStreams(0);
        return node.shard().whenIdle(() -> stream.getPartitions(0).getGroup());
    }

    private Payload batch(int value) {
        ByteBuffer bytes =
                BatchBuilder.single(
                        node.shard().now().toEpochMilli(),
                        null,
                        new byte[] {(byte) value},
                        List.of());
        return new HeapPayload(ByteBuffer.allocateDirect(bytes.remaining()).put(bytes).flip());
    }

    private static ByteBuffer recordsOf(Payload batch) {
        return ByteBuffer.allocate(batch.size())
                .put(batch.bytes())
                .position(RecordBatchLayout.HEADER_SIZE);
    }

    private Heard<ProduceResponse, ?> produce(ApiConnection from, int value) {
        Heard<ProduceResponse, ?> heard = new Heard<>(from.caller());
        from.call(
                DataOperations.PRODUCE,
                Input.of(ProduceRequest.newBuilder().setGroup(orders).build(), batch(value)),
                heard);
        return heard;
    }

    private static <Q extends MessageLite, A extends MessageLite> A ask(
            ApiConnection from, Operation.Unary<Q, A> operation, Q request) {
        Heard<A, ?> heard = new Heard<>(from.caller());
        from.call(operation, Input.of(request), heard);
        return heard.value.join();
    }

    private static <Q extends MessageLite, A extends MessageLite, P extends MessageLite>
            Heard<A, P> open(
                    ApiConnection from,
                    Operation.Streaming<Q, A, P> operation,
                    long channel,
                    Q request) {
        Heard<A, P> heard = new Heard<>(from.caller());
        from.open(operation, channel, Input.of(request), heard);
        heard.value.join();
        return heard;
    }

    private static final class Heard<A, P> implements Reply<A>, Feed<A, P> {
        final CompletableFuture<A> value =
                new CompletableFuture<A>().orTimeout(1, TimeUnit.MINUTES);
        final CompletableFuture<Failure> failure =
                new CompletableFuture<Failure>().orTimeout(1, TimeUnit.MINUTES);
        final BlockingQueue<ByteBuffer> records = new LinkedBlockingQueue<>();
        private final Caller caller;

        Heard(Caller caller) {
            this.caller = caller;
        }

        private void keep(List<Payload> batches) {
            batches.forEach(batch -> records.add(recordsOf(batch)));
            batches.forEach(Payload::release);
        }

        @Override
        public void answer(A answer, List<Payload> batches) {
            keep(batches);
            value.complete(answer);
        }

        @Override
        public void fail(Failure why) {
            failure.complete(why);
            value.completeExceptionally(new AssertionError(why.getMessage()));
        }

        @Override
        public Caller caller() {
            return caller;
        }

        @Override
        public void opened(A answer) {
            answer(answer);
        }

        @Override
        public void push(P header, List<Payload> batches) {
            keep(batches);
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
        public void end(Failure why) {
            fail(why);
        }
    }
}
