package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.StartAt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DormantSourceTest {
    @Test
    void aLinkCopiesRecordsAndProgressThatARestartHasLeftWithoutALeader() {
        try (Site source = new Site(1, "cluster.dormantAfter=1s");
                Site target = new Site(1, "cluster.dormantAfter=1s")) {
            source.apply("Stream", "asleep", "partitions: 2");
            source.apply("Group", "asleep", "stream: asleep");
            source.publish("asleep", "a", "b", "c");
            source.admin().seek("asleep", StartAt.latest());
            source.publish("asleep", "d");
            source.awaitDormant("asleep");
            source.restart(1);

            target.mirror(source, "asleep");
            target.awaitCaughtUp("asleep");
            target.apply("Group", "asleep", "stream: asleep, mirror: true");
            target.awaitCaughtUp("asleep");
            ProgressSteps.promote(target, "asleep");

            assertThat(target.read("asleep", 4)).isEqualTo(source.read("asleep", 4));
            Site.until(() -> target.admin().group("asleep").lag() == 1);
        }
    }
}
