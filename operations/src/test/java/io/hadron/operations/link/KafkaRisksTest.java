package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.KafkaFacts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaRisksTest {
    private static final String ORDERS = "default/orders";
    private static final long END = 10;

    @Test
    void aStoppedGroupMayBeBehind() {
        KafkaRisks risks = risks(true, group(0, 4), group(0, 4));
        assertThat(risks.isSafe(ORDERS)).isTrue();
        assertThat(risks.warnings).isEmpty();
    }

    @Test
    void aMemberWithUnreadRecordsWouldRepeatThem() {
        KafkaRisks risks = risks(true, group(1, 4), group(1, 4));
        assertThat(risks.isSafe(ORDERS)).isFalse();
        assertThat(risks.groups)
                .containsExactly(
                        new PromotionResult.Group("default/kafka:billing", ORDERS, false, 6L));
    }

    @Test
    void aMemberAtTheEndIsOnlyNamed() {
        KafkaRisks risks = risks(true, group(2, END), group(2, END));
        assertThat(risks.isSafe(ORDERS)).isTrue();
        assertThat(risks.warnings)
                .containsExactly("the group billing still has 2 members at the source");
    }

    @Test
    void aCommitDuringTheCopyCountsAlsoWithoutMembers() {
        assertThat(risks(true, group(0, 4), group(0, END)).isSafe(ORDERS)).isFalse();
        assertThat(risks(true, facts(), group(0, END)).isSafe(ORDERS)).isFalse();
    }

    @Test
    void unknownGroupsAreNotFresh() {
        assertThat(risks(true, facts(), KafkaFacts.unknown("timed out")).isSafe(ORDERS)).isFalse();
        assertThat(risks(true, KafkaFacts.unknown("timed out"), facts()).isSafe(ORDERS)).isFalse();
    }

    @Test
    void offsetsThatAreNotCopiedPreventAPromotion() {
        KafkaRisks risks = risks(false, group(0, 4), group(0, 5));
        assertThat(risks.isSafe(ORDERS)).isFalse();
        assertThat(risks.warnings).singleElement().asString().contains("billing", "not copied");
    }

    @Test
    void aChangelogBelongsToTheLongestIdThatLeavesAStoreName() {
        KafkaRisks foreign = beside("billing-v2", "billing-v2-sums-changelog");
        assertThat(foreign.isSafe(ORDERS)).isTrue();
        assertThat(foreign.warnings).singleElement().asString().contains("v2-sums", "longer id");

        assertThat(beside("billing-v", "billing-v2-sums-changelog").isSafe(ORDERS)).isFalse();
        assertThat(beside("billing-v2", "billing-v2-changelog").isSafe(ORDERS)).isFalse();
    }

    @Test
    void eachCauseHasItsAdvice() {
        var open = List.of(new KafkaFacts.Transaction("payer", "orders", 0, 5));
        var busy = new KafkaFacts(List.of(), List.of(), group(1, 4).groups(), open, List.of(), "");
        KafkaRisks risks = risks(true, busy, busy);
        assertThat(risks.advice().toString()).contains("producers", "stop the group billing");
        assertThat(risks.isAtRest("billing")).isFalse();
    }

    @Test
    void aDeletionDuringTheCopyIsNamed() {
        KafkaRisks risks = risks(true, group(0, 4), facts());
        assertThat(risks.warnings).singleElement().asString().contains("billing", "just deleted");
    }

    private static KafkaRisks beside(String id, String topic) {
        var groups =
                List.of(group(0, 4).groups().getFirst(), new KafkaFacts.Group(id, 0, List.of()));
        var all = new KafkaFacts(List.of(topic), List.of(), groups, List.of(), List.of(), "");
        return risks(true, all, all);
    }

    private static KafkaRisks risks(boolean follows, KafkaFacts before, KafkaFacts now) {
        String yaml = "spec: {mirror: {link: old, topic: orders, kafkaGroups: " + follows + "}}";
        var mirror =
                new ObjectInfo(
                        new ObjectRef("Stream", "default", "orders"), 1, 1, yaml, "{}", "", 0);
        var chosen =
                new ChosenMirrors(
                        new Promotion.Order("old", List.of(), false, false), List.of(mirror), true);
        return new KafkaRisks(chosen, before, now, _ -> List.of(END));
    }

    private static KafkaFacts group(int members, long offset) {
        return facts(
                new KafkaFacts.Group(
                        "billing",
                        members,
                        List.of(new KafkaFacts.Reading("orders", members > 0, Map.of(0, offset)))));
    }

    private static KafkaFacts facts(KafkaFacts.Group... groups) {
        return new KafkaFacts(
                List.of("orders"), List.of(), List.of(groups), List.of(), List.of(), "");
    }
}
