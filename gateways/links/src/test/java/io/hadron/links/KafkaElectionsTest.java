package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.kafka.RealKafka;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("campaign")
class KafkaElectionsTest {
    @Test
    void aCleanElectionKeepsTheCopyAndAnUncleanOneStopsIt(@TempDir Path folder) throws Exception {
        List<String> topics = List.of("shorter", "longer", "whole");
        try (RealKafka brokers =
                        RealKafka.start(
                                folder,
                                2,
                                "unclean.leader.election.enable=true",
                                "auto.leader.rebalance.enable=false");
                KafkaSide kafka = new KafkaSide(brokers.brokers());
                Site site = new Site(1)) {
            site.link("old", "kafka://" + kafka.brokers);
            for (String topic : topics) {
                kafka.create(new NewTopic(topic, Map.of(0, List.of(1, 2))));
                kafka.send(topic, 0, "none", "shared");
                site.apply("Stream", topic, "mirror: {link: old, recordsOnly: true}");
            }
            site.awaitLink("old");

            brokers.kill(1);
            kafka.send("shorter", 0, "none", "lost");
            kafka.send("longer", 0, "none", "lost");
            site.awaitLink("old");

            // The node returns when other records have taken the lost offsets.
            site.stop(1);
            brokers.kill(2);
            brokers.restart(1);
            kafka.send("longer", 0, "none", "other", "more");
            kafka.send("whole", 0, "none", "next");
            site.restart(1);

            for (String topic : List.of("shorter", "longer")) {
                assertThat(site.awaitState(topic, "diverged", "from offset 1 on").end())
                        .isEqualTo(2);
                assertThat(site.read(topic, 2)).containsExactly("0@0=shared", "0@1=lost");
            }
            assertThat(site.read("whole", 2)).containsExactly("0@0=shared", "0@1=next");
        }
    }
}
