package io.hadron.server.cluster;

import com.google.protobuf.ByteString;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeAnswer;
import io.hadron.proto.wire.peer.NodeCall;
import io.hadron.proto.wire.peer.NodeMessage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Carries requests between members over their peer connection. The address that a node advertises
 * to clients may be out of reach for other nodes, as in containers. Any thread.
 */
public final class NodeCalls {
    private static final long ANSWER_SECONDS = 30;

    /** A frame above 1 MiB would end the connection. */
    private static final int MAX_BYTES = 1_000_000;

    /** Runs the request of another member. Must return at once. */
    @FunctionalInterface
    public interface Receiver {
        void run(NodeId from, NodeCall call, Consumer<NodeAnswer.Builder> reply);
    }

    private record Key(NodeId node, long number) {}

    /** Begins at random, so that an answer for this node's last process matches no call. */
    private final AtomicLong numbers = new AtomicLong(ThreadLocalRandom.current().nextLong());

    private final Map<Key, CompletableFuture<NodeAnswer>> open = new ConcurrentHashMap<>();
    volatile Receiver receiver = (_, _, reply) -> reply.accept(failure("it is starting"));

    NodeCalls() {}

    /** Returns an answer that reports a failure. */
    public static NodeAnswer.Builder failure(String reason) {
        return NodeAnswer.newBuilder().setFailure(reason);
    }

    /** Sends a request and returns its response. Blocks. */
    ByteString call(NodeId node, String operation, ByteString request, Consumer<NodeMessage> link)
            throws IOException {
        if (request.size() > MAX_BYTES) {
            throw new IOException("the request is too large");
        }
        Key key = new Key(node, numbers.incrementAndGet());
        CompletableFuture<NodeAnswer> future = new CompletableFuture<>();
        open.put(key, future);
        try {
            NodeCall.Builder call =
                    NodeCall.newBuilder()
                            .setNumber(key.number())
                            .setOperation(operation)
                            .setRequest(request);
            link.accept(NodeMessage.newBuilder().setCall(call).build());
            NodeAnswer answer = future.get(ANSWER_SECONDS, TimeUnit.SECONDS);
            if (!answer.hasResponse()) {
                throw new IOException(answer.getFailure());
            }
            return answer.getResponse();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("no answer within " + ANSWER_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the call was cancelled");
        } finally {
            open.remove(key);
        }
    }

    void called(NodeId from, NodeCall call, Consumer<NodeMessage> link) {
        receiver.run(
                from,
                call,
                answer -> {
                    NodeAnswer.Builder sent =
                            answer.getResponse().size() > MAX_BYTES
                                    ? failure("the answer is too large")
                                    : answer;
                    link.accept(
                            NodeMessage.newBuilder()
                                    .setAnswer(sent.setNumber(call.getNumber()))
                                    .build());
                });
    }

    void answered(NodeId from, NodeAnswer answer) {
        CompletableFuture<NodeAnswer> future = open.get(new Key(from, answer.getNumber()));
        if (future != null) {
            future.complete(answer);
        }
    }

    void down(NodeId node) {
        open.forEach((key, future) -> {
            if (key.node().equals(node)) {
                future.complete(failure("the connection was closed").build());
            }
        });
    }
}
