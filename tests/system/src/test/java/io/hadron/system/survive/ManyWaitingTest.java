package io.hadron.system.survive;

import static io.hadron.system.survive.WaitingOrders.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.fixtures.node.RealNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes instances that rest on disk through the other features. The campaign has more of them than
 * the heap could hold. {@code -Dhadron.waiting.instances} sets their number.
 */
@Tag("slow")
@Timeout(3_600)
class ManyWaitingTest {
    private static final int FEW = Integer.getInteger("hadron.waiting.instances", 5_000);
    private static final int MANY = Integer.getInteger("hadron.waiting.instances", 400_000);
    private static final int SAMPLE = 100;
    private static final String IDLE =
            """
            {kind: Stream, metadata: {name: idle}, spec: {partitions: 15, replicas: 1}}
            ---
            {kind: Pipeline, metadata: {name: idle}, spec: {input: idle, triggers: [x], stages: [{name: a}]}}
            """;

    @TempDir Path folder;
    private RealCluster home;
    private RealCluster other;

    @BeforeEach
    void begin() {
        home = new RealCluster(folder.resolve("home"));
        other = new RealCluster(folder.resolve("other"));
    }

    @AfterEach
    void end() {
        home.close();
        other.close();
        assertThat(home.logs() + other.logs())
                .doesNotContain("OutOfMemoryError", "InvariantViolation", "has stopped");
    }

    private static RealNode add(RealCluster cluster) {
        return add(cluster, "-Xmx128m");
    }

    /** Without the launcher's limit, the JVM has less direct memory than the node counts on. */
    private static RealNode add(RealCluster cluster, String heap) {
        return cluster.add().jvm(heap).jvm("-XX:MaxDirectMemorySize=704m");
    }

    /** Waits until a new node has got the state, and is a full member of all its groups. */
    private static void awaitCopies(RealNode node) {
        await().atMost(PATIENCE)
                .until(() ->
                        groups(node, "learner") == 0
                                && groups(node, "follower") + groups(node, "leader") >= 2
                                && node.metric("hadron_replication_under_replicated") == 0);
    }

    private static double groups(RealNode node, String role) throws IOException {
        return node.metric("hadron_replication_groups{role=\"" + role + "\"}");
    }

    /** Returns orders from the oldest to the newest. Different rounds have different ones. */
    private static IntStream sample(int count, int round) {
        return IntStream.range(0, SAMPLE).map(i -> i * (count / SAMPLE) + round);
    }

    @Test
    void theySurviveAKillAPromotionAndARestore() throws Exception {
        // With small snapshots, these few go through many checkpoints.
        String often = "-Dhadron.dev.snapshot-bytes=" + (256 << 10);
        killPromoteAndRestore(FEW, add(home).jvm(often).start(), add(other).jvm(often).start());
    }

    @Test
    @Tag("campaign")
    void moreThanFitTheHeapSurviveThemToo() throws Exception {
        killPromoteAndRestore(MANY, add(home).start(), add(other).start());
    }

    private void killPromoteAndRestore(int count, RealNode node, RealNode mirror) throws Exception {
        Path backup = folder.resolve("backup");
        try (WaitingOrders shop = new WaitingOrders(home, "shop");
                WaitingOrders copy = new WaitingOrders(other, "shop")) {
            shop.define("7d");
            shop.create(0, count);
            node.kill();
            node.start();
            shop.approve(sample(count, 0));
            assertThat(shop.say("backup run " + backup).json().path("instances").asInt())
                    .isEqualTo(count - SAMPLE);

            copy.apply("{kind: Link, metadata: {name: home}, spec: {url: '" + node.url() + "'}}");
            copy.say("link mirror home shop/* --pipelines");
            copy.until(now -> now.open() > 0);
            mirror.kill();
            shop.approve(sample(count, 1));
            mirror.start();
            copy.until(now -> now.open() == count - 2 * SAMPLE);
            copy.say("wait Link/home --for caught-up --timeout 10m");
            node.kill();
            copy.say("link promote home --accept-loss --yes");
            copy.say("pipeline resume shop/fulfil");
            goOn(copy, count, 2);

            copy.say("delete Pipeline/shop/fulfil Stream/shop/orders --allow-data-loss");
            copy.say("backup restore " + backup + " --stream shop/orders");
            copy.say("pipeline resume shop/fulfil");
            goOn(copy, count, 1);
        }
    }

    /** The orders of earlier rounds are done. All others wait, and are found by their keys. */
    private static void goOn(WaitingOrders shop, int count, int round) {
        long duplicates = shop.figures().duplicates();
        shop.publish("created", sample(count, round));
        shop.until(now -> now.duplicates() == duplicates + SAMPLE);
        assertThat(
                        shop.say("pipeline find order-" + round + " -n shop")
                                .json()
                                .findValuesAsText("state"))
                .contains("WAITING");
        shop.approve(sample(count, round));
        assertThat(shop.figures().waiting()).isEqualTo(count - (round + 1L) * SAMPLE);
    }

