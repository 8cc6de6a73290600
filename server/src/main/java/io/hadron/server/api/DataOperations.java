package io.hadron.server.api;

import io.hadron.proto.wire.AllocateProducerRequest;
import io.hadron.proto.wire.AllocateProducerResponse;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyOpened;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.proto.wire.ImportRequest;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.OffsetRequest;
import io.hadron.proto.wire.OffsetResponse;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.ReadOpenRequest;
import io.hadron.proto.wire.ReadOpened;
import io.hadron.proto.wire.ReadPush;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.SettleResponse;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.SubscribeRequest;
import io.hadron.proto.wire.Subscribed;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.proto.wire.TopicAskRequest;
import io.hadron.proto.wire.TopicDone;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TopicPublishRequest;
import io.hadron.proto.wire.TopicPush;
import io.hadron.proto.wire.TopicReplyRequest;
import io.hadron.proto.wire.TxEnded;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxLeaseRequest;
import io.hadron.proto.wire.TxOpenRequest;
import io.hadron.proto.wire.TxPrepareRequest;
import io.hadron.proto.wire.TxPrepareResponse;
import io.hadron.proto.wire.TxQuestion;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import io.hadron.proto.wire.WatchRequest;
import io.hadron.server.api.Operation.Streaming;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;

/** The operations of applications. */
public final class DataOperations {
    public static final Table<Handlers> TABLE = new Table<>(api -> api.handlers);

    private static final Needs CALLER_OR_NODE = Needs.EVERY_CALLER.or(Needs.cluster(Right.NODE));

    // ------------------------------------------------------------------ streams

    public static final Unary<MetadataRequest, MetadataResponse> METADATA =
            TABLE.row("METADATA", MetadataRequest.parser())
                    .needs(DataOperations::viewing)
                    .unaudited()
                    .blocking((node, call) ->
                            node.cluster.sureMetadata(
                                    call.request(), call.guard()::shows, call.caller().listener()));

    public static final Streaming<WatchRequest, MetadataResponse, MetadataResponse> WATCH_METADATA =
            TABLE.row("WATCH_METADATA", WatchRequest.parser())
                    .needs(request -> Needs.stream(Right.VIEW, request.getStream()))
                    .unaudited()
                    .onlyWatches()
                    .streaming((node, request, channel) -> node.watches.watch(request, channel));

    public static final Unary<AllocateProducerRequest, AllocateProducerResponse> ALLOCATE_PRODUCER =
            TABLE.row(
                            "ALLOCATE_PRODUCER",
                            Table.unread(AllocateProducerRequest.getDefaultInstance()))
                    .needs(Needs.EVERY_CALLER)
                    .unaudited()
                    .blocking((node, _) -> node.newProducer());

    /** The payload is one record batch. The partition writes its offset and term into it. */
    public static final Unary<ProduceRequest, ProduceResponse> PRODUCE =
            TABLE.row("PRODUCE", ProduceRequest.parser())
                    .needs(request -> Needs.partition(Right.PUBLISH, request.getGroup()))
                    .unaudited()
                    .publishes()
                    .takingOver((node, call) -> node.produce.produce(call));

    public static final Unary<OffsetRequest, OffsetResponse> OFFSET =
            TABLE.row("OFFSET", OffsetRequest.parser())
                    .needs(request -> Needs.partition(Right.VIEW, request.getGroup()))
                    .unaudited()
                    .atOnce((node, call) ->
                            node.read.offset(
                                    call.request(), call.connection().team(), call.reply()));

    public static final Unary<FetchRequest, FetchResponse> FETCH =
            TABLE.row("FETCH", FetchRequest.parser())
                    .needs(DataOperations::fetching)
                    .auditedAsRead()
                    .atOnce(DataOperations::fetch);

    public static final Streaming<ReadOpenRequest, ReadOpened, ReadPush> READ_OPEN =
            TABLE.row("READ_OPEN", ReadOpenRequest.parser())
                    .needs(request -> Needs.partition(Right.CONSUME, request.getGroup()))
                    .auditedAsRead()
                    .streaming((node, request, channel) -> node.read.readOpen(request, channel));

    public static final Streaming<CopyOpenRequest, CopyOpened, CopyPush> COPY_OPEN =
            TABLE.row("COPY_OPEN", CopyOpenRequest.parser())
                    .needs(request -> Needs.partition(Right.CONSUME, request.getGroup()))
                    .auditedAsRead()
                    .streaming((node, request, channel) -> node.copies.open(request, channel));

    public static final Unary<ImportRequest, ImportResponse> IMPORT =
            TABLE.row("IMPORT", ImportRequest.parser())
                    .needs(request ->
                            Needs.partition(Right.PUBLISH, request.getGroup())
                                    .and(Needs.partition(Right.MANAGE, request.getGroup())))
                    .unaudited() // creation and promotion of the mirrors record a restore
                    .publishes()
                    .takingOver((node, call) ->
                            node.imports.append(call.request(), call.input(), false, call.reply()));

    // ------------------------------------------------------------------ consumer groups

    public static final Streaming<SubscribeRequest, Subscribed, Delivery> SUBSCRIBE =
            TABLE.row("SUBSCRIBE", SubscribeRequest.parser())
                    .needs(DataOperations::consuming)
                    .auditedAsRead()
                    .streaming(
                            (node, request, channel) -> node.consume.subscribe(request, channel));

    /** Works only on the caller's own channel, which ends when the caller loses its rights. */
    public static final Unary<SettleRequest, SettleResponse> SETTLE =
            TABLE.row("SETTLE", SettleRequest.parser())
                    .needs(Needs.EVERY_CALLER)
                    .unaudited()
                    .atOnce((node, call) -> node.consume.settle(call));

    // ------------------------------------------------------------------ transactions

