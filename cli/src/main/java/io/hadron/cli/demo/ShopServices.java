package io.hadron.cli.demo;

import io.hadron.client.Delivery;
import io.hadron.client.HadronClient;
import io.hadron.client.Handler;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** The workers and consumers of the shop. Each planned mishap happens once, so a retry succeeds. */
final class ShopServices {
    /** The {@code maxAttempts} of the stage {@code charge}. */
    private static final int LAST_ATTEMPT = 3;

    private static final int SLOW_CARD_ONE_IN = 12;

    enum Mishap {
        CARD("charge", "card service: 503 Service Unavailable"),
        STOCK("reserve", "warehouse: article is out of stock"),
        ADDRESS("invoicing", "billing address has no postal code"),
        TAX("invoicing", "tax service: no rate for this region"),
        LEDGER("invoicing", "ledger: the period is closed");

        private final String service;
        private final String reason;

        Mishap(String service, String reason) {
            this.service = service;
            this.reason = reason;
        }
    }

    private final Map<String, Mishap> planned = new ConcurrentHashMap<>();
    private final HadronClient client;
    private final String namespace;

    ShopServices(HadronClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /** Starts the services. They end with the client. */
    void start() {
        work("validate", 40, (order, _) -> validate(order));
        work("reserve", 150, (order, _) -> reserve(order));
        work("charge", 200, this::charge);
        work("ship", 250, (order, _) -> StageOutcome.done().output("label", order.shipped()));
        work("refund", 200, (_, _) -> StageOutcome.done());
        consume("orders", "analytics", 300, _ -> Outcome.ack());
        consume("payments", "invoicing", 80, this::invoice);
        consume("shipments", "tracking", 120, _ -> Outcome.ack());
    }

    void plan(String key, Mishap mishap) {
        planned.put(key, mishap);
    }

    /** Drops the mishaps that have not happened, such as those of cancelled orders. */
    void forgetPlans() {
        planned.clear();
    }

    private void work(
            String stage, int usualMs, BiFunction<ShopOrder, Integer, StageOutcome> attempt) {
        var _ =
                client.stage(namespace + "/fulfil", stage)
                        .name(stage + "-service")
                        .maxInFlight(64)
                        .onError((_, _) -> {})
                        .handle(task -> {
                            spend(usualMs);
                            return attempt.apply(ShopOrder.of(keyOf(task.root())), task.attempt());
                        });
    }

    private void consume(String stream, String group, int usualMs, Handler handler) {
        var _ =
                client.subscription(namespace + "/" + stream)
                        .group(group)
                        .member(group + "-service")
                        .onError((_, _) -> {})
                        .handle(delivery -> {
                            spend(usualMs);
                            return handler.handle(delivery);
                        });
    }

    private static StageOutcome validate(ShopOrder order) {
        StageOutcome.Done valid = StageOutcome.done().outputs("items", order.items());
        return order.isLarge() ? valid.output("large", order.held()) : valid;
    }

    private StageOutcome reserve(ShopOrder order) {
        return planned.remove(order.key(), Mishap.STOCK)
                ? StageOutcome.reject(Mishap.STOCK.reason)
                : StageOutcome.done().output("reserved", order.reserved());
    }

    private StageOutcome charge(ShopOrder order, int attempt) {
        if (planned.get(order.key()) == Mishap.CARD) {
            if (attempt >= LAST_ATTEMPT) {
                planned.remove(order.key());
            }
            return StageOutcome.retryLater(Mishap.CARD.reason);
        }
        return attempt == 1 && order.customer() % SLOW_CARD_ONE_IN == 0
                ? StageOutcome.retryLater("card service: timed out")
                : StageOutcome.done().output("paid", order.paid());
    }

    private Outcome invoice(Delivery payment) {
        Mishap mishap = planned.get(keyOf(payment));
        if (mishap != null && mishap.service.equals("invoicing")) {
            planned.remove(keyOf(payment));
            return Outcome.reject(mishap.reason);
        }
        return Outcome.ack();
    }

    /** Visitors publish records of their own. */
    private static String keyOf(Message message) {
        return Objects.requireNonNullElse(message.keyText(), "no-key");
    }

    private static void spend(int usualMs) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(
                ThreadLocalRandom.current().nextInt(usualMs / 2, usualMs * 3 / 2));
    }
}
