package io.hadron.kafka.net;

import io.hadron.control.session.Payload;
import io.hadron.server.quota.ConnectionQuota;
import io.hadron.server.quota.Gate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/**
 * Applies the caller's quota in Kafka's way: an answer leaves at once and names the time to wait,
 * and the next request waits if the client does not. One event loop.
 */
final class Throttle {
    /** Well below the timeouts of clients. A raised quota also takes effect within this time. */
    private static final long LONGEST_MS = 5_000;

    private final ClientState client;
    private final ConnectionQuota quota;
    private final Gate gate;
    private long notBeforeNanos = System.nanoTime();
    private boolean waiting;
    private @Nullable OpenExchange<?> heldFetch;

    Throttle(ClientState client) {
        this.client = client;
        this.quota = client.door().quota();
        this.gate = new Gate(quota, client::isOpen, false);
        quota.answerAtOnce();
    }

    /** Returns whether a Produce frame must wait before it gets memory. Then a wake follows. */
    boolean holdsProduce() {
        if (waiting || !quota.isLimited()) {
            return waiting;
        }
        long leftNanos = notBeforeNanos - System.nanoTime();
        if (leftNanos > 0) {
            waiting = true;
            var _ = client.loop().schedule(this::resume, leftNanos, TimeUnit.NANOSECONDS);
        } else {
            waiting = quota.mustPause(() -> client.link.onLoop(this::resume));
        }
        return waiting;
    }

    private void resume() {
        waiting = false;
        client.link.wake();
    }

    /** Starts a request; a Fetch only when the caller has its turn. */
    void start(OpenExchange<?> exchange) {
        if (exchange.key() != ApiKeys.FETCH || !quota.isLimited()) {
            exchange.start(Long.MAX_VALUE);
            if (exchange.key() == ApiKeys.PRODUCE && quota.isLimited()) {
                delayProduce(quota.publishDebtMs());
            }
            return;
        }
        heldFetch = exchange;
        tryFetch();
        if (heldFetch != null) {
            exchange.onHurry(() -> giveUp(exchange));
            var _ =
                    client.loop()
                            .schedule(() -> giveUp(exchange), LONGEST_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void tryFetch() {
        OpenExchange<?> fetch = heldFetch;
        if (fetch == null) {
            return;
        }
        long allowed = gate.allowance(() -> client.link.onLoop(this::tryFetch));
        if (allowed > 0) {
            heldFetch = null;
            fetch.start(allowed);
        }
    }

    private void giveUp(OpenExchange<?> fetch) {
        if (fetch.equals(heldFetch)) {
            heldFetch = null;
            // Clients accept an answer without partitions only with a throttle time.
            fetch.answer(FetchResponse.of(new FetchResponseData().setThrottleTimeMs(1)));
        }
    }

    /** Charges a Fetch, and writes the throttle time. The door charges all other requests. */
    void answered(AbstractResponse response, List<Payload> payloads) {
        if (!quota.isLimited()) {
            return;
        }
        long debtMs = 0;
        if (response.apiKey() == ApiKeys.PRODUCE) {
            debtMs = quota.publishDebtMs();
            delayProduce(debtMs);
        } else if (response.apiKey() == ApiKeys.FETCH) {
            gate.charge(payloads);
            debtMs = quota.consumeDebtMs();
        }
        if (debtMs > 0) {
            response.maybeSetThrottleTimeMs((int) Math.min(debtMs, LONGEST_MS));
        }
    }

    private void delayProduce(long debtMs) {
        notBeforeNanos =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(debtMs, LONGEST_MS));
    }
}
