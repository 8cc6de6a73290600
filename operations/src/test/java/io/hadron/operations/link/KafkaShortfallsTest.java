package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.internal.admin.KafkaFacts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Kafka has the offsets 10 to 99. */
class KafkaShortfallsTest {
    private static final String ORDERS = "default/orders";

    private final KafkaShortfalls found = new KafkaShortfalls();

    @Test
    void expiredRecordsAreOnlyNamed() {
        assertThat(advice("time: 1h", "time: 1h", 50, 50)).isNull();
        assertThat(found.warnings.values()).singleElement().asString().contains("10 to 49");
    }

    @Test
    void recordsWithinKafkasRetentionAreALoss() {
        assertThat(advice("time: 1h", "time: 1h", 50, 49)).contains("anew");
    }

    @Test
    void aSmallerSizeIsALoss() {
        assertThat(advice("size: 1GiB", "size: 2GiB", 50, -1)).contains("anew");
    }

    @Test
    void compactionIsALossOnlyIfKafkaHasNone() {
        group(20, 20);
        assertThat(advice("compact: true", "compact: true", 50, -1)).isNull();
        assertThat(advice("compact: true", "", 10, 10)).contains("anew");
    }

    @Test
    void aSlowGroupMustReadWhatOnlyKafkaHas() {
        group(5, 5);
        assertThat(advice("size: 1GiB", "size: 1GiB", 10, -1)).isNull();
        assertThat(advice("size: 1GiB", "size: 1GiB", 50, -1)).contains("read on");
    }

    @Test
    void aGroupThatRunsHereMayBeAheadButNotBehind() {
        var member = new KafkaGroupInfo.Member("m", "c", "h", "");
        group(20, 90, member);
        assertThat(advice("", "", 10, 10)).isNull();
        assertThat(found.warnings.values()).singleElement().asString().contains("goes on from 90");
        group(95, 90, member);
        assertThat(advice("", "", 10, 10)).contains("--delete-offsets");
    }

    @Test
    void eachCauseHasItsAdviceButARunningGroupKeepsItsOffsets() {
        group(60, 90);
        assertThat(advice("size: 1GiB", "size: 2GiB", 50, -1)).contains("anew", "--delete-offsets");
        assertThat(found.advice(_ -> false)).singleElement().asString().contains("anew");
    }

    @Test
    void aGroupThatKafkaLacksOnTheTopicIsNamed() {
        group(new KafkaFacts.Reading("other", false, Map.of(0, 20L)), 90);
        assertThat(advice("", "", 10, 10)).isNull();
        assertThat(found.warnings.values()).singleElement().asString().contains("none in Kafka");
    }

    @Test
    void anOffsetThatKafkaLacksInOnePartitionIsNamed() {
        group(new KafkaFacts.Reading("orders", false, Map.of(1, 20L)), 90);
        assertThat(advice("", "", 10, 10)).isNull();
        assertThat(found.warnings.values()).singleElement().asString().contains("orders/0 here");
    }

    private void group(long there, long here, KafkaGroupInfo.Member... members) {
        group(new KafkaFacts.Reading("orders", false, Map.of(0, there)), here, members);
    }

    private void group(KafkaFacts.Reading reading, long here, KafkaGroupInfo.Member... members) {
        var position =
                new KafkaGroupInfo.Position(
                        ORDERS, 0, here, null, new KafkaGroupInfo.Lag(0, 0, 0, 0, ""));
        found.index(
                new KafkaFacts(
                        List.of(),
                        List.of(),
                        List.of(new KafkaFacts.Group("g", 0, List.of(reading))),
                        List.of(),
                        List.of(),
                        ""),
                List.of(
                        new KafkaGroupInfo(
                                "g", "classic", "", List.of(members), List.of(position))));
    }

    private String advice(String here, String there, long lowMark, long retained) {
        String yaml =
                "spec: {mirror: {topic: orders, kafkaGroups: true}, retention: {" + here + "}}";
        var mirror =
                new ObjectInfo(
                        new ObjectRef("Stream", "default", "orders"), 1, 1, yaml, "{}", "", 0);
        found.check(
                ComparedObject.all(List.of(mirror)).getFirst(),
                List.of(new PartitionOffsets(0, lowMark, lowMark, 100)),
                new KafkaFacts.Topic(
                        "orders",
                        1,
                        "spec: {retention: {" + there + "}}",
                        List.of(10L),
                        List.of(retained)));
        return found.refused.contains(ORDERS) ? found.advice(_ -> true).toString() : null;
    }
}
