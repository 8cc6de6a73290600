package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.CopyReader;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.operations.link.LinkStatus;
import io.hadron.operations.link.MirrorPartition;
import io.hadron.operations.link.Mirroring;
import io.hadron.operations.link.Promotion;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Origins;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mirrors that copy from a tier, and mirrors that have one. */
@Tag("slow")
class TieredMirrorsTest {
    private static final String LOCAL = "retention: {local: {time: 1s}}";

    private final TieredCluster cluster = TieredCluster.shared();
    private final CopySite tiered = CopySite.of(cluster);
    private final CopySite plain = CopySite.withoutTier();

    @AfterEach
    void heal() {
        cluster.bucket.heal();
    }

    private static List<String> mirror(CopySite site, String link, String url, String pattern) {
        site.cluster().apply("Link", link, "url: '" + url + "'");
        var order = new Mirroring.Order(link, List.of(pattern), "default", true, false, false);
        return Mirroring.apply(site, order, false, _ -> {}).notes();
    }

    private MirrorPartition awaitProblem(String link, String text) {
        return patiently()
                .until(
                        () -> LinkStatus.of(plain, link).getFirst(),
                        row -> row.problem() != null && row.problem().contains(text));
    }

    @Test
    void anOutageOrAMissingPackIsNoLoss() throws Exception {
        cluster.apply("Stream", "m-from-a", LOCAL);
        cluster.apply("Stream", "m-from-b", "");
        tiered.publish("m-from-a", 1, 4, 100);
        tiered.awaitOnlyInTier("m-from-a");
        var missing = new MissingPacks(cluster, "m-from-a");
        cluster.bucket.outage(true);

        assertThat(mirror(plain, "m-from", cluster.url(), "m-from-*"))
                .anyMatch(note -> note.contains("This cluster has no tier"));
        awaitProblem("m-from", "outage");
        tiered.publish("m-from-b", 1, 2, 100);
        assertThat(plain.read("m-from-b", 1)).hasSize(1);
        cluster.bucket.heal();
        until(missing::isNoticed);
        awaitProblem("m-from", ".pack");
        missing.putBack();

        assertThat(plain.read("m-from-a", 3)).isEqualTo(tiered.read("m-from-a", 3));
        assertThat(LinkStatus.of(plain, "m-from"))
                .allMatch(row -> row.lostOffsets() == 0 && row.unprovenAt() == null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"type: OutTable", "offsets: dense"})
    void aTieredMirrorPassesOnGapsAndIdsAndCanBePromoted(String kind) {
        boolean hasIds = kind.contains("OutTable");
        String name = hasIds ? "m-ids" : "m-dense";
        plain.cluster().apply("Stream", name, kind);
        plain.publish(name, 1, 7, 100);
        plain.admin().trim(name, 0, hasIds ? 4 : 3);
        List<String> original = plain.read(name, 3);
        cluster.apply("Link", name, "url: '" + plain.cluster().url() + "'");
        cluster.apply("Stream", name, "%s, %s, mirror: {link: %s}".formatted(kind, LOCAL, name));
        until(() -> tiered.local(name).end() == (hasIds ? 7 : 6));
        tiered.awaitOnlyInTier(name);

        try (var kafka = new KafkaUser(cluster);
                var consumer = kafka.consumer(List.of(new TopicPartition(name, 0)))) {
            assertThat(KafkaUser.poll(consumer, 3)).hasSize(3);
        }
        Promotion.run(
                tiered,
                new Promotion.Order(name, List.of("default/" + name), false, false),
                _ -> {});
        tiered.publish(name, hasIds ? 1 : 7, 8, 100);
        List<String> promoted = tiered.read(name, 4);
        assertThat(promoted).hasSize(4).containsAll(original);

        String back = name + "-back";
        plain.cluster().apply("Link", back, "url: '" + cluster.url() + "'");
        plain.cluster()
                .apply(
                        "Stream",
                        back,
                        "%s, mirror: {link: %s, stream: default/%s}".formatted(kind, back, name));
        until(() ->
                Long.valueOf(tiered.local(name).end())
                        .equals(LinkStatus.of(plain, back).getFirst().end()));
        assertThat(plain.read(back, 4)).isEqualTo(promoted);
        Promotion.run(
                plain,
                new Promotion.Order(back, List.of("default/" + back), false, false),
                _ -> {});
        plain.publish(back, hasIds ? 1 : 8, 9, 100);
        assertThat(plain.read(back, 5)).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hadron", "kafka"})
    void onlyAMirrorThatCatchesUpWaitsForItsUploads(String kind) {
        String link = "m-paced-" + kind;
        String large = link + "-large";
        String other = link + "-other";
        String url = kind.equals("kafka") ? "kafka://" + cluster.bootstrap() : cluster.url();
        String mirror =
                "offsets: dense, retention: {local: {size: 1MiB}}, mirror: {link: %s, recordsOnly: true, %s}";
        cluster.apply("Stream", large, "offsets: dense");
        cluster.apply("Stream", other, "offsets: dense");
        tiered.publish(large, 0, 40, 200_000);
        cluster.bucket.outage(true);
        cluster.apply("Link", link, "rate: 1MiB, url: '" + url + "'");
        String home = kind.equals("kafka") ? "topic: " : "stream: default/";
        cluster.apply("Stream", large + "-copy", mirror.formatted(link, home + large));
        cluster.apply("Stream", other + "-copy", mirror.formatted(link, home + other));
        long createdMs = System.currentTimeMillis();
        until(() ->
                LinkStatus.of(tiered, link).stream()
                        .anyMatch(row ->
                                String.valueOf(row.problem())
                                        .matches(".*waits for its uploads.*outage.*")));

        until(() ->
                LinkStatus.of(tiered, link).stream()
                        .allMatch(row -> row.state().equals("copying")));
        // A mirror that was last complete right at its creation counts as in its first copy.
        until(() -> System.currentTimeMillis() > createdMs + 1_000);
        tiered.publish(other, 0, 1, 100);
        until(() -> tiered.local(other + "-copy").end() == 1);
        tiered.publish(other, 1, 13, 200_000);
        until(() -> tiered.local(other + "-copy").end() == 13);
        assertThat(tiered.local(large + "-copy").end()).isLessThan(40);

        cluster.bucket.heal();
        cluster.apply("Link", link, "url: '" + url + "'");
        assertThat(tiered.read(large + "-copy", 40)).hasSize(40);
    }

    @Test
    void aTieredKafkaTopicIsCopiedIntoAClusterWithoutATier() {
        cluster.apply("Stream", "m-kafka", LOCAL + ", offsets: dense");
        tiered.publish("m-kafka", 1, 4, 100);
        tiered.awaitOnlyInTier("m-kafka");

        mirror(plain, "m-kafka", "kafka://" + cluster.bootstrap(), "m-kafka");

        assertThat(plain.read("m-kafka", 3))
                .map(line -> line.split(" ")[0])
                .containsExactly("0", "1", "2");
    }

    @Test
    void aProofIsCheckedAgainstTheTierOrNotAccepted() throws Exception {
        cluster.apply("Stream", "m-proof", "");
        tiered.publish("m-proof", 1, 4, 100);
        var copy = new Copy();
        Continuity proof;
        try (var _ = read(Continuity.NONE, copy)) {
            proof = copy.proof.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
        Continuity older = proof.with(Origins.NONE);
        tiered.publish("m-proof", 4, 5, 100);
        cluster.apply("Stream", "m-proof", LOCAL);
        tiered.awaitOnlyInTier("m-proof");
        var missing = new MissingPacks(cluster, "m-proof");

        cluster.bucket.outage(true);
        assertThat(verdict(proof)).isEqualTo("proven");
        assertThat(verdict(older)).isEqualTo("UNAVAILABLE");
        cluster.bucket.heal();
        assertThat(finalVerdict(older)).isEqualTo("STORAGE_DAMAGED");
        missing.putBack();
        until(() -> verdict(older).equals("proven"));
        // This copy has only gaps where the source has the start of a term.
        assertThat(finalVerdict(new Continuity(2, 0, 0, 0, null, null))).isEqualTo("COPY_DIVERGED");
    }

    private String finalVerdict(Continuity proof) {
        return patiently().until(() -> verdict(proof), text -> !text.equals("UNAVAILABLE"));
    }

    private String verdict(Continuity proof) throws Exception {
        var copy = new Copy();
        try (var _ = read(proof, copy)) {
            return copy.verdict.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private CopyReader read(Continuity proof, Copy copy) {
        long id = cluster.admin().get("Stream", "default", "m-proof").getFirst().id();
        return ClientTools.of(cluster.admin())
                .copies()
                .read("default/m-proof", CopyRequest.following(id, 0, proof), 1 << 20, copy);
    }

    private static final class Copy implements CopyListener {
        final CompletableFuture<String> verdict = new CompletableFuture<>();
        final CompletableFuture<Continuity> proof = new CompletableFuture<>();

        @Override
        public void opened(String unproven) {
            verdict.complete(unproven.isEmpty() ? "proven" : unproven);
        }

        @Override
        public void pushed(CopiedPart part) {
            if (part.next() == part.source().committedEnd()) {
                proof.complete(part.proof());
            }
        }

        @Override
        public void interrupted(HadronException why) {
            failed(why);
        }

        @Override
        public void failed(HadronException why) {
            verdict.complete(why.code().name());
        }
    }
}
