package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.objectstore.DirectoryStore;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.run.BackupPlan;
import io.hadron.operations.backup.run.BackupRun;
import io.hadron.operations.tier.TierTrim;
import io.hadron.operations.tier.TierVerification;
import io.hadron.operations.tier.TierVerification.Position;
import io.hadron.operations.tier.TierVerifyResult;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice for a pack that cannot be put back. */
@Tag("slow")
class LostPackTest {
    @TempDir private Path folder;
    private final TieredCluster cluster = TieredCluster.shared();
    private final CopySite site = CopySite.of(cluster);

    @ParameterizedTest
    @ValueSource(strings = {"spaced", "dense"})
    void otherTeamsAreSavedAndATrimEndsTheDamage(String offsets) throws Exception {
        String name = "lost-" + offsets;
        String stream = "default/" + name;
        cluster.apply(
                """
                {kind: Namespace, metadata: {name: unhurt}}
                ---
                {kind: Stream, metadata: {namespace: unhurt, name: orders}}
                """);
        cluster.apply("Stream", name, "offsets: " + offsets + ", retention: {local: {time: 1s}}");
        site.publish(name, 0, 2, 100);
        site.awaitOnlyInTier(name);
        Position end = new Position(0, site.local(name).end());
        var _ = new MissingPacks(cluster, name);
        site.publish(name, 2, 4, 100);
        site.awaitOnlyInTier(name);

        assertThat(missingInBackup(stream))
                .anyMatch(line -> line.contains("hadron tier accept-loss"));
        assertThatThrownBy(() -> TierTrim.before(site, stream, new Position(0, 99), _ -> {}))
                .hasMessageContaining("has no position 0/99");
        assertThatThrownBy(() -> TierTrim.before(site, stream, end, LostPackTest::decline))
                .hasMessageContaining("including the intact ones");
        assertThat(verify(stream).damaged().getLast().end()).isEqualTo(end.offset());

        assertThat(TierTrim.before(site, stream, end, _ -> {}).json().getFirst().first())
                .isEqualTo(end.offset());
        until(() -> verify(stream).ok());
        assertThat(site.read(name, 2)).hasSize(2);
        assertThat(missingInBackup(stream)).noneMatch(line -> line.contains("damaged"));
    }

    private static void decline(String question) {
        throw new IllegalStateException(question);
    }

    private TierVerifyResult verify(String stream) {
        return new TierVerification(site, stream, new Position(0, 0)).run((_, _, _) -> true).json();
    }

    private List<String> missingInBackup(String stream) throws Exception {
        var plan = new BackupPlan(List.of(stream, "unhurt/orders"), BackupPlan.FULL_EVERY, null);
        List<Manifest> points = new ArrayList<>();
        try (var run =
                new BackupRun(
                        site, () -> new DirectoryStore(folder), plan, InstantSource.system())) {
            run.once(points::add);
        }
        return points.getFirst().coverage().missing();
    }
}
