package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Begun;
import io.hadron.core.pipeline.model.PipelineEntry.Completed;
import io.hadron.core.pipeline.model.PipelineEntry.Defined;
import io.hadron.core.pipeline.model.PipelineEntry.Failed;
import io.hadron.core.pipeline.model.PipelineEntry.Forgotten;
import io.hadron.core.pipeline.model.PipelineEntry.GivenUp;
import io.hadron.core.pipeline.model.PipelineEntry.Moved;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineEntry.Ordered;
import io.hadron.core.pipeline.model.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.model.PipelineEntry.Placed;
import io.hadron.core.pipeline.model.PipelineEntry.Reading;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import io.hadron.core.pipeline.model.PipelineEntry.Removed;
import io.hadron.core.pipeline.model.PipelineEntry.Started;
import io.hadron.core.pipeline.model.PipelineEntry.Taken;
import io.hadron.core.pipeline.model.PipelineEntry.Unmatched;
import io.hadron.core.pipeline.model.PipelineEntry.Upgraded;
import io.hadron.core.pipeline.model.PipelineEntry.Woken;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A follower stops at entries that contradict its state. */
class PipelineInvariantsTest {
    private static final Ref FIRST = new Ref(Rig.ID, 0, 0);
    private static final Taken TAKEN = new Taken(FIRST, 0, "w");
    private static final Failed FAILED = new Failed(FIRST, 0, 0, "no", 0);
    private static final Upgraded UPGRADED = new Upgraded(0, 0);

    private final Rig rig = new Rig(2, Ordering.KEY, 2);

    /** Instance 0 is ready, instance 1 has an oversize event, and offsets 2 and 3 are undecided. */
    PipelineInvariantsTest() {
        rig.start(0);
        rig.start(0, 0, 0, true);
        rig.step(new PipelineInput.RangeUndecided(Rig.ID, 2, 4));
        rig.seal();
    }

    @Test
    void termsAndDefinitions() {
        stops("term went back", new Begun(0, 0, 300));
        stops("not newer", new Defined(Rig.ID, "n/p", 1, rig.view().graph().spec(), null, 0, 0));
        stops("unknown pipeline", new Removed(Rig.ID), new Removed(Rig.ID));
        stops("does not change", new PauseChanged(Rig.ID, false));
        stops("a second upgrade", UPGRADED, UPGRADED);
    }

    @Test
    void starts() {
        InputEvent event = new InputEvent(4, 0, 0, 0, false, 0, 0);
        stops("an empty range", new Started(Rig.ID, 0, 4, 4, Reading.READ, List.of()));
        stops("not undecided", new Started(Rig.ID, 0, 5, 6, Reading.READ, List.of()));
        stops("not undecided", new Started(Rig.ID, 0, 2, 5, Reading.READ, List.of()));
        stops("was not read", new Started(Rig.ID, 0, 4, 5, Reading.LOST, List.of(event)));
        stops("two instances", new Started(Rig.ID, 0, 4, 5, Reading.READ, List.of(event, event)));
        stops("no delay ends", new Woken(Rig.ID, 5_000, 0));
        stops("before the upgrade", new Unmatched(Rig.ID, 1));
        stops("a count of 0", UPGRADED, new Unmatched(Rig.ID, 0));
    }

    @Test
    void attempts() {
        stops("is not READY", TAKEN, TAKEN);
        stops("is not TAKEN", new GivenUp(FIRST, 0, 0, "no"));
        stops("has no stage 2", new Taken(new Ref(Rig.ID, 0, 2), 0, "w"));
        stops("0 outputs instead of 1", TAKEN, new Completed(FIRST, 0, 0, List.of()));
        stops("the last of 3 attempts", TAKEN, FAILED, TAKEN, FAILED, TAKEN, FAILED);
        stops("no batch", new Placed(Rig.TARGET, OptionalLong.of(0)));
    }

    @Test
    void ordersAndHistory() {
        stops("RERUN of an instance that is RUNNING", order(Order.RERUN, 0));
        stops("no parked stage", order(Order.RETRY, 0));
        stops("without its event", order(Order.RETRY, 1));
        stops("unknown instance", new Moved(Rig.ID, 2));
        stops("before the upgrade", new Forgotten(Rig.ID, 0));
        stops("a history of 0", UPGRADED, new Forgotten(Rig.ID, 0));
    }

    private static Ordered order(Order order, long offset) {
        return new Ordered(order, Rig.ID, offset, OptionalInt.empty(), 0, "me");
    }

    private void stops(String message, PipelineEntry... entries) {
        PipelineMachine follower = rig.replay(PipelineMachine.create(), 0);
        ByteBuffer record = ByteBuffer.wrap(PipelineLogCodec.encode(List.of(), List.of(entries)));
        assertThatThrownBy(() -> follower.replay(record, rig.log.size()))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(message);
    }
}
