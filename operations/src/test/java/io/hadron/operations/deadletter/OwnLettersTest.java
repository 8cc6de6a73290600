package io.hadron.operations.deadletter;

import static io.hadron.operations.LocalCall.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.LocalCall;
import io.hadron.operations.group.GroupOperations;
import io.hadron.operations.group.Verdict;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Groups without {@code deadLetter}. */
@Timeout(120)
class OwnLettersTest {
    private static final String OWN = "group~billing~letters";
    private static final Verdict FAIL = new Verdict.Nack(Duration.ofMillis(1));

    @AutoClose
    private final LocalHadron hadron =
            LocalHadron.startSecured().applyYaml("{kind: Stream, metadata: {name: orders}}");

    private final LetterDesk desk = new LetterDesk(hadron);

    private void group(String name, String fields) {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: %s}, spec: {stream: orders%s}}"
                        .formatted(name, fields));
    }

    private void order(String value) {
        hadron.publish("orders", LocalCall.record(value));
    }

    private void reject(String value) {
        order(value);
        assertThat(desk.reject("billing")).isEqualTo(value);
        hadron.settle();
    }

    private long lag() {
        hadron.settle();
        return hadron.admin().group("billing").lag();
    }

    @Test
    void aRejectedMessageComesAgainOnceAndStaysUntilItIsPurged() {
        group("billing", "");
        reject("bad");
        order("good");
        desk.next("billing", new Verdict.Ack());
        assertThat(desk.list()).containsExactly("billing 1 1");

        assertThat(desk.redrive("billing")).isOne();
        assertThat(desk.redrive("billing")).isZero();
        assertThat(desk.next("billing", new Verdict.Ack())).isEqualTo("bad");
        assertThat(lag()).isZero();
        assertThat(desk.show("billing")).containsExactly("bad");
        assertThat(desk.purge("billing")).isOne();
        assertThat(hadron.deadLetters("billing")).isEmpty();
    }

    @Test
    void aGroupThatRejectsNothingHasNoStreamAndNoLetters() {
        group("billing", "");
        assertThat(desk.show("billing")).isEmpty();
        assertThat(desk.redrive("billing")).isZero();
        assertThat(desk.purge("billing")).isZero();
        assertThat(hadron.admin().get("Stream", "default", OWN)).isEmpty();
    }

    @Test
    void failuresEndOnlyAtAWrittenLimit() {
        group("billing", "");
        order("hard");
        for (int attempt = 0; attempt < 11; attempt++) {
            desk.next("billing", FAIL);
        }
        assertThat(lag()).isOne();
        assertThat(hadron.deadLetters("billing")).isEmpty();

        group("billing", ", maxDeliveries: 10");
        assertThat(valuesOf(hadron.deadLetters("billing"))).containsExactly("hard");
        assertThat(lag()).isZero();
    }

    @Test
    void aKeyedGroupGivesUpAtTheFirstFailureWithoutAStream() {
        group("billing", ", ordering: key, onFailure: deadLetter");
        order("hard");
        desk.next("billing", FAIL);
        assertThat(valuesOf(hadron.deadLetters("billing"))).containsExactly("hard");
    }

    @Test
    void noneDropsRejectedAndExhaustedMessages() {
        group("billing", ", deadLetter: none, maxDeliveries: 1");
        reject("bad");
        order("hard");
        desk.next("billing", FAIL);
        assertThat(lag()).isZero();
        assertThat(hadron.admin().get("Stream", "default", OWN)).isEmpty();
        assertThatThrownBy(() -> hadron.applyYaml("{kind: Stream, metadata: {name: none}}"))
                .hasMessageContaining("drops its letters");
    }

    @Test
    void aStreamNamedNoneGetsTheLetters() {
        hadron.applyYaml("{kind: Stream, metadata: {name: none}}");
        group("billing", ", deadLetter: none");
        reject("bad");
        assertThat(desk.show("billing")).containsExactly("bad");
        assertThat(valuesOf(hadron.outputs("none"))).containsExactly("bad");
    }

    @Test
    void lettersStayInReachAfterTheGroupGetsAStream() {
        group("billing", "");
        reject("early");
        hadron.applyYaml("{kind: Stream, metadata: {name: dead}}");
        group("billing", ", deadLetter: dead");
        reject("late");
        assertThat(desk.show("billing")).containsExactly("late");
        assertThat(desk.show(OWN)).containsExactly("early");
    }

    @Test
    void lettersNeedNoQuotaAndGoWithTheirGroup() {
        hadron.applyYaml(
                "{kind: Namespace, metadata: {name: default}, spec: {quota: {partitions: 1}}}");
        group("billing", "");
        reject("bad");
        assertThat(desk.show("billing")).containsExactly("bad");
        assertThat(hadron.admin().get("Stream", "default", "")).hasSize(1);

        hadron.admin().delete(List.of(new ObjectRef("Group", "default", "billing")), true);
        assertThat(hadron.admin().get("", "default", OWN)).isEmpty();
        group("billing", "");
        assertThat(desk.show("billing")).isEmpty();
    }

    @Test
    void aGroupWithLettersToRedriveIsDeletedOnlyWithConsentToTheirLoss() {
        ObjectRef billing = new ObjectRef("Group", "default", "billing");
        group("billing", "");
        reject("bad");
        assertThatThrownBy(() -> GroupOperations.delete(desk, billing, false, false, () -> {}))
                .hasMessageContaining("1 dead letter that nobody has redriven");
        assertThat(desk.show("billing")).containsExactly("bad");

        GroupOperations.delete(desk, billing, true, false, () -> {});
        assertThat(hadron.admin().get("", "default", OWN)).isEmpty();
    }

    @Test
    void redrivenLettersDoNotKeepTheirGroup() {
        group("billing", "");
        reject("bad");
        assertThat(desk.redrive("billing")).isOne();
        desk.next("billing", new Verdict.Ack());

        ObjectRef billing = new ObjectRef("Group", "default", "billing");
        GroupOperations.delete(desk, billing, false, false, () -> {});
        assertThat(hadron.admin().get("Group", "default", "billing")).isEmpty();
    }

    @Test
    void theManagerOfTheGroupPurgesItsLettersAndThatOfTheStreamDoesNot() {
        group("billing", "");
        hadron.applyYaml(
                """
                kind: Role
                metadata: {name: billing}
                spec: {allow: [{namespace: default, manage: [billing], consume: [orders]}]}
                ---
                kind: Role
                metadata: {name: shop}
                spec: {allow: [{namespace: default, view: ["*"], manage: [orders], consume: [orders], publish: [orders]}]}
                """);
        reject("bad");
        try (HadronClient manager = hadron.connectAs("billing");
                HadronClient other = hadron.connectAs("shop")) {
            LetterDesk shop = new LetterDesk(other);
            assertThatThrownBy(() -> shop.redrive("billing")).hasMessageContaining("FORBIDDEN");
            assertThatThrownBy(() -> shop.purge("billing")).hasMessageContaining("FORBIDDEN");

            LetterDesk own = new LetterDesk(manager);
            assertThat(own.list()).containsExactly("billing 1 1");
            assertThat(own.purge("billing")).isOne();
        }
        assertThat(hadron.deadLetters("billing")).isEmpty();
    }

    @Test
    void onlyTheGroupsOwnPeopleReachItsLetters() {
        group("billing", "");
        group("shipping", "");
        for (String name : List.of("billing", "shipping")) {
            hadron.applyYaml(
                    """
                    kind: Role
                    metadata: {name: %1$s}
                    spec: {allow: [{namespace: default, groups: [%1$s], consume: [orders], publish: [orders]}]}
                    """
                            .formatted(name));
        }
        reject("bad");
        try (HadronClient member = hadron.connectAs("billing");
                HadronClient other = hadron.connectAs("shipping")) {
            assertThatThrownBy(() -> other.admin().metadata(List.of(OWN)))
                    .hasMessageContaining("FORBIDDEN");
            assertThat(new LetterDesk(other).list()).isEmpty();

            LetterDesk own = new LetterDesk(member);
            assertThat(own.show("billing")).containsExactly("bad");
            assertThat(own.redrive("billing")).isOne();
            assertThatThrownBy(() -> own.purge("billing")).hasMessageContaining("manage");
        }
    }
}
