package io.hadron.cli.demo;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The output streams of the pipeline demo, and the records that each must hold at the end. */
enum OrderStream {
    PAYMENTS,
    STOCK,
    SHIPMENTS,
    REFUNDS;

    String path() {
        return "shop/" + name().toLowerCase(Locale.ROOT);
    }

    /** Tells whether the stream has the records of these orders once, and no others. */
    boolean isRight(List<TicketOrder> orders, List<String> values) {
        List<String> expected =
                orders.stream().flatMap(order -> expected(order).stream()).sorted().toList();
        return values.stream().sorted().toList().equals(expected);
    }

    /** Counts the orders that have a record among the values. */
    long ordersIn(List<TicketOrder> orders, List<String> values) {
        Set<String> found = new HashSet<>(values);
        return orders.stream()
                .filter(order -> expected(order).stream().anyMatch(found::contains))
                .count();
    }

    private List<String> expected(TicketOrder order) {
        return switch (this) {
            case PAYMENTS -> List.of(order.receipt());
            case STOCK -> order.seats();
            case SHIPMENTS ->
                    order.isUndeliverable() ? List.of() : List.of(String.join(", ", order.seats()));
            case REFUNDS -> order.isUndeliverable() ? List.of(order.receipt()) : List.of();
        };
    }
}
