package io.hadron.harness.money;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Receipt;
import io.hadron.harness.money.Purchase.Fate;
import io.hadron.history.ledger.Ledger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Places, repeats, approves and cancels orders, and tells the ledger. One thread calls it. */
public final class Customers implements AutoCloseable {
    private static final int LATEST_CANCEL_MS = 1_500;
    private static final int REPEAT_EVERY = 7;

    /** Each fate comes once in this many orders, and the other orders are plain. */
    private static final int CYCLE = 25;

    private static final List<Fate> FATES = List.of(Fate.values());

    private final HadronClient client;
    private final Ledger ledger;
    private final Random random;
    private final Publisher publisher;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> errands = new ArrayList<>();
    private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger cancels = new AtomicInteger();
    private final Set<Integer> partitions = ConcurrentHashMap.newKeySet();
    private int orders;

    public Customers(HadronClient client, Ledger ledger, long seed) {
        this(client, ledger, seed, 0);
    }

    /** Numbers the orders from {@code firstOrder}, for a shop that has had customers before. */
    public Customers(HadronClient client, Ledger ledger, long seed, int firstOrder) {
        orders = firstOrder;
        this.client = client;
        this.ledger = ledger;
        random = new Random(seed);
        publisher =
                client.publisher(
                        Shop.INPUT,
                        PublisherOptions.defaults().withDeliveryTimeout(Duration.ofMinutes(10)));
    }

    /** Spreads new orders and the postponed events over a time, without waiting for them. */
    public void begin(int count, Duration time) {
        for (int due = postponed.size(); due > 0; due--) {
            after(random.nextLong(time.toMillis()), Executors.callable(postponed.remove()));
        }
        for (int i = 0; i < count; i++) {
            int turn = orders % CYCLE;
            var order = new Purchase(orders++, turn < FATES.size() ? FATES.get(turn) : Fate.PLAIN);
            after(time.toMillis() * i / count, () -> shop(order));
        }
    }

    private void after(long delayMs, Callable<?> errand) {
        errands.add(
                threads.submit(() -> {
                    Thread.sleep(delayMs);
                    return errand.call();
                }));
    }

    /** Waits for all that has begun. Throws if a publish has failed. */
    public void await() throws InterruptedException, ExecutionException {
        for (Future<?> errand : errands) {
            errand.get();
        }
        errands.clear();
    }

    private Receipt shop(Purchase order) throws InterruptedException {
        Receipt receipt = place(order);
        if (order.number() % REPEAT_EVERY == 0) {
            // A trigger is only known in its own partition.
            Runnable repeat =
                    () -> publisher.publish(order.created().partition(receipt.partition()));
            repeat.run();
            postponed.add(repeat);
        }
        switch (order.fate()) {
            case APPROVED -> {
                approveTwice(order, "sales");
                approveTwice(order, "finance");
            }
            case APPROVED_LATE -> {
                approveTwice(order, "sales");
                postponed.add(() -> {
                    approveTwice(order, "sales");
                    approve(order, "finance", anyPartition());
                });
            }
            case CANCELLED -> {
                Thread.sleep(random.nextInt(LATEST_CANCEL_MS));
                cancel(order, receipt);
            }
            case WITHDRAWN -> {
                Thread.sleep(random.nextInt(LATEST_CANCEL_MS));
                withdraw(order);
                withdraw(order);
            }
            case ABANDONED -> postponed.add(() -> withdraw(order));
            case PLAIN,
                    CARD_DECLINED,
                    UNDELIVERABLE,
                    FLAKY,
                    LAST_CHANCE,
                    CHARGE_UNKNOWN,
                    SHIPMENT_UNKNOWN -> {}
        }
        return receipt;
    }

    public Receipt place(Purchase order) {
        Receipt receipt = publisher.publish(order.created());
        ledger.placed(order.key());
        partitions.add(receipt.partition());
        return receipt;
    }

    private void approveTwice(Purchase order, String approver) {
        approve(order, approver, anyPartition());
        approve(order, approver, anyPartition());
    }

    public void approve(Purchase order, String approver, int partition) {
        publisher.publish(order.approvedBy(approver).partition(partition));
        ledger.acknowledged(order.key(), Purchase.APPROVAL, order.eventId(approver));
    }

    private void withdraw(Purchase order) {
        ledger.excuse(order.key(), "withdrawn");
        publisher.publish(order.withdrawn().partition(anyPartition()));
    }

    /** Chooses as a producer with another partitioner does. */
    private int anyPartition() {
        return random.nextInt(publisher.partitions());
    }

    /** Tries once to cancel an order. */
    public void cancel(Purchase order, Receipt receipt) {
        ledger.excuse(order.key(), "cancelled");
        try {
            client.admin()
                    .pipelines()
                    .cancel(Shop.PIPELINE, receipt.partition() + "/" + receipt.offset());
            cancels.incrementAndGet();
        } catch (HadronException e) {
            // The instance is not open, or its leader has died. The books must balance either way.
        }
    }

    /** Counts the cancels that the broker has confirmed. */
    public int cancels() {
        return cancels.get();
    }

    /** Counts the partitions that have got orders. */
    public int partitions() {
        return partitions.size();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        publisher.close();
    }
}
