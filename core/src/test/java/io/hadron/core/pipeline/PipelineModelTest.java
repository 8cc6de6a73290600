package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.hadron.core.pipeline.CheckedRig.Tamper;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineInput.Extend;
import io.hadron.core.pipeline.decide.PipelineInput.Fail;
import io.hadron.core.pipeline.decide.PipelineInput.OrderGiven;
import io.hadron.core.pipeline.decide.PipelineInput.Take;
import io.hadron.core.pipeline.decide.PipelineInput.TakeDurably;
import io.hadron.core.pipeline.decide.PipelineInput.TimePassed;
import io.hadron.core.pipeline.decide.PipelineInput.WorkerDraining;
import io.hadron.core.pipeline.decide.PipelineInput.WorkerJoined;
import io.hadron.core.pipeline.decide.PipelineInput.WorkerLeft;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Placed;
import io.hadron.core.pipeline.model.PipelineEntry.Taken;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Machine, model, replayed log and restored snapshot under random inputs and crashes. A failure
 * prints its seed.
 */
@Tag("scaled")
class PipelineModelTest {
    private static final int SEEDS = Integer.getInteger("hadron.pipeline.seeds", 25);

    @Test
    void machineModelAndReplicasAgree() {
        play(Tamper.NONE);
    }

    @ParameterizedTest
    @MethodSource
    @Tag("slow")
    void theModelFindsAWrongDecision(Tamper bug) {
        assertThatThrownBy(() -> play(bug)).hasMessageContaining("[model: ");
    }

    static Stream<Named<Tamper>> theModelFindsAWrongDecision() {
        return Stream.of(
                decided(
                        "every failure is retried at once",
                        Fail.class,
                        in -> new Fail(in.worker(), in.token(), 5, "no", new RetryChoice.After(0))),
                decided(
                        "an extension is ignored",
                        Extend.class,
                        in -> new Take(in.worker(), in.token())),
                decided(
                        "a task begins in a pause",
                        TakeDurably.class,
                        in -> new Take(in.worker(), in.token())),
                decided("delays ignore the wall clock", TimePassed.class, _ -> new TimePassed(0)),
                decided(
                        "an order ignores its stage",
                        OrderGiven.class,
                        in -> new OrderGiven(in.order(), Rig.ID, in.offset(), "", in.who())),
                decided(
                        "a worker gets a task too many",
                        WorkerJoined.class,
                        in ->
                                new WorkerJoined(
                                        Rig.ID, in.stage(), in.name(), in.window() + 1, false)),
                decided(
                        "a worker that is gone keeps its tasks",
                        WorkerLeft.class,
                        in -> new WorkerDraining(in.worker())));
    }

    @ParameterizedTest
    @MethodSource
    void theReplicasShowAWrongEntry(Tamper bug) {
        assertThatThrownBy(() -> play(bug)).hasMessageContaining("[replica: ");
    }

    static Stream<Named<Tamper>> theReplicasShowAWrongEntry() {
        return Stream.of(
                stored("another worker", Taken.class, e -> new Taken(e.ref(), e.atMs(), "xy")),
                stored(
                        "no offset of outputs",
                        Placed.class,
                        e -> new Placed(e.target(), OptionalLong.empty())));
    }

    private static <T> Named<Tamper> decided(
            String name, Class<T> kind, Function<T, PipelineInput> bug) {
        return named(
                name,
                new Tamper(in -> kind.isInstance(in) ? bug.apply(kind.cast(in)) : in, e -> e));
    }

    private static <T> Named<Tamper> stored(
            String name, Class<T> kind, Function<T, PipelineEntry> bug) {
        return named(
                name, new Tamper(in -> in, e -> kind.isInstance(e) ? bug.apply(kind.cast(e)) : e));
    }

    private static void play(Tamper tamper) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                new PipelineWorld(seed, tamper).play();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
