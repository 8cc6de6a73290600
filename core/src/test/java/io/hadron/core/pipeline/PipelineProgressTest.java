package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineWorkers;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineProgress;
import io.hadron.core.pipeline.state.PipelineSnapshotReader;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PipelineProgressTest {
    private static final PipelineProgress SAVED =
            new PipelineProgress(9, new TreeMap<>(Map.of(2L, 4L)), new TreeMap<>(Map.of(0L, 50L)));

    private final Rig rig = new Rig(10, Ordering.NONE, 10);

    @Test
    void anInstanceIsUnfinishedUntilItsOutputsArePlaced() {
        rig.start(1);
        rig.join("a", 1);
        rig.join("b", 1);
        rig.complete(rig.offer().getFirst());
        rig.complete(rig.offer().getFirst());
        rig.start(2);

        assertThat(rig.phases()).containsExactly(InstancePhase.DONE, InstancePhase.RUNNING);
        assertThat(rig.view().unfinishedInstances(0, 10)).containsExactly(0L, 1L);
        rig.placeAll();
        assertThat(rig.view().unfinishedInstances(0, 10)).containsExactly(1L);
    }

    @Test
    void eachRestoreKeepsTheEarlierKeysInLogAndSnapshot() {
        rig.step(new PipelineInput.Restore(Rig.ID, SAVED.endingAt(10, 60).endingAt(20, 70), 3));
        rig.failOver();
        rig.seal();
        byte[] snapshot = Rig.snapshot(rig.machine);
        PipelineState state =
                PipelineSnapshotReader.decode(ByteBuffer.wrap(snapshot), Rows.none(), _ -> {});
        PipelineView view = new PipelinesView(state, new PipelineWorkers(state)).pipeline(Rig.ID);

        assertThat(snapshot).startsWith(3).endsWith(3, 0, 50, 10, 60, 20, 70);
        assertThat(view.keyIds()).isEqualTo(Map.of(0L, 50L, 10L, 60L, 20L, 70L));
        assertThat(view.head()).isEqualTo(9);
        assertThat(view.undecided()).isEqualTo(Map.of(2L, 4L));
        assertThat(view.counts().lost()).isEqualTo(3);
        LongStream.rangeClosed(9, 20).forEach(rig::start);
        assertThat(LongStream.of(9, 10, 19, 20).map(offset -> rig.view().key(offset, "a").id()))
                .containsExactly(50L, 60L, 60L, 70L);
    }

    @Test
    void theEntryKeepsItsBytes() {
        List<PipelineEntry> entries =
                List.of(new PipelineEntry.Restored(Rig.ID, SAVED.endingAt(3, 60), 5));
        byte[] bytes = {'p', 0, 0, 0, 0, 16, 7, 3, 1, 2, 3, 2, 0, 50, 3, 60, 5};
        assertThat(PipelineLogCodec.encode(List.of(), entries)).isEqualTo(bytes);
        assertThat(PipelineLogCodec.entries(ByteBuffer.wrap(bytes))).isEqualTo(entries);
    }
}
