package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.kafka.fixture.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/** The connection to one of the two brokers. Its waits make the answers independent of timing. */
final class BrokerSide implements AutoCloseable {
    /** A broker has run into a time limit of its own, so the outcome of the call is unknown. */
    static final class TimedOut extends RuntimeException {}

    /** A coordinator calls itself unavailable when a write has taken five seconds. */
    private static final Duration LONG_WRITE = Duration.ofSeconds(4);

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Set<Errors> PASSING =
            EnumSet.of(
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    Errors.LEADER_NOT_AVAILABLE,
                    Errors.OFFSET_NOT_AVAILABLE,
                    Errors.NOT_ENOUGH_REPLICAS,
                    Errors.NOT_COORDINATOR,
                    Errors.COORDINATOR_NOT_AVAILABLE,
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    Errors.CONCURRENT_TRANSACTIONS);

    private final RawClient client;

    BrokerSide(int port) throws IOException {
        client = new RawClient(port);
        client.socket().setSoTimeout((int) PATIENCE.toMillis());
    }

    /** Returns the first answer that a client would not retry. */
    JsonNode ask(Call call) {
        return call.key() == ApiKeys.FETCH ? readToEnd(call.copy()) : await(call, _ -> true);
    }

    JsonNode await(Call call, Predicate<JsonNode> wanted) {
        Predicate<JsonNode> isFinal =
                answer ->
                        Call.errors(answer).stream().noneMatch(PASSING::contains)
                                && wanted.test(answer);
        JsonNode first = send(call);
        return isFinal.test(first)
                ? first
                : Awaitility.await(call.toString())
                        .pollInSameThread()
                        .pollInterval(Duration.ofMillis(2))
                        .atMost(PATIENCE)
                        .until(() -> send(call), isFinal);
    }

    private JsonNode send(Call call) {
        long startNanos = System.nanoTime();
        JsonNode answer = call.sendTo(client);
        boolean tookLong =
                System.nanoTime() - startNanos > LONG_WRITE.toNanos()
                        && call.key() != ApiKeys.FIND_COORDINATOR;
        List<Errors> errors = Call.errors(answer);
        if (errors.contains(Errors.REQUEST_TIMED_OUT)
                || (tookLong && errors.contains(Errors.COORDINATOR_NOT_AVAILABLE))) {
            throw new TimedOut();
        }
        return answer;
    }

    /** A broker may end an answer after any batch, so only the sum of the answers is comparable. */
    private JsonNode readToEnd(Call fetch) {
        ObjectNode partition = fetch.body().findParent("fetchOffset");
        String end =
                fetch.body().get("isolationLevel").asInt() == 1
                        ? "lastStableOffset"
                        : "highWatermark";
        ObjectNode records = Call.object("");
        while (true) {
            long from = partition.get("fetchOffset").asLong();
            JsonNode answer =
                    await(
                            fetch,
                            each ->
                                    !Call.succeeded(each)
                                            || from >= each.get(end).asLong()
                                            || each.get("position").asLong() > from);
            if (!Call.succeeded(answer)) {
                return answer;
            }
            records.setAll((ObjectNode) answer.get("records"));
            if (answer.get("position").asLong() >= answer.get(end).asLong()) {
                return ((ObjectNode) answer).set("records", records);
            }
            partition.set("fetchOffset", answer.get("position"));
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
