package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links of dense streams. No document of a mirror names the kind of offsets. */
class DenseLinkTest {
    private final Site east = Site.east();
    private final Site west = Site.west();

    private static String firstId(Site site, String stream) {
        try (Reader reader = site.client().reader(stream).from(StartAt.first()).open()) {
            return Objects.requireNonNull(reader.poll(site.timeout())).recordId();
        }
    }

    @Test
    void aMirrorSurvivesATrimOfItsSourceAndIsPromotedWithoutAGap() {
        east.apply("Stream", "dense", "offsets: dense");
        east.publish("dense", "a", "b", "c");
        east.admin().trim("dense", 0, 1);
        west.mirror(east, "dense");
        Site.until(() -> west.admin().offsets("dense", StartAt.first()).getFirst().lowMark() == 1);
        assertThat(firstId(west, "dense")).isEqualTo(firstId(east, "dense"));
        west.awaitCaughtUp("dense");

        east.admin().trim("dense", 0, 3);
        east.publish("dense", "d");
        west.awaitCaughtUp("dense");
        ClientTools.of(west.admin())
                .promotions()
                .promote(List.of(west.admin().get("Stream", "default", "dense").getFirst().id()));
        west.publish("dense", "e");

        assertThat(west.read("dense", 4)).containsExactly("0@1=b", "0@2=c", "0@3=d", "0@4=e");
    }

    @Test
    @Tag("slow")
    void anEmptyStreamIsNoProblemAlongAChainThatWasBuiltFromItsEnd() {
        west.mirror(east, "blank");
        east.link("blank-back", west.url());
        east.apply("Stream", "blank-back", "mirror: {link: blank-back, stream: blank}");
        east.awaitState("blank-back", "copying", "has copied nothing");

        east.apply("Stream", "blank", "offsets: dense");

        east.awaitRows(
                "blank-back", row -> row.state().equals("copying") && row.problem().isEmpty());
        east.publish("blank", "a");
        assertThat(east.read("blank-back", 1)).containsExactly("0@0=a");
    }

    @Test
    @Tag("slow")
    void aSourceFromAColdBackupHasDiverged() throws IOException {
        try (Site source = new Site(1)) {
            source.apply("Stream", "cold-dense", "offsets: dense");
            source.publish("cold-dense", "a");
            source.stop(1);
            Path backup = LinkFaultsTest.coldBackup(source, 1);
            source.restart(1);
            source.publish("cold-dense", "b");
            west.mirror(source, "cold-dense");
            west.awaitCaughtUp("cold-dense");

            west.stop(1);
            try {
                source.restart(1, "node.data=" + backup);
                source.publish("cold-dense", "b", "c");
            } finally {
                west.restart(1);
            }

            assertThat(west.awaitState("cold-dense", "diverged", "differs").end()).isEqualTo(2);
        }
    }
}
