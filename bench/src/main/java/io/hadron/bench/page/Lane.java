package io.hadron.bench.page;

import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.Side;
import io.hadron.bench.disk.PageCache;
import io.hadron.bench.output.Json;
import io.hadron.bench.sustain.Order;
import io.hadron.bench.sustain.Slice;
import io.hadron.bench.sustain.Turn;
import java.util.Objects;

/** A stream of one side, with the load process that holds its clients. */
record Lane(Cluster cluster, Child client, String stream) {
    /** Longer than the load process waits for a record, so that it can name the failure itself. */
    private static final long SLACK_SECONDS = 90;

    Slice run(Turn turn) {
        return Objects.requireNonNull(ask(new Order.Send(stream, turn), turn.seconds()).slice());
    }

    void warm(double rate, double seconds) {
        run(Turn.of(Turn.Mode.WARM, rate, seconds));
    }

    /**
     * Checks the records, and disconnects. The stream stays, since a deletion would disturb later
     * turns.
     */
    void finish() {
        ask(new Order.Close(stream), 0);
    }

    /**
     * Frees the pages of the records that Kafka has delivered, for its next turn. A virtual machine
     * is slow to provide new pages.
     */
    void recyclePages() {
        if (cluster.broker().side() == Side.KAFKA) {
            PageCache.evict(
                    cluster.broker().data(),
                    file ->
                            file.getPath().contains("/" + stream + "-")
                                    && file.getName().endsWith(".log"));
        }
    }

    /** Sends a line of input to the load process, and waits for its answer. */
    Order.Answer ask(Object order, double seconds) {
        Thread limit = client.limit(SLACK_SECONDS + (long) seconds);
        try {
            client.tell(Json.line(order));
            for (String line = client.line(); line != null; line = client.line()) {
                if (line.startsWith("{")) {
                    Order.Answer answer = Json.parse(line, Order.Answer.class);
                    if (!answer.failure().isEmpty()) {
                        throw new IllegalStateException(answer.failure());
                    }
                    return answer;
                }
            }
            throw client.failed("of the load ended or hung");
        } finally {
            limit.interrupt();
        }
    }
}
