package io.hadron.harness.orders;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Receipt;
import io.hadron.harness.orders.Order.Fate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Publishes orders of all fates, approves them, and cancels some. */
public final class OrderLoad implements AutoCloseable {
    private static final List<Fate> FATES = List.of(Fate.values());
    private static final int PACE_MS = 20;
    private static final int LATEST_CANCEL_MS = 600;

    private final HadronClient client;
    private final Publisher publisher;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** The instances of the orders that wait for {@link #release}. */
    private final Map<Order, String> held = new ConcurrentHashMap<>();

    private final Future<List<Order>> published;
    private volatile boolean stopped;

    public OrderLoad(HadronClient client, long seed) {
        this.client = client;
        publisher =
                client.publisher(
                        Order.INPUT,
                        PublisherOptions.defaults().withDeliveryTimeout(Duration.ofMinutes(10)));
        published = threads.submit(() -> publishSteadily(new Random(seed)));
    }

    private List<Order> publishSteadily(Random random) throws InterruptedException {
        List<Order> orders = new ArrayList<>();
        while (!stopped) {
            var order = new Order(orders.size(), FATES.get(random.nextInt(FATES.size())));
            orders.add(order);
            Receipt receipt = publisher.publish(order.created());
            String instance = receipt.partition() + "/" + receipt.offset();
            switch (order.fate()) {
                case APPROVED_EARLY -> publisher.publish(order.approved());
                case APPROVED_LATE -> {
                    publisher.publish(order.created()); // a duplicate, which must start nothing
                    held.put(order, instance);
                }
                case STUCK -> held.put(order, instance);
                case WITHDRAWN -> cancelAfter(random.nextInt(LATEST_CANCEL_MS), instance);
                case PLAIN, OUT_OF_STOCK, UNDELIVERABLE -> {}
            }
            Thread.sleep(PACE_MS);
        }
        return orders;
    }

    private void cancelAfter(int delayMs, String instance) {
        var _ =
                threads.submit(() -> {
                    Thread.sleep(delayMs);
                    return cancel(instance);
                });
    }

    private boolean cancel(String instance) {
        try {
            client.admin().pipelines().cancel(Order.PIPELINE, instance);
            return true;
        } catch (HadronException e) {
            return false; // the instance is not open, or its leader has died
        }
    }

    /** Approves the waiting orders, and cancels the stuck ones that have paid. */
    public void release() {
        if (held.isEmpty()) {
            return;
        }
        Map<Order, String> due = Map.copyOf(held);
        Set<String> paid = OrderChecker.values(client, "payments").keySet();
        due.forEach((order, instance) -> {
            if (order.fate() == Fate.APPROVED_LATE) {
                if (paid.contains(order.key())) {
                    throw new IllegalStateException("W2: charged before its approval: " + order);
                }
                publisher.publish(order.approved());
                held.remove(order);
            } else if (paid.contains(order.key()) && cancel(instance)) {
                held.remove(order);
            }
        });
    }

    /** Publishes no further order, and returns all orders. Throws if a publish has failed. */
    public List<Order> stop() throws InterruptedException, ExecutionException {
        stopped = true;
        return published.get();
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdownNow();
        publisher.close();
    }
}
