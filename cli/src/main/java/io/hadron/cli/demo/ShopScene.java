package io.hadron.cli.demo;

import io.hadron.cli.demo.ShopServices.Mishap;
import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * A shop to look at: the workflow {@code fulfil} with parked orders, and groups, of which {@code
 * invoicing} has dead letters. Retention and a short history bound its data. One thread.
 */
public final class ShopScene implements AutoCloseable {
    /** The key of an order that is parked at the stage {@code charge}. */
    public static final String PARKED_ORDER = "order-1042";

    public static final int PARKED = 4;
    public static final int DEAD_LETTERS = 6;

    private static final int FIRST_ORDER = 1_021;
    private static final int FIRST_ORDERS = 30;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int ORDERS_BETWEEN_MISHAPS = 500;
    private static final int ORDERS_UNTIL_APPROVAL = 20;

    /** These orders reach the time limit of their approval, and are refunded. */
    private static final int UNAPPROVED_ONE_IN = 4;

    private static final Map<Integer, Mishap> FIRST_MISHAPS =
            Map.of(
                    1_023,
                    Mishap.ADDRESS,
                    1_026,
                    Mishap.CARD,
                    1_028,
                    Mishap.TAX,
                    1_031,
                    Mishap.ADDRESS,
                    1_033,
                    Mishap.STOCK,
                    1_036,
                    Mishap.LEDGER,
                    1_039,
                    Mishap.TAX,
                    1_042,
                    Mishap.CARD,
                    1_045,
                    Mishap.ADDRESS,
                    1_047,
                    Mishap.CARD);

    private final HadronClient client;
    private final String namespace;
    private final ShopServices services;
    private final Publisher orders;
    private long next = FIRST_ORDER;

    private ShopScene(HadronClient client, String namespace) throws IOException {
        this.client = client;
        this.namespace = namespace;
        this.services = new ShopServices(client, namespace);
        var _ = client.admin().apply(ChangeSet.of("shop.yaml", documents(namespace)));
        this.orders = client.publisher(namespace + "/orders");
    }

    /**
     * Builds the shop in a new namespace. Returns when the first orders are done or parked, and the
     * dead letters exist.
     */
    public static ShopScene start(ClientBuilder node, String namespace)
            throws IOException, InterruptedException {
        HadronClient client = node.name("shop").eventLoops(1).onNotice(_ -> {}).connect();
        try {
            ShopScene scene = new ShopScene(client, namespace);
            scene.open();
            return scene;
        } catch (IOException | InterruptedException | RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static String documents(String namespace) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ShopScene.class.getResourceAsStream("shop.yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace(": shop", ": " + namespace);
        }
    }

    private void open() throws InterruptedException {
        FIRST_MISHAPS.forEach((order, mishap) -> services.plan(key(order), mishap));
        for (int i = 0; i < FIRST_ORDERS; i++) {
            order();
        }
        // The approvals come before the waits begin, so that none expires on a slow machine.
        LongStream.range(FIRST_ORDER, next).forEach(this::approve);
        services.start();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!isSet()) {
            if (System.nanoTime() - deadline > 0) {
                throw OperationFailure.failed(
                        "the first orders of the shop do not finish", "hadron doctor");
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    private boolean isSet() {
        PipelineInfo.Instances now = instances();
        String letters = letters();
        return now.parked() == PARKED
                && now.done() == FIRST_ORDERS - PARKED
                && !letters.isEmpty()
                && client.admin().offsets(letters, StartAt.first()).getFirst().records()
                        == DEAD_LETTERS;
    }

    /**
     * Returns the name of the stream with the dead letters, and of the group that remembers their
     * redrives. It is empty before the first letter.
     */
    private String letters() {
        String own = client.admin().group(namespace + "/invoicing").deadLetter();
        return own.isEmpty() ? "" : namespace + "/" + own;
    }

    /**
     * Publishes the next order after a pause. A loop of calls makes about three orders a second, in
     * slow waves.
     */
    public void step() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(Math.round(330 + 130 * Math.sin(next / 60.0)));
        order();
        long earlier = next - ORDERS_UNTIL_APPROVAL;
        if (earlier >= FIRST_ORDER + FIRST_ORDERS && earlier % UNAPPROVED_ONE_IN != 0) {
            approve(earlier);
        }
        if (next % ORDERS_BETWEEN_MISHAPS == 0) {
            planMishaps();
        }
    }

    /** Replaces the troubles that a visitor has mended, and never adds more. */
    private void planMishaps() {
        services.forgetPlans();
        if (instances().parked() < PARKED) {
            services.plan(key(next), Mishap.CARD);
        }
        String letters = letters();
        if (!letters.isEmpty() && client.admin().group(letters).lag() < DEAD_LETTERS) {
            services.plan(key(next + 1), Mishap.TAX);
        }
    }

    private void order() {
        var _ = orders.publish(ShopOrder.of(key(next++)).created());
    }

    private void approve(long number) {
        ShopOrder order = ShopOrder.of(key(number));
        if (order.isLarge()) {
            var _ = orders.publish(order.approved());
        }
    }

    private PipelineInfo.Instances instances() {
        return client.admin().pipelines().describe(namespace + "/fulfil").instances();
    }

    private static String key(long order) {
        return "order-" + order;
    }

    @Override
    public void close() {
        client.close();
    }
}