    public static final Unary<TxPrepareRequest, TxPrepareResponse> TX_PREPARE =
            TABLE.row("TX_PREPARE", Table.unread(TxPrepareRequest.getDefaultInstance()))
                    .needs(Needs.EVERY_CALLER)
                    .unaudited()
                    .blocking((node, _) -> node.transactions.prepare());

    public static final Streaming<TxOpenRequest, TxLease, TxEnded> TX_OPEN =
            TABLE.row("TX_OPEN", TxOpenRequest.parser())
                    .needs(request -> Needs.partition(Right.VIEW, request.getGroup()))
                    .unaudited()
                    .streaming((node, request, channel) -> node.transact.open(request, channel));

    public static final Unary<TxLeaseRequest, TxLease> TX_LEASE =
            TABLE.row("TX_LEASE", TxLeaseRequest.parser())
                    .needs(Needs.EVERY_CALLER)
                    .unaudited()
                    .atOnce((node, call) -> node.transact.lease(call));

    public static final Unary<TxRequest, TxResponse> TX =
            TABLE.row("TX", TxRequest.parser())
                    .needs(Needs.OfStatements::new)
                    .unaudited()
                    .publishes()
                    .takingOver((node, call) -> node.transact.statements(call));

    /** Only the controller knows the owner of a transaction, so the handler checks it. */
    public static final Unary<TxQuestion, TxInfo> TX_STATUS =
            TABLE.row("TX_STATUS", TxQuestion.parser())
                    .needs(request -> Needs.partition(Right.VIEW, request.getGroup()))
                    .unaudited()
                    .subject((asked, _) -> TransactionAnswers.subject(asked))
                    .blocking((node, call) ->
                            call.shown()
                                    .of(
                                            node.transactions.status(
                                                    call.request(), call.checkpoint())));

    // ------------------------------------------------------------------ stages

    public static final Streaming<StageOpenRequest, StageOpened, TaskPush> STAGE_OPEN =
            TABLE.row("STAGE_OPEN", StageOpenRequest.parser())
                    .needs(DataOperations::working)
                    .auditedAsRead()
                    .streaming((node, request, channel) -> node.pipelines.open(request, channel));

    /** A report writes outputs, so it must not use the moment before a refused channel ends. */
    public static final Unary<TaskReportRequest, TaskReportResponse> STAGE_REPORT =
            TABLE.row("STAGE_REPORT", TaskReportRequest.parser())
                    .needs(request -> new Needs.OfChannel(request.getChannel()))
                    .unaudited()
                    .takingOver((node, call) -> node.pipelines.report(call));

    // ------------------------------------------------------------------ topics

    public static final Unary<TopicPublishRequest, TopicDone> TOPIC_PUBLISH =
            TABLE.row("TOPIC_PUBLISH", TopicPublishRequest.parser())
                    .needs(DataOperations::sending)
                    .unaudited()
                    .publishes()
                    .atOnce((node, call) -> node.topics.publish(call));

    public static final Streaming<TopicOpenRequest, TopicDone, TopicPush> TOPIC_OPEN =
            TABLE.row("TOPIC_OPEN", TopicOpenRequest.parser())
                    .needs(DataOperations::listening)
                    .auditedAsRead()
                    .streaming((node, request, channel) -> node.topics.open(request, channel));

    public static final Unary<TopicAskRequest, TopicDone> TOPIC_ASK =
            TABLE.row("TOPIC_ASK", TopicAskRequest.parser())
                    .needs(request -> Needs.topic(Right.TOPICS_SEND, request.getTopic()))
                    .unaudited()
                    .publishes()
                    .atOnce((node, call) -> node.topics.ask(call));

    /** The router takes a reply only from the caller that got the question. */
    public static final Unary<TopicReplyRequest, TopicDone> TOPIC_REPLY =
            TABLE.row("TOPIC_REPLY", TopicReplyRequest.parser())
                    .needs(CALLER_OR_NODE)
                    .unaudited()
                    .atOnce((node, call) -> node.topics.reply(call));

    private DataOperations() {}

    private static Needs viewing(MetadataRequest request) {
        return request.getStreamsCount() == 0
                ? Needs.FILTERED_LIST
                : Needs.each(request.getStreamsList(), name -> Needs.stream(Right.VIEW, name));
    }

    private static Needs consuming(SubscribeRequest request) {
        long at = request.getGroup();
        return Needs.partition(Right.CONSUME, at)
                .and(new Needs.OnGroupAt(Right.GROUPS, at, request.getConsumerGroup()));
    }

    private static Needs fetching(FetchRequest request) {
        return Needs.partition(Right.CONSUME, request.getGroup());
    }

    private static void fetch(Handlers node, Call<FetchRequest, FetchResponse> call)
            throws RequestFailure {
        Needs needs = fetching(call.request());
        node.read.fetch(
                call.request(),
                call.connection().team(),
                call.checkpoint().atAnswer(FETCH.name(), needs, call.reply()));
    }

    private static Needs working(StageOpenRequest request) {
        // The stage comes first: a deleted pipeline hides its input, and that is no lost right.
        return new Needs.OnStage(request.getAt().getPipeline(), request.getStage())
                .and(Needs.partition(Right.VIEW, request.getAt().getGroup()));
    }

    /** A client bundles unrelated messages, so the handler filters a bundle like a list. */
    private static Needs sending(TopicPublishRequest request) {
        return request.getTopicsCount() == 1
                ? new Needs.OnTopics(request.getTopicsList())
                : CALLER_OR_NODE;
    }

    private static Needs listening(TopicOpenRequest request) {
        boolean takes = request.getResponds() || !request.getQueue().isEmpty();
        return Needs.topic(takes ? Right.TOPICS : Right.TOPICS_LISTEN, request.getPattern());
    }
}
