package io.hadron.cli.demo;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** The workers of the pipeline demo. They end with their client. */
final class TicketServices {
    private static final int IN_FLIGHT = 256;

    private final AtomicLong calls = new AtomicLong();
    private volatile boolean cardsRepaired;

    void start(HadronClient hadron) {
        work(hadron, "fraud", TicketServices::fraud);
        work(hadron, "charge", this::charge);
        work(
                hadron,
                "pick",
                task -> done("picked", "seat.picked", String.valueOf(task.item().valueText())));
        work(hadron, "ship", TicketServices::ship);
        work(
                hadron,
                "refund",
                task ->
                        done(
                                "refunded",
                                "order.refunded",
                                String.valueOf(task.input("charge.paid").valueText())));
    }

    long calls() {
        return calls.get();
    }

    void repairCards() {
        cardsRepaired = true;
    }

    private void work(HadronClient hadron, String stage, StageHandler handler) {
        var _ =
                hadron.stage(OrderRun.PIPELINE, stage)
                        .name(stage + "-service")
                        .maxInFlight(IN_FLIGHT)
                        .onError((_, _) -> {})
                        .handle(task -> {
                            calls.incrementAndGet();
                            return handler.handle(task);
                        });
    }

    private static StageOutcome fraud(StageTask task) {
        TicketOrder order = TicketOrder.of(task);
        return order.isApprovedEarly() || order.isApprovedLate()
                ? done("suspect", "order.suspect", "a new customer")
                : StageOutcome.done();
    }

    private StageOutcome charge(StageTask task) {
        TicketOrder order = TicketOrder.of(task);
        if (order.meetsBrokenCardService() && !cardsRepaired) {
            return StageOutcome.reject("card service: unknown currency");
        }
        return done("paid", "order.paid", order.receipt())
                .outputs(
                        "items",
                        order.seats().stream().map(seat -> Event.record(null, seat)).toList());
    }

    private static StageOutcome ship(StageTask task) {
        if (TicketOrder.of(task).isUndeliverable()) {
            return StageOutcome.reject("carrier: no such address");
        }
        String seats =
                task.inputList("pick.picked").stream()
                        .map(Message::valueText)
                        .collect(Collectors.joining(", "));
        return done("label", "order.shipped", seats);
    }

    private static StageOutcome.Done done(String output, String type, String value) {
        return StageOutcome.done().output(output, Event.ofType(type, value));
    }
}