    @Test
    @Tag("campaign")
    void aNewNodeGetsThemAndTakesOver() throws Exception {
        RealNode first = add(home).start();
        try (WaitingOrders shop = new WaitingOrders(home, "shop")) {
            shop.define("7d");

            shop.create(0, MANY);
            RealNode second = add(home).start();
            RealNode third = add(home).start();
            home.awaitVoters(3);
            shop.apply(
                    "{kind: Stream, metadata: {namespace: shop, name: orders}, spec: {partitions: 1, replicas: 3}}");
            shop.approve(sample(MANY, 0));
            await().atMost(PATIENCE)
                    .until(() ->
                            (second.log() + third.log()).contains("was copied from another node"));
            third.kill();
            third.start();
            awaitCopies(second);
            awaitCopies(third);
            shop.say("wait cluster --for whole --timeout 10m");
        }
        first.kill();
        try (WaitingOrders shop = new WaitingOrders(home, "shop")) {
            goOn(shop, MANY, 1);
            RealNode fourth = add(home).start();
            shop.say("node remove 1 --yes");
            awaitCopies(fourth);
            shop.say("wait cluster --for whole --timeout 10m");
            shop.say("node cordon 3");
            shop.say("node drain 2");
            shop.say("node drain 3");
            goOn(shop, MANY, 2);
        }
    }

    /** Beside an idle pipeline, the heap has room for 58,000 ids. */
    @Test
    @Tag("campaign")
    void endedOrdersStayKnownBehindMoreIdsThanTheHeapHolds() throws Exception {
        int ids = Integer.getInteger("hadron.waiting.ids", 200_000);
        RealNode first = add(home).start();
        add(other).start();
        Path backup = folder.resolve("backup");
        try (WaitingOrders shop = new WaitingOrders(home, "shop");
                WaitingOrders copy = new WaitingOrders(other, "shop")) {
            shop.apply(IDLE);
            copy.apply(IDLE);
            shop.define("7d");
            assertThat(startFirstOrders(shop)).isEqualTo(SAMPLE);
            shop.approve(IntStream.range(0, SAMPLE));
            shop.publish(
                    IntStream.range(0, ids)
                            .mapToObj(id -> WaitingOrders.event("created", SAMPLE).id("e" + id)));
            shop.until(now -> now.duplicates() == ids - 1);
            first.kill();
            first.start();
            assertThat(startFirstOrders(shop)).as("after a kill").isZero();

            shop.say("backup run " + backup);
            copy.apply("{kind: Link, metadata: {name: home}, spec: {url: '" + first.url() + "'}}");
            copy.say("link mirror home shop/* --pipelines");
            copy.until(now -> now.open() == 1);
            copy.say("link promote home --accept-loss --yes");
            copy.say("pipeline resume shop/fulfil");
            assertThat(startFirstOrders(copy)).as("after a promotion").isZero();
            copy.say("delete Pipeline/shop/fulfil Stream/shop/orders --allow-data-loss");
            copy.say("backup restore " + backup + " --stream shop/orders");
            copy.say("pipeline resume shop/fulfil");
            assertThat(startFirstOrders(copy)).as("after a restore").isZero();

            RealNode second = add(home).start();
            RealNode third = add(home, "-Xmx256m").start();
            home.awaitVoters(3);
            shop.apply(
                    "{kind: Stream, metadata: {namespace: shop, name: orders}, spec: {partitions: 1, replicas: 3}}");
            awaitCopies(second);
            awaitCopies(third);
            shop.say("wait cluster --for whole --timeout 10m");
            assertThat(second.log()).contains("was copied from another node");
        }
        first.kill();
        try (WaitingOrders shop = new WaitingOrders(home, "shop")) {
            assertThat(startFirstOrders(shop)).as("on a new node").isZero();
        }
    }

    /** Publishes the same triggers each time, and returns how many instances they start. */
    private static long startFirstOrders(WaitingOrders shop) {
        var before = shop.figures();
        long read = before.started() + before.duplicates() + SAMPLE;
        shop.publish(
                IntStream.range(0, SAMPLE)
                        .mapToObj(order ->
                                WaitingOrders.event("created", order)
                                        .source("till")
                                        .id("o" + order)));
        return shop.until(now -> now.started() + now.duplicates() == read).started()
                - before.started();
    }

    @Test
    @Tag("campaign")
    void allTimeLimitsEndTogetherBesideAnotherTeam() throws Exception {
        add(home).start();
        try (WaitingOrders shop = new WaitingOrders(home, "shop");
                WaitingOrders bank = new WaitingOrders(home, "bank")) {
            bank.define("7d");
            shop.define("10s");
            shop.create(0, MANY);
            bank.create(0, SAMPLE);
            bank.approve(IntStream.range(0, SAMPLE));
            shop.until(now -> now.parked() == MANY);
            assertThat(shop.client.admin().pipelines().cancelParked("shop/fulfil", ""))
                    .isEqualTo(MANY);
            assertThat(shop.figures().open()).isZero();
        }
    }
}
