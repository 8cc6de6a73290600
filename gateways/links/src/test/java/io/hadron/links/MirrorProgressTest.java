package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ProgressDetails;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.proto.wire.ProgressOwner;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorProgressTest {
    private static final long SOURCE = 7;
    private static final ProgressEntry BILLING =
            ProgressEntry.newBuilder().setName("billing").setHead(9).build();

    private long provenTerm = 3;
    private boolean kafkaGroups;

    private MirrorProgress round() {
        QualifiedName name = QualifiedName.parse("eu/orders");
        var stream =
                new SchemaObject.StreamInfo(
                        new ObjectMeta(new ObjectId(2), 1, Labels.NONE, null, 0, 0),
                        name,
                        StreamSpec.standard());
        return new MirrorProgress(
                new LedMirror(stream, "shop/orders", SOURCE, List.of(0), _ -> provenTerm),
                new Followers(
                        name,
                        new MirrorSpec.Linked(
                                "eu", QualifiedName.parse("shop/orders"), kafkaGroups),
                        Set.of("billing"),
                        Set.of("billing"),
                        Set.of(),
                        kafkaGroups),
                true);
    }

    private static ProgressReading answered(long stream, long term, String... hidden) {
        return new ProgressReading(
                List.of(),
                List.of(new ProgressReading.Answer(20, term, stream, 0)),
                List.of(),
                List.of(),
                List.of(hidden));
    }

    @ParameterizedTest
    @CsvSource({
        "7, 3, 3, true",
        "8, 3, 3, false",
        "7, 4, 3, false",
        "7, 4, 4, false",
        "7, 3, -1, false"
    })
    void onlyTheProvenStreamAndTermGiveProgress(
            long stream, long term, long provenAfter, boolean taken) {
        MirrorProgress round = round();
        provenTerm = provenAfter;
        assertThat(round.choose(answered(stream, term), List.of(BILLING))).hasSize(taken ? 1 : 0);
        assertThat(round.problems).hasSize(taken ? 0 : 1);
    }

    @Test
    void aDocumentStandsForKafkaGroupsOfItsName() {
        MirrorProgress round = round();
        List<ProgressEntry> offsets =
                Stream.of("billing", "shop..billing", "bank..billing", "shop..other")
                        .map(id ->
                                BILLING.toBuilder()
                                        .setOwner(ProgressOwner.OWNER_KAFKA_GROUP)
                                        .setName(id)
                                        .build())
                        .toList();
        assertThat(round.choose(answered(SOURCE, 3), offsets))
                .extracting(ProgressEntry::getName)
                .containsExactly("billing", "eu..billing");
        assertThat(round.problems).isEmpty();
    }

    @Test
    void savedDetailsKeepTheirBytes() throws IOException {
        String saved =
                Base64.getEncoder()
                        .encodeToString(new byte[] {10, 2, 9, 1, 18, 2, 3, 2, 26, 2, 0, 50});
        ProgressRow row = ProgressRow.of(0, ProgressRow.Owner.PIPELINE, "p", 5, new long[0], saved);
        ProgressDetails details = ProgressEntry.parseFrom(row.toBytes()).getDetails();
        assertThat(row.instances()).containsExactly(3, 5);
        assertThat(details.getCancelledList()).containsExactly(9L, 1L);
        assertThat(details.getKeyIdsList()).containsExactly(0L, 50L);
    }

    @ParameterizedTest
    @CsvSource({"true, default, 1", "true, shop, 1", "true, bank, 0", "false, default, 0"})
    void allKafkaGroupsNeedATokenThatSeesThem(boolean all, String hidden, int problems) {
        kafkaGroups = all;
        MirrorProgress round = round();
        assertThat(round.choose(answered(SOURCE, 3, hidden), List.of(BILLING))).hasSize(1);
        assertThat(round.problems).hasSize(problems);
    }

    @Test
    void aKafkaGroupThatCannotFollowIsAWarning() {
        MirrorProgress round = round();
        var group = BILLING.toBuilder().setOwner(ProgressOwner.OWNER_KAFKA_GROUP);
        round.installed(
                group.setName("late").build(),
                ProgressInstalled.newBuilder().setTrimmed(true).build());
        round.installed(
                group.setName("own").build(),
                ProgressInstalled.newBuilder()
                        .setLocal(true)
                        .setFailure(Failure.getDefaultInstance())
                        .build());
        assertThat(round.problems).isEmpty();
        assertThat(round.warnings().toString())
                .contains("kafka:late is before the first offset", "kafka:own does not follow");
    }
}
