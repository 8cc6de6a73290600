package io.hadron.server.api;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Identity;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.server.api.Operation.Mode;
import io.hadron.server.api.Operation.Steps;
import io.hadron.server.api.Operation.Streaming;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.SchemaMemory;
import io.hadron.server.quota.ConnectionQuota;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations of one caller, each after the check of its needs. Failures go to the reply or
 * the feed. Thread-safe; no method waits for an operation, so event loops may call them.
 */
public final class ApiConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApiConnection.class);
    final Api api;
    final Channels channels = new Channels();
    final Checkpoint checkpoint;
    private final ConnectionQuota quota;
    private final QuotaCalls quotaCalls;
    private volatile Team team;
    private boolean closed;

    ApiConnection(Api api, Caller caller) {
        this.api = api;
        this.team = Team.of(caller.identity());
        this.checkpoint = new Checkpoint(api, caller, channels);
        this.quota = new ConnectionQuota(api.quotas());
        this.quotaCalls = new QuotaCalls(this, quota);
    }

    public Caller caller() {
        return checkpoint.caller();
    }

    /** The cluster's time. */
    public long nowMs() {
        return api.time().millis();
    }

    public Team team() {
        return team;
    }

    /** Replaces the caller's identity, and ends the channels that the new one may not have. */
    public synchronized void identify(Identity identity) {
        checkpoint.identify(identity);
        team = Team.of(identity);
        checkAgain();
    }

    /** The protocol asks it before it reads a publish, and passes its news on. */
    public ConnectionQuota quota() {
        return quota;
    }

    /** Returns the refusal if this new connection is beyond its caller's quota; then close it. */
    public @Nullable Failure excess() {
        return api.roleQuotas.excess(caller(), quota);
    }

    /** Starts an operation. Takes over the input. */
    public <Q extends MessageLite, A extends MessageLite> void call(
            Unary<Q, A> operation, Input<Q> input, Reply<A> reply) {
        if (quota.isLimited()) {
            quotaCalls.start(operation, input, reply);
        } else {
            start(operation, input, reply);
        }
    }

    <Q extends MessageLite, A extends MessageLite> void start(
            Unary<Q, A> operation, Input<Q> input, Reply<A> reply) {
        Team payer = team;
        if (operation.mode != Mode.BLOCKING) {
            run(operation, operation.steps, input, reply);
        } else if (api.waiting.tryTake(payer, 1)) {
            api.handlers.virtualThreads.execute(() -> {
                try {
                    run(operation, operation.steps, input, reply);
                } finally {
                    api.waiting.give(payer, 1);
                }
            });
        } else {
            input.release();
            reply.fail(
                    Failures.of(
                            ErrorCode.OVERLOADED,
                            api.waiting.refusal(payer, "requests about objects and status")));
        }
    }

    private <Q extends MessageLite, R, A extends MessageLite> void run(
            Unary<Q, A> operation, Steps<Q, R, A> steps, Input<Q> input, Reply<A> client) {
        Reply<A> reply = client;
        boolean takenOver = false;
        try (SchemaMemory.Lease memory =
                operation.mode == Mode.BLOCKING ? api.memory.open(team) : null) {
            if (memory != null && operation.has(Operation.Trait.HAS_DOCUMENTS)) {
                memory.fitText(input.encodedBytes());
            }
            R request = steps.check().reading().of(input.message());
            Needs needs = steps.check().needs().apply(request);
            AuditSubject.Source subject = steps.check().subject().apply(request, needs);
            if (operation.mode == Mode.BLOCKING) {
                checkpoint.catchUpFor(needs);
            }
            // Read before the check, so that a handler never takes a later guard for the checking
            // one.
            Guard guard = checkpoint.guard();
            checkpoint.require(operation.name(), needs, subject);
            reply = api.handlers.door.watch(guard.caller(), operation, request, subject, client);
            reply = api.handlers.door.watchRecords(guard, request, input, reply);
            if (memory != null) {
                memory.fit(api.handlers.metadata.get(), request);
                api.handlers.system.before(request);
            }
            steps.handler().handle(api, new Call<>(this, guard, request, input, reply));
            takenOver = operation.mode == Mode.TAKING_OVER;
        } catch (RequestFailure e) {
            reply.fail(e.failure());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            // The request may have changed something already.
            reply.fail(
                    Failures.builder(ErrorCode.SHUTTING_DOWN, "the node is stopping")
                            .setOutcome(Outcome.UNKNOWN)
                            .build());
        } catch (RuntimeException e) {
            reply.fail(defect(operation, e));
        } finally {
            if (!takenOver) {
                input.release();
            }
        }
    }

    /**
     * Opens a channel. Takes over the input.
     *
     * @param channel an id that is free on this connection; later requests name the channel by it
     */
    public synchronized <Q extends MessageLite, A extends MessageLite, P extends MessageLite>
            void open(Streaming<Q, A, P> operation, long channel, Input<Q> input, Feed<A, P> feed) {
        try {
            if (closed) {
                throw new RequestFailure(ErrorCode.CONNECTION_LOST, "the connection is closed");
            }
            openChecked(operation, operation.steps, channel, input.message(), feed);
        } catch (RequestFailure e) {
            feed.end(e.failure());
        } catch (RuntimeException e) {
            feed.end(defect(operation, e));
        } finally {
            input.release();
        }
    }

    private <Q extends MessageLite, R, A extends MessageLite, P extends MessageLite>
            void openChecked(
                    Operation<Q> operation,
                    Operation.Opening<Q, R, A, P> steps,
                    long channel,
                    Q message,
                    Feed<A, P> feed)
                    throws RequestFailure {
        R request = steps.check().reading().of(message);
        Needs needs = steps.check().needs().apply(request);
        AuditSubject.Source subject = steps.check().subject().apply(request, needs);
        checkpoint.require(operation.name(), needs, subject);
        api.handlers.door.opened(caller(), operation, request, subject);
        Feed<A, P> charged =
                new QuotaFeed<>(feed, quota, message, it -> it.equals(channels.feedOf(channel)));
        steps.opener()
                .open(
                        api,
                        request,
                        new ClientChannel<>(channels, channel, operation.name(), needs, charged));
    }

    private Failure defect(Operation<?> operation, RuntimeException e) {
        LOG.error("request {} of {} met a defect", operation.name(), caller().address(), e);
        return Failures.of(ErrorCode.INTERNAL, operation.name() + ": " + e);
    }

    /**
     * Judges a batch above the usual limit, before the protocol allocates memory for it. Returns
     * the refusal, or null.
     */
    public @Nullable Failure judgeLarge(long controlGroup, int batchBytes) {
        Failure refusal =
                checkpoint.refusal(
                        DataOperations.PRODUCE.name(),
                        Needs.partition(Right.PUBLISH, controlGroup));
        return refusal != null
                ? refusal
                : api.handlers.produce.judgeLarge(controlGroup, batchBytes);
    }

    Admissions admissions() {
        return api.admissions();
    }

    Pass pass() {
        return admissions().passOf(this);
    }

    public boolean hasChannel(long channel) {
        return channels.get(channel) != null;
    }

    /** Changes the credit of a channel, if it is open. */
    public void grant(long channel, Credit credit) {
        Channels.Source source = channels.get(channel);
        if (source != null) {
            source.grant(credit);
        }
        if (credit.getAdd() < 0 && channels.feedOf(channel) instanceof QuotaFeed<?, ?> leaving) {
            leaving.flush();
        }
    }

    /** Closes a channel for its client. The action runs after the last push. */
    public void closeChannel(long channel, Runnable then) {
        Channels.Source source = channels.remove(channel);
        if (source == null) {
            then.run();
        } else {
            source.close(false, then);
        }
    }

    /**
     * Holds the channels against the current policy. The lock keeps a channel from opening under
     * the old one meanwhile.
     */
    synchronized void checkAgain() {
        channels.checkAgain(checkpoint);
        quota.countFor(team);
        api.roleQuotas.apply(caller(), quota);
    }

    /** Closes all channels, because the client is gone. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        api.closed(this);
        channels.closeAll();
        quota.close();
    }
}
