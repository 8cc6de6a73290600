package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.core.pipeline.copy.CopyPageQueue;
import io.hadron.core.pipeline.copy.StateExport;
import io.hadron.core.pipeline.copy.StateImport;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineSnapshotReader;
import io.hadron.core.pipeline.state.PortableRow;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A following pipeline with its own log and revision, and the link that fills it. */
final class Standby {
    final FlowRig rig;
    int pageBytes = CopyPage.BODY_BYTES;
    Runnable afterPiece = () -> {};
    long bytes;

    private final Rig source;
    private PipelineMachine exporting;
    private PipelineMachine importing;
    private StateExport export;
    private StateImport pages;

    Standby(Rig source) {
        this(source, new FlowRig("other"));
    }

    Standby(Rig source, FlowRig rig) {
        this.rig = rig;
        this.source = source;
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        rig.step(new PipelineInput.Follow(Rig.ID));
    }

    /** Begins new sessions after a change of either leader. Returns true if it did. */
    boolean connect() {
        if (source.machine.equals(exporting) && rig.machine.equals(importing)) {
            return false;
        }
        close();
        exporting = source.machine;
        importing = rig.machine;
        export = exporting.startExport(Rig.ID);
        pages = importing.startImport(Rig.ID);
        return true;
    }

    void close() {
        if (export != null) {
            export.close();
        }
    }

    /** Returns whether there are more pages. */
    boolean page() {
        source.seal();
        CopyPageQueue.Draft draft = export.read(pageBytes);
        assertThat(draft.blobs())
                .as("the log keeps the payloads")
                .allMatch(blob -> blob.logOffset() >= exporting.neededFrom());
        ByteBuffer page =
                draft.encode(
                        draft.blobs().stream().map(blob -> Rig.bytes(source.read(blob))).toList());
        export.pageRead();
        bytes += page.remaining();
        if (page.hasRemaining()) {
            assertThat(pages.take(CopyPage.decode(page), _ -> true)).isNull();
            rig.seal();
            afterPiece.run();
            while (pages.isBusy()) {
                assertThat(pages.goOn()).isNull();
                rig.seal();
                afterPiece.run();
            }
        }
        return draft.hasMore();
    }

    boolean freeze() {
        source.seal();
        return export.freeze(source.view().head());
    }

    void merge(int most) {
        if (rig.view().isMerging()) {
            rig.step(new PipelineInput.MergeCopy(Rig.ID, most));
        }
    }

    /** Copies a whole round, and returns whether it had changes. */
    boolean round() {
        connect();
        boolean changed = freeze();
        boolean more;
        do {
            merge(Integer.MAX_VALUE);
            more = page();
        } while (more);
        merge(Integer.MAX_VALUE);
        return changed;
    }

    void promote() {
        close();
        rig.now = source.now;
        rig.step(new PipelineInput.TakeOverCopy(Rig.ID, (_, _) -> Optional.of(Rig.TARGET)));
        rig.seal();
    }

    /** Returns all that a reader sees of a pipeline, with the payloads. */
    static String sight(Rig of) {
        of.seal();
        PipelineView view = of.view();
        PartitionPipeline stored =
                PipelineSnapshotReader.decode(
                                ByteBuffer.wrap(
                                        of instanceof RowRig rows
                                                ? rows.flat()
                                                : Rig.snapshot(of.machine)),
                                Rows.none(),
                                _ -> {})
                        .require(Rig.ID);
        List<Object> all =
                new ArrayList<>(
                        List.of(
                                view.head(),
                                view.counts(),
                                view.flowCounts(),
                                view.isPaused(),
                                view.keyIds(),
                                view.waits().nextEndMs(),
                                view.copySummary().unplaced(),
                                CopyItem.encode(stored.triggerIds::write).hashCode(),
                                CopyItem.encode(stored.strays()::write).hashCode()));
        view.instances(0, false)
                .forEach(each -> {
                    PipelineInstance instance = stored.instances.get(each.offset());
                    all.addAll(
                            List.of(
                                    "\n",
                                    each.offset(),
                                    each.phase(),
                                    each.run(),
                                    each.graph().revision(),
                                    each.behind(),
                                    view.key(each.offset(), "s0"),
                                    each.isCancelling(),
                                    each.stages(),
                                    each.notes(),
                                    instance.blobs().stream().map(of::read).toList(),
                                    PortableRow.of(instance).bytes().hashCode()));
                });
        return all.toString();
    }
}
