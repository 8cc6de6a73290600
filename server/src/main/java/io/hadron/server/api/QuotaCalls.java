package io.hadron.server.api;

import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.quota.ConnectionQuota;
import io.hadron.server.quota.Gate;
import io.hadron.server.quota.HeldMessages;
import java.util.List;

/** Starts the requests of a connection whose caller has a quota. Thread-safe. */
final class QuotaCalls {

    private static final long MAX_HELD_REPLY_BYTES = 8L << 20;

    private final ApiConnection connection;
    private final ConnectionQuota quota;
    private final HeldMessages replies;

    QuotaCalls(ApiConnection connection, ConnectionQuota quota) {
        this.connection = connection;
        this.quota = quota;
        this.replies = new HeldMessages(quota, new Gate(quota, () -> true, false));
    }

    @SuppressWarnings("unchecked") // the row decides the types
    <Q extends MessageLite, A extends MessageLite> void start(
            Unary<Q, A> operation, Input<Q> input, Reply<A> reply) {
        Operation<?> row = operation;
        int bytes = input.payload().size();
        if (row.equals(DataOperations.FETCH)) {
            fetch((Input<FetchRequest>) input, (Reply<FetchResponse>) reply);
        } else if (row.equals(DataOperations.TOPIC_ASK)) {
            ask(operation, input, reply);
        } else if (row.has(Operation.Trait.PUBLISHES)) {
            connection.start(operation, input, quota.publish(bytes, reply));
        } else {
            quota.outputs(bytes);
            connection.start(operation, input, reply);
        }
    }

    private <Q extends MessageLite, A extends MessageLite> void ask(
            Unary<Q, A> operation, Input<Q> input, Reply<A> reply) {
        if (quota.backlogBytes() >= MAX_HELD_REPLY_BYTES) {
            input.release();
            reply.fail(
                    Failures.builder(
                                    ErrorCode.OVERLOADED,
                                    "earlier messages still wait for the caller's consume quota")
                            .setAdvice(
                                    "Ask again later, or raise spec.quota.consume of the caller's role.")
                            .build());
            return;
        }
        Reply<A> paced = quota.publish(input.payload().size(), reply);
        connection.start(
                operation,
                input,
                new Reply<A>() {
                    @Override
                    public void answer(A value, List<Payload> batches) {
                        replies.add(batches, () -> paced.answer(value, batches));
                        if (quota.backlogBytes() >= MAX_HELD_REPLY_BYTES) {
                            replies.flush();
                        }
                    }

                    @Override
                    public void fail(Failure failure) {
                        paced.fail(failure);
                    }
                });
    }

    private void fetch(Input<FetchRequest> input, Reply<FetchResponse> reply) {
        try {
            new Fetch(input.message(), reply).attempt();
        } catch (RequestFailure e) {
            reply.fail(e.failure());
        } finally {
            input.release();
        }
    }

    /** Waits without buffers: if another read has used up the quota meanwhile, it reads again. */
    private final class Fetch implements Reply<FetchResponse> {
        private final Gate gate = new Gate(quota, () -> true, false);
        private final FetchRequest request;
        private final Reply<FetchResponse> reply;

        Fetch(FetchRequest request, Reply<FetchResponse> reply) {
            this.request =
                    request.toBuilder()
                            .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                            .build();
            this.reply = reply;
        }

        void attempt() {
            if (!gate.isOpen()) {
                fail(Failures.of(ErrorCode.CONNECTION_LOST, "the connection is closed"));
                return;
            }
            long allowed = gate.allowance(this::attempt);
            if (allowed > 0) {
                int most = (int) Math.min(allowed, Integer.toUnsignedLong(request.getMaxBytes()));
                connection.start(
                        DataOperations.FETCH,
                        Input.of(request.toBuilder().setMaxBytes(most).build()),
                        this);
            }
        }

        @Override
        public void answer(FetchResponse value, List<Payload> batches) {
            if (batches.isEmpty() || gate.allowance(this::attempt) > 0) {
                gate.charge(batches);
                reply.answer(value, batches);
            } else {
                batches.forEach(Payload::release);
            }
        }

        @Override
        public void fail(Failure failure) {
            reply.fail(failure);
        }
    }
}
