package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.core.pipeline.copy.StateExport;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.view.InstanceFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies and searches of many rows take little heap, and few reads at a time. */
class LargeCopyTest {
    private static final int COUNT = 20_000;

    /** Still too many rows for two pages of a copy. */
    private static final int FEWER = 5_000;

    private final RowRig source = RowRig.begun("approval await=approved", "ship after=approval");
    private final RowRig target = RowRig.begun("other");
    private final Standby link = new Standby(source, target);

    private void fill(int count) {
        for (int key = 1; key <= count; key++) {
            source.start(key);
        }
        source.checkpoint();
        link.afterPiece =
                () -> {
                    assertThat(target.view().stagedBytes()).isLessThan(3 << 19);
                    target.checkpoint();
                };
    }

    private void round() {
        link.connect();
        link.freeze();
        for (boolean more = true; more; ) {
            more = link.page();
        }
        while (target.view().isMerging()) {
            link.merge(Integer.MAX_VALUE);
            assertThat(target.view().counts().open() - target.view().rows()).isLessThan(COUNT / 2);
            target.checkpoint();
            target.failOver();
        }
    }

    @Test
    @Tag("slow")
    void allComeAndGoInPieces() {
        fill(COUNT);
        round();
        assertThat(target.view().rows()).isEqualTo(COUNT);
        assertThat(target.read(target.instance(4_711).root())).isEqualTo("event 4711");

        for (int offset = 1; offset < COUNT; offset++) {
            source.order(PipelineEntry.Order.CANCEL, offset, "");
        }
        round();
        assertThat(target.view().counts().open()).isOne();
        assertThat(Standby.sight(target)).isEqualTo(Standby.sight(source));
    }

    @Test
    void aPromotionDropsAnUnfinishedRoundWithItsRowsAndItsLog() {
        fill(FEWER);
        link.connect();
        link.page();
        link.page();
        assertThat(target.disk.keys()).isNotEmpty();
        link.promote();
        target.checkpoint();
        assertThat(target.disk.keys()).isEmpty();
        assertThat(target.machine.neededFrom()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Tag("slow")
    void anAbsentReaderCostsLittleHeapForEachChange() {
        fill(COUNT);
        StateExport export = source.machine.startExport(Rig.ID);
        while (export.read(CopyPage.BODY_BYTES).hasMore()) {
            export.pageRead();
        }
        while (source.view().flowCounts().waiting() > 0) {
            source.pass(FlowRig.WAIT_MS);
        }
        source.checkpoint();
        assertThat(export.heapBytes()).isBetween(1L, 2L * COUNT);
        assertThat(export.canFreeze(1 << 20)).isFalse();
        assertThat(export.canFreeze(1 << 30)).isTrue();
    }

    @Test
    void aSearchPassesOverRowsThatCannotMatch() {
        fill(FEWER);
        source.order(PipelineEntry.Order.CANCEL, 7, "");
        OptionalLong any = OptionalLong.empty();
        assertThat(found(new InstanceFinder(false, OptionalLong.of(43), "", "")))
                .containsExactly(42L);
        assertThat(found(new InstanceFinder(true, OptionalLong.of(43), "", ""))).isEmpty();
        assertThat(found(new InstanceFinder(false, any, "CANCELLED", ""))).containsExactly(7L);
        assertThat(found(new InstanceFinder(false, any, "", "ship"))).hasSizeLessThan(2);
        assertThat(found(new InstanceFinder(false, any, "WAITING", "approval"))).hasSize(FEWER);
    }

    private List<Long> found(InstanceFinder finder) {
        List<Long> up = new ArrayList<>();
        finder.offsets(source.view(), 0, false).forEachRemaining(up::add);
        assertThat(finder.offsets(source.view(), Long.MAX_VALUE, true))
                .toIterable()
                .isEqualTo(up.reversed());
        return up;
    }
}
