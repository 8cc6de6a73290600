package io.hadron.harness.orders;

import io.hadron.client.Event;
import io.hadron.client.StageTask;
import io.hadron.harness.cluster.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;

/** An order, and the way that its handlers choose for it. */
public record Order(int number, Fate fate) {
    public static final String PIPELINE = "shop/fulfil";
    public static final String INPUT = "shop/orders";

    public enum Fate {
        PLAIN,
        APPROVED_EARLY,
        APPROVED_LATE,
        /** The first item is given up. */
        OUT_OF_STOCK,
        UNDELIVERABLE,
        /** The shipment is put off until the order is cancelled. */
        STUCK,
        /** A cancellation meets the order at a random step. */
        WITHDRAWN
    }

    /** Returns the documents of the example, with this many partitions of the input. */
    public static String documents(int partitions) throws IOException {
        return Files.readString(ReleasedBuild.project().resolve("examples/orders/fulfil.yaml"))
                .replaceFirst("partitions: \\d+", "partitions: " + partitions);
    }

    static Order of(StageTask task) {
        return new Order(
                Integer.parseInt(String.valueOf(task.root().id())),
                Fate.valueOf(String.valueOf(task.root().valueText())));
    }

    String key() {
        return "order-" + number;
    }

    public Event created() {
        return Event.ofType("order.created", fate.name()).key(key()).source("/shop").id(number);
    }

    public Event approved() {
        return Event.ofType("order.approved", "{}").key(key());
    }

    /** Returns up to four items in their alphabetical order. Some orders have none. */
    List<String> items() {
        int count = Math.max(number % 5, fate == Fate.OUT_OF_STOCK ? 1 : 0);
        return IntStream.range(0, count).mapToObj(index -> "item-" + index).toList();
    }
}
