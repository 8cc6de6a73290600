package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.StageOutcome;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pipeline without any option remembers more ids than its heap could hold. {@code
 * -Dhadron.trigger.ids} sets their number.
 */
@Tag("slow")
@Tag("campaign")
@Timeout(7_200)
class ManyTriggersTest {
    private static final int IDS = Integer.getInteger("hadron.trigger.ids", 10_000_000);
    private static final int STEPS = 50;
    private static final int SAMPLE = 1_000;
    private static final String DOCUMENTS =
            """
            {kind: Namespace, metadata: {name: shop}}
            ---
            {kind: Stream, metadata: {namespace: shop, name: orders}, spec: {partitions: 1}}
            ---
            {kind: Pipeline, metadata: {namespace: shop, name: fulfil}, spec: {input: orders, stages: [{name: ship}]}}
            """;

    @TempDir Path folder;

    @Test
    void tenMillionIdsFitAHeapOf256MibAndOutlastAKill() throws Exception {
        RealCluster cluster = new RealCluster(folder);
        try {
            RealNode node = cluster.add().jvm("-Xmx256m").jvm("-XX:MaxDirectMemorySize=704m");
            node.start();
            try (WaitingOrders shop = new WaitingOrders(cluster, "shop")) {
                shop.apply(DOCUMENTS);
                ship(shop);
                node.kill();
                node.start();

                create(shop, IntStream.range(0, SAMPLE).map(i -> i * (IDS / SAMPLE)));
                var end = shop.until(now -> now.started() + now.duplicates() == IDS + SAMPLE);
                assertThat(end.started()).isEqualTo(IDS);
            }
        } finally {
            cluster.close();
        }
        assertThat(cluster.logs())
                .doesNotContain("OutOfMemoryError", "InvariantViolation", "has stopped");
    }

    private static void ship(WaitingOrders shop) {
        try (var _ =
                shop.client
                        .stage("shop/fulfil", "ship")
                        .maxInFlight(1_000)
                        .handle(_ -> StageOutcome.done())) {
            for (int step = 0; step < STEPS; step++) {
                int end = (int) ((step + 1L) * IDS / STEPS);
                create(shop, IntStream.range((int) ((long) step * IDS / STEPS), end));
                assertThat(shop.until(now -> now.done() + now.duplicates() == end).duplicates())
                        .isZero();
            }
        }
    }

    private static void create(WaitingOrders shop, IntStream orders) {
        shop.publish(orders.mapToObj(order -> WaitingOrders.event("created", order).id(order)));
    }
}
