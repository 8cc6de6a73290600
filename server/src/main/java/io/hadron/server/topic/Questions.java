package io.hadron.server.topic;

import com.google.protobuf.UnsafeByteOperations;
import io.hadron.control.session.Caller;
import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.peer.TopicAnswer;
import io.hadron.proto.wire.peer.TopicNews;
import io.hadron.proto.wire.peer.TopicQuestion;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for a reply. Each goes to one responder, and ends with its reply, its
 * loss, or the time limit. Thread-safe.
 */
final class Questions {
    private final TopicPeers peers;
    private final InterestTable table;
    private final Map<Long, Open> open = new ConcurrentHashMap<>();
    private final Set<Subscriber> replying = ConcurrentHashMap.newKeySet();
    private final AtomicLong tokens =
            new AtomicLong(ThreadLocalRandom.current().nextLong(1, 1L << 62));

    /** Receives the end of a request, once. */
    interface Asker {
        void replied(ByteBuffer record);

        void failed(ErrorCode code, String message);
    }

    private record Open(Asker asker, Interest.Member at, String topic, long deadlineNanos) {}

    Questions(TopicPeers peers, InterestTable table) {
        this.peers = peers;
        this.table = table;
    }

    /**
     * @param forwarded another node has chosen this one
     */
    void ask(Published request, int timeoutMs, boolean forwarded, Asker asker) {

        Interest.Member member = draw(request.topic(), forwarded);
        NodeId unheard = member != null || forwarded ? null : table.unheard();
        if (member == null) {
            member = draw(request.topic(), forwarded); // the last node may have been heard just now
        }
        if (member == null) {
            if (forwarded) {
                asker.failed(
                        ErrorCode.UNAVAILABLE,
                        "the responder of " + request.topic() + " has just gone");
            } else if (unheard != null) {
                asker.failed(
                        ErrorCode.UNAVAILABLE,
                        "node "
                                + unheard
                                + " may have a responder of "
                                + request.topic()
                                + ", but is not connected");
            } else {
                asker.failed(
                        ErrorCode.NO_RESPONDER, "nobody answers requests on " + request.topic());
            }
            return;
        }
        long token = tokens.incrementAndGet();
        open.put(
                token,
                new Open(
                        asker,
                        member,
                        request.topic(),
                        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs)));
        NodeId node = member.node();
        Subscriber local = member.local();
        // The member may have gone since the draw. Its end then has not seen this request.
        if (node != null && table.isConnected(node)) {
            peers.send(
                    node,
                    TopicNews.newBuilder()
                            .setQuestion(
                                    TopicQuestion.newBuilder()
                                            .setToken(token)
                                            .setTopic(request.topic())
                                            .setRecord(
                                                    UnsafeByteOperations.unsafeWrap(
                                                            request.records()))
                                            .setTimeoutMs(timeoutMs)));
        } else if (local == null || local.isClosed()) {
            fail(
                    token,
                    ErrorCode.UNAVAILABLE,
                    "the responder of " + request.topic() + " has just gone");
        } else if (!local.ask(token, request, timeoutMs)) {
            fail(
                    token,
                    local.isLeaving() ? ErrorCode.UNAVAILABLE : ErrorCode.OVERLOADED,
                    "the responder of "
                            + request.topic()
                            + (local.isLeaving()
                                    ? " is closing"
                                    : local.isSlowed()
                                            ? " is above its quota"
                                            : " has too many requests"));
        }
    }

    private Interest.@Nullable Member draw(String topic, boolean localOnly) {
        List<Interest> responders = table.matches(topic);
        responders.removeIf(interest -> !interest.key.responds());
        return Interest.draw(responders, localOnly);
    }

    /**
     * Takes the reply of a client. A late reply, or one of another client than the responder, is
     * dropped.
     *
     * @param confirmation runs before the next {@link #expire} ends
     */
    void reply(Caller from, long token, ByteBuffer record, String error, Runnable confirmation) {
        Open asked = open.get(token);
        Subscriber responder = asked == null ? null : asked.at.local();
        if (asked != null
                && responder != null
                && responder.caller().connection() == from.connection()
                && open.remove(token) != null) {
            if (error.isEmpty()) {
                asked.asker.replied(record);
            } else {
                asked.asker.failed(
                        ErrorCode.RESPONDER_FAILED,
                        "the responder of " + asked.topic + " failed: " + error);
            }
            responder.confirm(confirmation);
            replying.add(responder);
        } else {
            confirmation.run();
        }
    }

    /** Fails a request that no handler has seen, with an error that makes its client ask again. */
    void returned(Caller from, long token) {
        Open asked = open.get(token);
        Subscriber responder = asked == null ? null : asked.at.local();
        if (asked != null
                && responder != null
                && responder.caller().connection() == from.connection()) {
            fail(token, ErrorCode.UNAVAILABLE, "the responder of " + asked.topic + " is closing");
        }
    }

    void received(NodeId from, TopicQuestion question) {
        TopicAnswer.Builder answer = TopicAnswer.newBuilder().setToken(question.getToken());
        ask(
                new Published(
                        question.getTopic(), ByteBuffer.wrap(question.getRecord().toByteArray())),
                question.getTimeoutMs(),
                true,
                new Asker() {
                    @Override
                    public void replied(ByteBuffer record) {
                        peers.send(
                                from,
                                TopicNews.newBuilder()
                                        .setAnswer(
                                                answer.setRecord(
                                                        UnsafeByteOperations.unsafeWrap(record))));
                    }

                    @Override
                    public void failed(ErrorCode code, String message) {
                        peers.send(
                                from,
                                TopicNews.newBuilder()
                                        .setAnswer(
                                                answer.setCode(code.number()).setMessage(message)));
                    }
                });
    }

    void received(TopicAnswer answer) {
        Open asked = open.remove(answer.getToken());
        if (asked != null && answer.getCode() == 0) {
            asked.asker.replied(ByteBuffer.wrap(answer.getRecord().toByteArray()));
        } else if (asked != null) {
            asked.asker.failed(
                    Objects.requireNonNullElse(ErrorCode.of(answer.getCode()), ErrorCode.INTERNAL),
                    answer.getMessage());
        }
    }

    /** Fails the requests that a responder, or a node, has not answered. */
    void lost(Interest.Member member) {
        open.forEach((token, asked) -> {
            if (asked.at.equals(member)) {
                fail(
                        token,
                        ErrorCode.RESPONDER_LOST,
                        "the responder of " + asked.topic + " went away");
            }
        });
    }

    void expire() {
        for (Subscriber responder : List.copyOf(replying)) {
            replying.remove(responder);
            responder.confirm(null);
        }
        long now = System.nanoTime();
        open.forEach((token, asked) -> {
            if (now - asked.deadlineNanos > 0) {
                fail(
                        token,
                        ErrorCode.TIMEOUT,
                        "the responder of " + asked.topic + " has not replied in time");
            }
        });
    }

    private void fail(long token, ErrorCode code, String message) {
        Open asked = open.remove(token);
        if (asked != null) {
            asked.asker.failed(code, message);
        }
    }
}
