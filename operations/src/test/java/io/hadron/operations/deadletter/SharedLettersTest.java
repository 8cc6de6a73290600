package io.hadron.operations.deadletter;

import static io.hadron.operations.LocalCall.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.LocalCall;
import io.hadron.testkit.LocalHadron;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two groups with one dead-letter stream, whose letters alternate. */
@Timeout(120)
class SharedLettersTest {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: billing}}
            ---
            {kind: Stream, metadata: {name: shipping}}
            ---
            {kind: Stream, metadata: {name: dead}}
            ---
            {kind: Group, metadata: {name: billing}, spec: {stream: billing, deadLetter: dead}}
            ---
            {kind: Group, metadata: {name: shipping}, spec: {stream: shipping, deadLetter: dead}}
            ---
            kind: Role
            metadata: {name: clerk}
            spec: {allow: [{namespace: default, view: [billing], consume: [dead], manage: [dead]}]}
            """;

    @AutoClose private final LocalHadron hadron = LocalHadron.startSecured().applyYaml(DOCUMENTS);

    private final LetterDesk desk = new LetterDesk(hadron);

    @BeforeEach
    void rejectInTurns() {
        reject("billing", "b1");
        reject("shipping", "s1");
        reject("billing", "b2");
    }

    private void reject(String group, String value) {
        hadron.publish(group, LocalCall.record(value));
        desk.reject(group);
        hadron.settle();
    }

    @Test
    void aPurgeLeavesTheLettersOfOthersUntilTheyPurgeToo() {
        assertThat(desk.list()).containsExactlyInAnyOrder("billing 2 2", "shipping 1 1");
        assertThat(desk.purge("billing")).isEqualTo(2);
        assertThat(desk.list()).containsExactlyInAnyOrder("billing 0 0", "shipping 1 1");
        assertThat(desk.show("billing")).isEmpty();
        assertThat(desk.redrive("billing")).isZero();
        assertThat(desk.show("shipping")).containsExactly("s1");

        assertThat(desk.redrive("shipping")).isOne();
        assertThat(desk.list()).containsExactlyInAnyOrder("billing 0 0", "shipping 1 0");
        assertThat(desk.purge("shipping")).isOne();
        assertThat(hadron.outputs("dead")).isEmpty();
    }

    @Test
    void theLastOwnerDoesNotInheritTheLettersOfADeletedOne() {
        hadron.admin().delete(List.of(new ObjectRef("Group", "default", "billing")), true);
        assertThat(desk.list()).containsExactly("shipping 1 1");
    }

    @Test
    void aLetterThatArrivesDuringAPurgeStays() {
        DeadLetterOperations.purge(desk, desk.owner("billing"), _ -> reject("billing", "b3"));
        assertThat(desk.show("billing")).containsExactly("b3");
        assertThat(desk.redrive("billing")).isOne();
    }

    @Test
    void aPipelinePurgesOnlyItsOwnLetters() {
        hadron.applyYaml(
                """
                {kind: Stream, metadata: {name: carts}}
                ---
                {kind: Pipeline, metadata: {name: p}, spec: {input: carts, deadLetter: dead, stages: [{name: a}]}}
                """);
        var _ = hadron.stage("p", "a").handle(_ -> StageOutcome.reject("no"));
        hadron.publish("carts", LocalCall.record("p1"));
        assertThat(desk.show("p")).containsExactly("p1");

        assertThat(desk.purge("p")).isOne();
        assertThat(desk.show("p")).isEmpty();
        assertThat(desk.redrive("p")).isZero();
        assertThat(desk.list()).containsExactlyInAnyOrder("billing 2 2", "shipping 1 1", "p 0 0");
    }

    @Test
    void aPurgeSparesAnOwnerThatTheCallerCannotSee() {
        try (HadronClient clerk = hadron.connectAs("clerk")) {
            LetterDesk limited = new LetterDesk(clerk);
            assertThat(limited.purge("billing")).isEqualTo(2);
            assertThat(limited.show("billing")).isEmpty();
        }
        assertThat(valuesOf(hadron.outputs("dead"))).containsExactly("s1", "b2");
    }
}
