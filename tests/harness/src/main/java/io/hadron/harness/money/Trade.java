package io.hadron.harness.money;

import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.harness.money.Purchase.Fate;
import io.hadron.harness.workload.FlowLoad;
import io.hadron.history.ledger.Decision;
import io.hadron.history.ledger.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The orders of a shop that moves from cluster to cluster. Not thread-safe. */
public final class Trade {
    private static final List<Fate> FATES =
            List.of(
                    Fate.PLAIN,
                    Fate.APPROVED_LATE,
                    Fate.ABANDONED,
                    Fate.UNDELIVERABLE,
                    Fate.CARD_DECLINED);

    private final Ledger ledger;
    private final List<Purchase> unapproved = new ArrayList<>();
    private int orders;

    public Trade(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Places an order, with the first of two approvals if it needs them. */
    public void place(Publisher input) {
        var order = new Purchase(orders, FATES.get(orders % FATES.size()));
        orders++;
        input.publish(order.created());
        if (order.needsApprovals()) {
            input.publish(order.approvedBy("sales"));
            unapproved.add(order);
        }
        ledger.placed(order.key());
    }

    /**
     * Cancels the abandoned orders that wait, and returns their number. No approval may be on its
     * way.
     */
    public int cancelAbandoned(HadronClient client) {
        int cancelled = 0;
        for (InstanceInfo instance : instances(client).values()) {
            Purchase order = Purchase.of(String.valueOf(instance.event().key()));
            if (order.fate() == Fate.ABANDONED && instance.state().equals("WAITING")) {
                client.admin().pipelines().cancel(Shop.PIPELINE, instance.id());
                ledger.decided(new Decision.Cancelled(order.key()));
                cancelled++;
            }
        }
        return cancelled;
    }

    /** Notes the results that the streams show, and returns all decisions so far. */
    public List<Decision> point(HadronClient client) {
        for (String step : Bookkeeping.STREAMS.keySet()) {
            for (String order : outputs(client, step)) {
                ledger.decided(new Decision.Finished(Purchase.of(order).work(step, "")));
            }
        }
        return ledger.point();
    }

    /**
     * Sends the second approvals, also for cancelled orders. A first approval is sent again only if
     * it may have come after the point, so an order that has forgotten one goes on waiting.
     */
    public void approve(Publisher input, List<Decision> point) {
        Set<Decision> safe = Set.copyOf(point);
        for (Purchase order : unapproved) {
            if (!safe.contains(new Decision.Placed(order.key()))) {
                input.publish(order.approvedBy("sales"));
            }
            input.publish(order.approvedBy("finance"));
        }
    }

    /**
     * Returns the broken promises, when all approvals are sent and the pipelines are at rest.
     *
     * @param oneCut all partitions go on from one moment, so each output must be there exactly once
     */
    public List<String> settle(HadronClient client, boolean oneCut) {
        unapproved.clear();
        Map<String, InstanceInfo> known = instances(client);
        List<String> found = new ArrayList<>();
        ledger.checkSurvival(known::containsKey).forEach(breach -> found.add("ledger " + breach));
        Set<String> paid = new TreeSet<>();
        known.forEach((order, instance) -> {
            if (!Set.of("DONE", "COMPENSATED", "CANCELLED").contains(instance.state())) {
                found.add("ledger W6: " + order + " does not end: " + instance);
            } else if (instance.state().equals("DONE")
                    || Purchase.of(order).fate() == Fate.UNDELIVERABLE) {
                paid.add(order);
            }
        });
        for (String step : oneCut ? List.of("charge", "book", "report") : List.<String>of()) {
            List<String> surplus = outputs(client, step);
            List<String> missing = paid.stream().filter(order -> !surplus.remove(order)).toList();
            if (!missing.isEmpty() || !surplus.isEmpty()) {
                found.add(
                        "ledger W6: the outputs of %s lack %s, and have too many of %s"
                                .formatted(step, missing, surplus));
            }
        }
        return found;
    }

    private static Map<String, InstanceInfo> instances(HadronClient client) {
        Map<String, InstanceInfo> byOrder = new TreeMap<>();
        client.admin()
                .pipelines()
                .visit(
                        Shop.PIPELINE,
                        InstanceFilter.ALL,
                        instance -> {
                            byOrder.put(String.valueOf(instance.event().key()), instance);
                            return true;
                        });
        return byOrder;
    }

    private static List<String> outputs(HadronClient client, String step) {
        List<String> orders = new ArrayList<>();
        FlowLoad.read(
                client,
                Objects.requireNonNull(Bookkeeping.STREAMS.get(step)),
                record -> orders.add(String.valueOf(record.valueText())));
        return orders;
    }
}
