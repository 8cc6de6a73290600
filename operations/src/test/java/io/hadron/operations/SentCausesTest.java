package io.hadron.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.CauseCalls;
import io.hadron.proto.FailureCause;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node sends the facts behind its texts, and they reach the caller. */
class SentCausesTest {
    private final LocalHadron hadron = LocalCall.start().client();
    private final CauseCalls causes = ClientTools.of(hadron.admin()).causes();

    @AfterEach
    void stop() {
        hadron.close();
    }

    private static FailureCause why(Runnable call) {
        return Assertions.catchThrowableOfType(HadronException.class, call::run).why();
    }

    private void waits(String first) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: orders, start: first, triggers: [go], stages: [{name: %s, await: {timeout: 1h}}, {name: w, after: [%s], await: {types: [ok], timeout: 1h}}]}}"
                        .formatted(first, first));
    }

    @Test
    void aRevisionThatDoesNotFitDiffersFromOtherConflicts() {
        waits("nap");
        String id = "0/" + hadron.publish("orders", Event.ofType("go", "{}").key("k")).offset();
        hadron.advance(Duration.ofHours(3));
        waits("sleep");

        assertThat(why(() -> hadron.admin().pipelines().retryLatest("p", id)))
                .isEqualTo(FailureCause.UNFIT_REVISION);
        assertThat(why(() -> hadron.admin().pipelines().rerunLatest("p", id, "")))
                .isEqualTo(FailureCause.NONE);
    }

    @Test
    void aMessageBehindAnOpenTransactionNamesIt() {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: strict}, spec: {stream: orders, start: first, openTransactions: wait}}");
        try (Transaction open = hadron.begin(Duration.ofMinutes(15))) {
            open.publish("orders", LocalCall.record("open")).offset();
            long next = hadron.publish("orders", LocalCall.record("next")).offset();

            assertThat(causes.explain("orders", 0, next, "strict").transaction())
                    .isEqualTo(open.id());
            assertThat(causes.explain("orders", 0, next, "strict").blockedBy()).isNull();
        }
    }

    @Test
    void aMissingAccountDiffersFromOtherInvalidValues() {
        String sink =
                "{kind: Connector, metadata: {name: c}, spec: {sink: kafka, account: later, input: orders, config: {topic: t}}}";
        String stream = "{kind: Stream, metadata: {name: s}, spec: {partitions: 0}}";
        ChangeSet changes = ChangeSet.of("both", sink + "\n---\n" + stream);

        assertThat(hadron.admin().plan(changes).problems()).hasSize(2);
        assertThat(causes.problemsBesideMissingObjects(changes))
                .singleElement()
                .asString()
                .contains("partitions");
    }
}
