package io.hadron.kafka.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("campaign")
class LargeShareGroupTest {
    @Test
    void deletingThousandsOfPartitionsLeavesTheControllerFree() throws Exception {
        try (TestCluster node = TestCluster.start(1)) {
            SharedQueue queue = SharedQueue.on(node, 5_000);
            RawMember.joined(queue).close();
            Admin admin = node.admin();
            admin.describeShareGroups(List.of(queue.group())).all().get();
            long before = node.hadron().admin().status().metadataVersion();

            admin.deleteShareGroups(List.of(queue.group())).all().get();
            admin.deleteTopics(List.of(queue.topic())).all().get();
            admin.createTopics(List.of(new NewTopic("next", 1, (short) 1))).all().get();

            assertThat(admin.listTopics().names().get()).containsExactly("next");
            assertThat(node.hadron().admin().status().metadataVersion() - before)
                    .as("commands")
                    .isLessThan(2_500);
        }
    }
}
