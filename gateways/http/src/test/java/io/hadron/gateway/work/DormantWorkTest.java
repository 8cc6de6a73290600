package io.hadron.gateway.work;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.gateway.TestNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DormantWorkTest {
    @Test
    void requestsDeadLettersAndOutputsWakePartitionsAfterARestart() {
        try (TestNode node = new TestNode("cluster.dormantAfter=1s")) {
            Shop read = Shop.on(node, "partitions: 3", "");
            Shop rejected = Shop.on(node, "", "deadLetter: out");
            Shop staged = Shop.on(node, "", "").withStage("1h");
            read.publishToEach(3);
            rejected.publish("unwanted");
            for (Shop shop : List.of(read, rejected, staged)) {
                node.awaitDormant(shop.name("orders"), shop.name("out"));
            }
            node.restart();

            // On a busy machine, a page may run out of time after its first record.
            for (int partition = 0; partition < 3; partition++) {
                assertThat(node.http().get(records(read) + "?partition=" + partition).ok())
                        .hasSize(1);
            }

            assertThat(rejected.settle(rejected.one(rejected.group()), "'reject':'no'"))
                    .isEqualTo("OK");
            awaitWake(rejected);
            assertThat(rejected.firstOutput().valueText()).isEqualTo("unwanted");

            node.http().post(records(staged), "order").ok();
            assertThat(
                            staged.settle(
                                    staged.one(staged.stage()),
                                    "'outputs':{'paid':{'value':'yes'}}"))
                    .isEqualTo("OK");
            awaitWake(staged);
            assertThat(staged.firstOutput().valueText()).isEqualTo("yes");
        }
    }

    /** Waits for a second term of the target. A read would begin that term itself. */
    private static void awaitWake(Shop shop) {
        List<String> target = List.of(shop.name("out"));
        until(() -> shop.admin().metadata(target).getFirst().partitions().getFirst().term() > 1);
    }

    private static String records(Shop shop) {
        return "/streams/" + shop.name("orders") + "/records";
    }
}
