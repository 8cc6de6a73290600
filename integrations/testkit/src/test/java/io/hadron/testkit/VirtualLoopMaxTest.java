package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways out of a loop that is parked at its {@code max}. */
class VirtualLoopMaxTest extends LocalTest {
    private final List<StageTask> tasks = new CopyOnWriteArrayList<>();

    private void apply(String repeat) {
        pipeline(
                """
                triggers: [go], deadLetter: letters, stages: [
                  {name: plan, outputs: [{name: items, many: true}]},
                  {name: pay, each: plan.items, uses: [decide.again], outputs: [{name: o}]},
                  {name: decide, after: [pay], repeat: {with: again, from: pay, %s},
                   outputs: [{name: again, optional: true}, {name: best, optional: true}, {name: verdict, optional: true}]},
                  {name: close, dependencies: [pay.o, decide.best, decide.verdict]},
                  {name: side, await: {types: [ok], timeout: 9d}},
                  {name: undo, onFailure: [pay, decide, side], uses: [pay.o, decide.again]}]\
                """
                        .formatted(repeat));
    }

    private String parked(int max) {
        hadron.patience(Duration.ofDays(1));
        apply("max: " + max);
        work("plan", _ -> StageOutcome.done().outputs("items", List.of(text("x"))));
        work("pay", task -> output("paid" + task.round()));
        work(
                "decide",
                task ->
                        StageOutcome.done()
                                .output("again", text("state" + task.round()))
                                .output("best", text("best" + task.round())));
        for (String stage : List.of("close", "undo")) {
            work(
                    stage,
                    task -> {
                        tasks.add(task);
                        return StageOutcome.done();
                    });
        }
        String id = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();
        assertThat(state(id)).isEqualTo("PARKED");
        return id;
    }

    private static Event text(String value) {
        return Event.record(null, value);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "2, true"})
    void aResolutionEndsTheLoopWithTheOutputsOfItsLastRound(int max, boolean replaces) {
        String id = parked(max);
        StageOutcome.Done verdict = StageOutcome.done().output("verdict", text("enough"));

        admin.resolve("p", id, "decide", replaces ? verdict.output("best", text("mine")) : verdict);
        hadron.publish("in", Event.ofType("ok", "{}").key("k"));

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(tasks).map(StageTask::stage).containsExactly("close");
        StageTask close = tasks.getFirst();
        assertThat(close.inputList("pay.o")).map(Message::valueText).containsExactly("paid" + max);
        assertThat(close.input("decide.best").valueText())
                .isEqualTo(replaces ? "mine" : "best" + max);

        assertThat(close.input("decide.verdict").valueText()).isEqualTo("enough");
    }

    @Test
    void otherResolutionsNameTheOneThatEndsTheLoop() {
        String id = parked(2);

        for (Runnable wrong :
                List.<Runnable>of(
                        () -> admin.resolve("p", id, "pay", 0, output("forged")),
                        () -> admin.resolve("p", id, "decide", StageOutcome.reject("no")),
                        () ->
                                admin.resolve(
                                        "p",
                                        id,
                                        "decide",
                                        StageOutcome.done().output("again", text("x"))))) {
            assertThatThrownBy(wrong::run)
                    .hasMessageContaining("resolve decide as done, without the output again");
        }
        assertThat(state(id)).isEqualTo("PARKED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCompensationDoesNotGetTheFinishedRound(boolean cancelled) {
        String id = parked(2);

        if (cancelled) {
            admin.compensate("p", id);
        } else {
            hadron.advance(Duration.ofDays(10));
        }

        assertThat(state(id)).isEqualTo(cancelled ? "CANCELLED" : "COMPENSATED");
        assertThat(tasks).map(StageTask::stage).containsExactly("undo");
        assertThat(tasks.getFirst().optionalInputList("pay.o")).isEmpty();
        assertThat(tasks.getFirst().input("decide.again").valueText()).isEqualTo("state2");
    }

    @Test
    void aRetryFollowsTheNewestRevisionAndItsMax() {
        String id = parked(1);
        apply("max: 3, latest: true");

        admin.retry("p", id);

        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(admin.instance("p", id).revision()).isEqualTo(2);
        assertThat(admin.overview("p", id).rounds()).containsEntry("decide", 4);
    }
}
