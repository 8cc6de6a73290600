package io.hadron.operations.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.operations.LocalCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A letter that is published again starts its own pipeline, or stays a letter. */
@Timeout(120)
class PipelineRedriveTest {
    @AutoClose private final LocalCall call = LocalCall.start();
    private final List<String> done = new CopyOnWriteArrayList<>();
    private final AtomicBoolean mended = new AtomicBoolean();

    private void apply(String spec) {
        call.client()
                .applyYaml(
                        "{kind: Pipeline, metadata: {name: p}, spec: {input: orders, deadLetter: dead, %s}}"
                                .formatted(spec));
    }

    private void start(String spec) {
        apply(spec);
        var _ =
                call.client()
                        .stage("p", "a")
                        .handle(_ -> {
                            if (!mended.get()) {
                                return StageOutcome.reject("closed");
                            }
                            done.add("p");
                            return StageOutcome.done();
                        });
    }

    private void order(String id, String value) {
        call.client().publish("orders", Event.ofType("made", value).key("k").id(id));
    }

    private RedriveResult redrive(boolean allGroups) {
        mended.set(true);
        var order = new RedriveOrder(LocalCall.ORDERS, 10, List.of(), null, "", allGroups);
        var owner = LetterOwner.find(call, LocalCall.NAMES, "p");
        RedriveResult result =
                DeadLetterOperations.redrive(call, owner, order, Allowance.unlimited()).json();
        call.client().advance(Duration.ofHours(1)); // a kept letter is set aside for a while
        return result;
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'', true", "'unique: key,', false", "'unique: key,', true"})
    void onlyTheOwnerWorksAgainAlsoForARecordNearTheLimit(String unique, boolean allGroups) {
        start(unique + " stages: [{name: a}]");
        call.client()
                .applyYaml(
                        "{kind: Pipeline, metadata: {name: other}, spec: {input: orders, stages: [{name: a}]}}");
        var _ =
                call.client()
                        .stage("other", "a")
                        .handle(_ -> {
                            done.add("other");
                            return StageOutcome.done();
                        });
        order("1", "7".repeat((1 << 20) - 300));

        assertThat(redrive(allGroups).redriven()).isOne();

        assertThat(done).containsExactly("other", "p");
    }

    @Test
    void theLettersOfAUniqueKeyWaitUntilNoInstanceOfItIsOpen() {
        start("unique: key, stages: [{name: a}, {name: b, after: [a]}]");
        order("1", "{}");
        order("2", "{}");

        assertThat(redrive(false).redriven()).isOne();
        assertThat(redrive(false).keptLetters())
                .singleElement()
                .matches(kept -> kept.reason().contains("another instance of its key is open"));

        var _ = call.client().stage("p", "b").handle(_ -> StageOutcome.done());
        call.client().settle();
        assertThat(redrive(false).redriven()).isOne();
        assertThat(done).containsExactly("p", "p");
    }

    @Test
    void aLetterThatIsNoTriggerAnyMoreIsKept() {
        start("triggers: [made], stages: [{name: a}]");
        order("1", "{}");
        apply("triggers: [placed], stages: [{name: a}]");
        assertThat(redrive(false).kept()).isOne();

        apply("triggers: [placed, made], stages: [{name: a}]");
        assertThat(redrive(false).redriven()).isOne();
        assertThat(done).containsExactly("p");
    }
}
