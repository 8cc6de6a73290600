package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TaskKeysTest {
    private static final UUID WORK = new UUID(1, -2);
    private final Rig rig = cluster();

    private static Rig cluster() {
        Rig rig = new Rig();
        rig.define(10, Ordering.NONE, 10, true, List.of(Rig.stage("a", List.of(), "x", "y")));
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        return rig;
    }

    private static void start(Rig rig, long origin, @Nullable UUID work) {
        long at = rig.view().head();
        var event = new InputEvent(at, 0, 0, 0, false, 1, 0).with(new EventIdentity(origin, work));
        rig.step(
                new PipelineInput.RangeRead(
                        Rig.ID, at, at + 1, List.of(event), List.of(Rig.bytes("e")), 0));
    }

    private List<String> offeredKeys() {
        return rig.offer().stream().map(task -> task.key().text(3, task.run(), -1)).toList();
    }

    private void joinReleasedWorker() {
        rig.step(new PipelineInput.WorkerJoined(Rig.ID, "a", "old", 9, true));
    }

    private static List<UUID> madeIds(Rig rig) {
        List<UUID> ids = new ArrayList<>();
        rig.machine
                .view()
                .lanes()
                .forEach(lane ->
                        lane.batches()
                                .forEach(batch ->
                                        batch.outputs()
                                                .forEach(output ->
                                                        ids.add(
                                                                Objects.requireNonNull(
                                                                        output.work())))));
        return ids;
    }

    private static List<UUID> outputIds(long origin, int offset, @Nullable UUID work) {
        Rig other = cluster();
        other.unmatched(offset);
        start(other, origin, work);
        other.join("a", 1);
        other.offer().forEach(other::complete);
        other.failOver();
        return madeIds(other);
    }

    @Test
    void aKeyRestsOnTheWorkOrTheOriginOrThePipeline() {
        rig.start(0);
        start(rig, 55, null);
        start(rig, 55, WORK);
        rig.failOver();
        rig.join("a", 9);
        assertThat(offeredKeys())
                .containsExactly("n/p@7/3/0/a", "n/p@55/3/1/a", "n/p@" + WORK + "/a");
    }

    @Test
    void aRedrivenEventHasTheKeysAndTheOutputsOfItsOriginal() {
        // The record with the origin 55, at offset 0 of partition 3.
        UUID original = UUID.fromString("80000000-0000-0037-4003-000000000000");
        start(rig, 55, null);
        start(rig, 56, original);
        rig.join("a", 9);
        assertThat(offeredKeys()).containsExactly("n/p@55/3/0/a", "n/p@55/3/0/a");
        assertThat(new EventIdentity(56, original).renewed(6).cause(1))
                .isEqualTo(new EventIdentity(55, null).renewed(6).cause(0));
    }

    @Test
    void outputsHaveEqualIdsOnlyForEqualWork() {
        assertThat(outputIds(55, 1, null))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .isEqualTo(outputIds(55, 1, null))
                .doesNotContainAnyElementsOf(outputIds(56, 1, null))
                .doesNotContainAnyElementsOf(outputIds(55, 2, null));
        assertThat(outputIds(55, 1, WORK))
                .isEqualTo(outputIds(56, 2, WORK))
                .doesNotContainAnyElementsOf(outputIds(55, 1, new UUID(1, 3)));
    }

    @Test
    void eachDeadLetterAndEachRerunMakesNewIds() {
        start(rig, 55, WORK);
        rig.join("a", 1);
        for (int letter = 0; letter < 2; letter++) {
            rig.fail(rig.offer().getFirst(), new RetryChoice.Never());
            rig.order(PipelineEntry.Order.REDRIVE, 0, "");
        }
        rig.offer().forEach(rig::complete);
        rig.order(PipelineEntry.Order.RERUN, 0, "");
        rig.offer().forEach(rig::complete);
        assertThat(madeIds(rig)).hasSize(6).doesNotHaveDuplicates();
    }

    @Test
    void aTaskKeepsTheKeyThatAReleasedWorkerHasBuilt() {
        start(rig, 55, new UUID(9, 9));
        joinReleasedWorker();
        assertThat(offeredKeys()).containsExactly("n/p@55/3/0/a");

        rig.failOver();
        start(rig, 55, WORK);
        rig.join("a", 9);
        assertThat(offeredKeys()).containsExactly("n/p@55/3/0/a", "n/p@" + WORK + "/a");
        assertThat(rig.view().key(0, "a").work()).isNull();
    }

    @Test
    void aReleasedWorkerPassesATaskWhoseKeyItCannotBuild() {
        start(rig, 55, WORK);
        rig.join("a", 9);
        List<String> first = offeredKeys();

        rig.failOver();
        start(rig, 55, new UUID(9, 9));
        joinReleasedWorker();
        assertThat(offeredKeys()).containsExactly("n/p@55/3/1/a");
        assertThat(rig.view().unservedStage()).isEqualTo("a");

        rig.join("a", 9);
        assertThat(rig.view().unservedStage()).isNull();
        assertThat(offeredKeys()).isEqualTo(first);
    }

    @Test
    void entriesAndIdsKeepTheirStoredForm() {
        var event = new InputEvent(0, 0, 0, 0, false, 0, 0).with(new EventIdentity(55, WORK));
        List<PipelineEntry> entries =
                List.of(
                        new PipelineEntry.Started(
                                Rig.ID, 9, 0, 1, PipelineEntry.Reading.READ, List.of(event)),
                        new PipelineEntry.KeysChosen(Rig.ID, "a", 1, true));
        byte[] record =
                HexFormat.of().parseHex("70000000000407090001000100000000040037010203370701610101");
        assertThat(PipelineLogCodec.encode(List.of(), entries)).isEqualTo(record);
        assertThat(PipelineLogCodec.entries(ByteBuffer.wrap(record))).isEqualTo(entries);
        assertThat(outputIds(55, 1, null))
                .map(UUID::toString)
                .containsExactly(
                        "c6761762-5fc9-3089-bdc0-0183755f56f5",
                        "a967032f-1b8b-3a06-9566-aea7c52fa4d4");
    }
}
