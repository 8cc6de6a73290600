package io.hadron.harness.orders;

import io.hadron.client.HadronClient;
import io.hadron.harness.orders.Order.Fate;
import io.hadron.harness.workload.FlowLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares ended orders with the output streams. Each map has the values of a stream by key. */
public record OrderChecker(
        Map<String, List<String>> payments,
        Map<String, List<String>> stock,
        Map<String, List<String>> shipments,
        Map<String, List<String>> refunds) {

    private record Outputs(
            List<String> paid, List<String> picked, List<String> labels, List<String> refunded) {}

    public static OrderChecker read(HadronClient client) {
        return new OrderChecker(
                values(client, "payments"),
                values(client, "stock"),
                values(client, "shipments"),
                values(client, "refunds"));
    }

    static Map<String, List<String>> values(HadronClient client, String stream) {
        Map<String, List<String>> values = new TreeMap<>();
        FlowLoad.read(
                client,
                "shop/" + stream,
                record ->
                        values.computeIfAbsent(
                                        String.valueOf(record.keyText()), _ -> new ArrayList<>())
                                .add(record.valueText()));
        return values;
    }

    /** Returns the broken rules. The streams must hold nothing of other orders. */
    public List<String> problems(List<Order> orders) {
        List<String> problems = new ArrayList<>();
        Set<String> others = new TreeSet<>();
        Stream.of(payments, stock, shipments, refunds)
                .forEach(stream -> others.addAll(stream.keySet()));
        for (Order order : orders) {
            others.remove(order.key());
            var outputs =
                    new Outputs(
                            of(order, payments),
                            of(order, stock),
                            of(order, shipments),
                            of(order, refunds));
            String problem = problem(order, outputs);
            if (problem != null) {
                problems.add(problem + ": " + order + " has " + outputs);
            }
        }
        others.forEach(key -> problems.add("W1: unexpected outputs of " + key));
        return problems;
    }

    private static List<String> of(Order order, Map<String, List<String>> stream) {
        return stream.getOrDefault(order.key(), List.of()).stream().sorted().toList();
    }

    private static @Nullable String problem(Order order, Outputs outputs) {
        int ends = outputs.labels().size() + outputs.refunded().size();
        if (order.fate() == Fate.WITHDRAWN
                && outputs.paid().size() + outputs.picked().size() + ends == 0) {
            return null;
        }
        if (outputs.paid().size() != 1) {
            return "W1: not charged once";
        }
        if (ends != 1) {
            return "W1: not shipped or refunded once";
        }
        boolean shipped = outputs.refunded().isEmpty();
        if (!mayEnd(order, shipped)) {
            return "W2: the wrong branch ran";
        }
        List<String> items =
                outputs.picked().stream().map(value -> value.replaceFirst("@.*", "")).toList();
        if (!items.equals(dueItems(order, shipped, items))) {
            return "W1: items are not picked once";
        }
        if (shipped) {
            return outputs.labels().getFirst().equals(outputs.picked().toString())
                    ? null
                    : "W2: the join differs from the picked items";
        }
        return outputs.refunded().equals(outputs.paid()) ? null : "W2: another receipt is refunded";
    }

    private static boolean mayEnd(Order order, boolean shipped) {
        return switch (order.fate()) {
            case PLAIN, APPROVED_EARLY, APPROVED_LATE -> shipped;
            case OUT_OF_STOCK, UNDELIVERABLE, STUCK -> !shipped;
            case WITHDRAWN -> true;
        };
    }

    /** A cancellation may stop any of the items. */
    private static List<String> dueItems(Order order, boolean shipped, List<String> picked) {
        List<String> all = order.items();
        return switch (order.fate()) {
            case PLAIN, APPROVED_EARLY, APPROVED_LATE, UNDELIVERABLE -> all;
            case OUT_OF_STOCK -> all.subList(1, all.size());
            case STUCK, WITHDRAWN -> shipped ? all : all.stream().filter(picked::contains).toList();
        };
    }
}
