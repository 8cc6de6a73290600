package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Names;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TopicNames;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.proto.wire.TopicAskRequest;
import io.hadron.proto.wire.TopicDone;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TopicPublishRequest;
import io.hadron.proto.wire.TopicPush;
import io.hadron.proto.wire.TopicReplyRequest;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.batch.SingleRecordBatches;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.topic.Published;
import io.hadron.server.topic.Subscriber;
import io.hadron.server.topic.TopicRouter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the requests of topics, and passes them to the router. Called on event loops. */
final class TopicRequests {
    private static final int MAX_TIMEOUT_MS = 3_600_000;
    private static final int MAX_ERROR = 1_000;
    private static final int MAX_SUBSCRIPTIONS = 100_000;
    private static final int MAX_QUESTIONS = 100_000;

    private final TopicRouter router;
    private final ProducerBatchChecks checks;
    private final Shares subscriptions = Shares.large(MAX_SUBSCRIPTIONS);
    private final Shares questions = Shares.large(MAX_QUESTIONS);
    private final Supplier<MetadataView> metadata;

    TopicRequests(TopicRouter router, ProducerBatchChecks checks, Supplier<MetadataView> metadata) {
        this.router = router;
        this.checks = checks;
        this.metadata = metadata;
    }

    void open(TopicOpenRequest header, ClientChannel<TopicDone, TopicPush> feed)
            throws RequestFailure {
        checkName(header.getPattern(), true);
        if (!header.getQueue().isEmpty()) {
            checkName(header.getQueue(), false);
        }
        Team team = Team.of(feed.caller().identity());
        if (!subscriptions.tryTake(team, 1)) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.LIMIT_EXCEEDED,
                                    subscriptions.refusal(team, "topic subscriptions"))
                            .setAdvice(
                                    "Close subscriptions, or cover many topics with one wildcard.")
                            .build());
        }
        Listener listener = new Listener(team);
        try {
            feed.attach(listener);
        } catch (RequestFailure e) {
            subscriptions.give(team, 1);
            throw e;
        }
        listener.subscriber = router.subscribe(feed, header);
    }

    /** A subscription as its connection sees it. */
    private final class Listener implements Channels.Source {
        private final Team team;
        private final AtomicBoolean closed = new AtomicBoolean();
        private volatile @Nullable Subscriber subscriber;

        Listener(Team team) {
            this.team = team;
        }

        @Override
        public void grant(Credit credit) {
            if (credit.getAdd() < 0) {
                router.drain(Objects.requireNonNull(subscriber));
            } else {
                Objects.requireNonNull(subscriber).grant(credit.getAdd());
            }
        }

        @Override
        public void close(boolean lost, Runnable then) {
            router.unsubscribe(Objects.requireNonNull(subscriber));
            if (closed.compareAndSet(false, true)) {
                subscriptions.give(team, 1);
            }
            then.run();
        }
    }

    void publish(Call<TopicPublishRequest, TopicDone> call) throws RequestFailure {
        List<String> topics = call.request().getTopicsList();
        Reply<TopicDone> reply = call.reply();
        Failure refusal =
                topics.size() > 1
                        ? call.checkpoint()
                                .refusal(
                                        DataOperations.TOPIC_PUBLISH.name(),
                                        new Needs.OnTopics(topics))
                        : null;
        if (refusal == null) {
            router.publish(
                    call.connection().team(),
                    batches(call),
                    () -> reply.answer(TopicDone.getDefaultInstance()));
            return;
        }
        List<Published> allowed =
                refusal.getCode() == ErrorCode.FORBIDDEN.number()
                        ? allowedBatches(call)
                        : List.of();
        if (allowed.isEmpty()) {
            throw new RequestFailure(refusal);
        }
        Failure partly =
                refusal.toBuilder()
                        .setOutcome(Outcome.UNKNOWN)
                        .setMessage(
                                refusal.getMessage()
                                        + "; only the messages on allowed topics were sent")
                        .build();
        router.publish(call.connection().team(), allowed, () -> reply.fail(partly));
    }

    private List<Published> allowedBatches(Call<TopicPublishRequest, ?> call) {
        Guard guard = call.checkpoint().guard();
        try {
            return batches(call).stream()
                    .filter(batch ->
                            guard.allows(Right.TOPICS_SEND, new Target.Topic(batch.topic())))
                    .toList();
        } catch (RequestFailure malformed) {
            return List.of(); // as in every request, the missing right is reported first
        }
    }

    private List<Published> batches(Call<TopicPublishRequest, ?> call) throws RequestFailure {
        List<String> topics = call.request().getTopicsList();
        List<ByteBuffer> payload =
                SingleRecordBatches.split(
                        SingleRecordBatches.copy(call.input().payload()), topics.size());
        List<Published> batches = new ArrayList<>(topics.size());
        for (int i = 0; i < topics.size(); i++) {
            checkName(topics.get(i), false);
            batches.add(new Published(topics.get(i), checked(payload.get(i), Integer.MAX_VALUE)));
        }
        return batches;
    }

    void ask(Call<TopicAskRequest, TopicDone> call) throws RequestFailure {
        TopicAskRequest header = call.request();
        checkName(header.getTopic(), false);
        Published question =
                new Published(
                        header.getTopic(),
                        checked(SingleRecordBatches.copy(call.input().payload()), 1));
        // A request outlasts its connection, so the limit of a connection does not bound them.
        Team team = call.connection().team();
        if (!questions.tryTake(team, 1)) {
            throw new RequestFailure(
                    ErrorCode.OVERLOADED, questions.refusal(team, "unanswered topic requests"));
        }
        router.ask(
                question,
                Math.clamp(Integer.toUnsignedLong(header.getTimeoutMs()), 1, MAX_TIMEOUT_MS),
                new Counted(questions, team, call.reply()));
    }

    private record Counted(Shares questions, Team team, Reply<TopicDone> client)
            implements Reply<TopicDone> {
        @Override
        public void answer(TopicDone value, List<Payload> batches) {
            questions.give(team, 1);
            client.answer(value, batches);
        }

        @Override
        public void fail(Failure failure) {
            questions.give(team, 1);
            client.fail(failure);
        }
    }

    void reply(Call<TopicReplyRequest, TopicDone> call) throws RequestFailure {
        TopicReplyRequest header = call.request();
        String error =
                header.getError().substring(0, Math.min(header.getError().length(), MAX_ERROR));
        ByteBuffer record = SingleRecordBatches.copy(call.input().payload());
        Caller caller = call.caller();
        Reply<TopicDone> reply = call.reply();
        if (header.getReturned()) {
            router.returned(caller, header.getToken());
            reply.answer(TopicDone.getDefaultInstance());
            return;
        }
        try {
            router.reply(
                    caller,
                    header.getToken(),
                    error.isEmpty() ? checked(record, 1) : record,
                    error,
                    () -> reply.answer(TopicDone.getDefaultInstance()));
        } catch (RequestFailure e) {
            router.reply(caller, header.getToken(), record, e.failure().getMessage(), () -> {});
            throw e;
        }
    }

    private void checkName(String name, boolean pattern) throws RequestFailure {
        if (metadata.get().featureLevel() < FeatureLevel.PIPELINES) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.NOT_AVAILABLE_YET,
                                    "topics need feature level " + FeatureLevel.PIPELINES)
                            .setAdvice("Raise the level with: hadron cluster upgrade")
                            .build());
        }
        String problem = TopicNames.problem(name, pattern);
        if (problem != null) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, Names.quoted(name) + ": " + problem);
        }
    }

    private ByteBuffer checked(ByteBuffer batch, int mostRecords) throws RequestFailure {
        if (batch.remaining() > TopicNames.MAX_BATCH_BYTES) {
            throw new RequestFailure(
                    ErrorCode.RECORD_TOO_LARGE,
                    "topic messages of "
                            + batch.remaining()
                            + " bytes, "
                            + TopicNames.MAX_BATCH_BYTES
                            + " are allowed");
        }
        if (checks.check(batch, TopicNames.MAX_BATCH_BYTES).count() > mostRecords
                || BatchView.of(batch, 0).compression() != Compression.NONE) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "topic messages are not compressed, and a request or reply is one record");
        }
        return batch;
    }
}
