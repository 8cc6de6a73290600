package io.hadron.links;

import static io.hadron.links.ProgressSteps.promote;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.proto.batch.RedriveAddress;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A record that was redriven in the source, in a mirror with another name. */
class MirroredRedriveTest {
    private final Site east = Site.east();
    private final Site west = Site.west();

    private String firstOf(String group) {
        west.apply("Group", group, "stream: redriven-copy, start: first");
        try (Consumer consumer = west.client().subscription("redriven-copy").group(group).open()) {
            return Objects.requireNonNull(consumer.poll(west.timeout())).valueText();
        }
    }

    @Test
    void itReachesOnlyItsGroupAfterAPromotion() {
        east.apply("Stream", "redriven", "partitions: 1");
        String address =
                RedriveAddress.of(
                        "default/redriven", "Group/its-group", null, UTF_8.encode("again"));
        try (Publisher publisher = east.client().publisher("redriven")) {
            publisher.publish(Event.record(null, "again").header(RedriveAddress.HEADER, address));
        }
        east.publish("redriven", "next");
        west.link("redriven", east.url());
        west.apply("Stream", "redriven-copy", "mirror: {link: redriven, stream: default/redriven}");
        west.awaitCaughtUp("redriven-copy");
        promote(west, "redriven");

        assertThat(firstOf("its-group")).isEqualTo("again");
        assertThat(firstOf("other-group")).isEqualTo("next");
    }
}
