package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.tier.PackName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TierCleanupTest {
    @AutoClose private static final TieredCluster CLUSTER = new TieredCluster(1);

    private static PackedStream packed(String name) {
        return new PackedStream(CLUSTER, name).tiered().publish().moved();
    }

    @Test
    void aClonesPackStopsDeletionsAndTheNextLeaderResumesThem() throws Exception {
        PackedStream stream = packed("cloned");
        List<Path> expired = stream.packs();
        Path any = expired.getFirst();
        Path orphan = Files.copy(any, any.resolveSibling(new PackName(1, 1, 7).toString()));
        Path foreign = Files.copy(any, any.resolveSibling(new PackName(9_999, 1, 7).toString()));
        stream.publish().moved().trimBefore(1);
        stream.awaitProblem(foreign.getFileName().toString());
        assertThat(stream.status().trouble()).containsIgnoringCase("conflict");
        assertThat(stream.packs()).containsAll(expired).contains(orphan);

        assertThatThrownBy(() -> CLUSTER.restart(1, "tier.url="))
                .hasStackTraceContaining("has no tier.url, but Stream/default/");
        Files.delete(foreign);
        CLUSTER.restart(1, "tier.url=" + CLUSTER.directory);
        patiently()
                .untilAsserted(() ->
                        assertThat(stream.packs())
                                .doesNotContainAnyElementsOf(expired)
                                .doesNotContain(orphan));
        stream.expectFrom(1);
    }

    @Test
    void deletedPacksLeaveAfterTheirTimeAndNoSooner() {
        try (var patient = new TieredCluster(1, "tier.deleteAfter=3s")) {
            PackedStream stream = new PackedStream(patient, "waiting").tiered().publish().moved();
            List<Path> deleted = stream.packs();
            stream.publish().moved();
            long trimNanos = System.nanoTime();
            stream.trimBefore(1);
            until(() -> deleted.stream().noneMatch(Files::exists));
            assertThat(Duration.ofNanos(System.nanoTime() - trimNanos))
                    .isGreaterThan(Duration.ofSeconds(2));
            stream.expectFrom(1);

            long deleteNanos = System.nanoTime();
            stream.delete();
            until(() -> stream.packs().isEmpty());
            assertThat(Duration.ofNanos(System.nanoTime() - deleteNanos))
                    .isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void anUnmountedTierIsAnOutageAndADeletedStreamLeavesAfterIt() throws Exception {
        PackedStream kept = new PackedStream(CLUSTER, "kept").tiered().publish();
        PackedStream old = packed("reused");
        Path home = kept.moved().packs().getFirst().getParent().getParent().getParent();
        Path away = Files.move(home, CLUSTER.folder.resolve("unmounted"));

        var reading =
                CompletableFuture.runAsync(() -> kept.expectFrom(0), Thread.ofVirtual()::start);
        old.delete();
        PackedStream next = new PackedStream(CLUSTER, "reused").tiered().publish();
        next.awaitProblem("identity");
        kept.awaitProblem("mount");
        assertThat(reading).isNotDone();
        assertThat(home).doesNotExist();

        Files.move(away, home);
        reading.get();
        until(() -> old.packs().isEmpty());
        next.moved().expectFrom(0);
    }
}
