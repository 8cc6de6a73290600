package io.hadron.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.model.OffsetRanges;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CutTest {
    private static final Survey BEFORE = survey(1, 5);

    private static Survey survey(long revision, long term) {
        return survey(Map.of(7L, term), Map.of(1L, revision), 1L);
    }

    private static Survey survey(Map<Long, Long> terms, Map<Long, Long> revisions, Long... shared) {
        return new Survey(
                new TreeMap<>(terms), new TreeMap<>(revisions), new TreeSet<>(List.of(shared)));
    }

    /** The log ends at 100 at the cut, and at 200 after the copy. */
    private static Cut cut(long term, OffsetRanges open, long passEnd) {
        Cut cut = new Cut(BEFORE);
        for (; cut.step() != Cut.Step.CHECK; cut.advance()) {
            if (cut.step() == Cut.Step.READ_ENDS) {
                cut.ended(7, new PartitionEnd(term, 0, 100, open, 0, Marks.NONE, 0));
            } else if (cut.step() == Cut.Step.READ_PASSES) {
                cut.ended(
                        7,
                        new PartitionEnd(5, 0, 200, OffsetRanges.empty(), passEnd, Marks.NONE, 0));
            }
        }
        return cut;
    }

    @Test
    void aPassMayReachTheCutOrTheFirstOpenIntent() {
        var beyond = new Cut.Flaw.CompactedBeyond(7);
        assertThat(cut(5, OffsetRanges.empty(), 100).check(BEFORE)).isNull();
        assertThat(cut(5, OffsetRanges.empty(), 101).check(BEFORE)).isEqualTo(beyond);
        assertThat(cut(5, OffsetRanges.of(40, 42), 40).check(BEFORE)).isNull();
        assertThat(cut(5, OffsetRanges.of(40, 42), 41).check(BEFORE)).isEqualTo(beyond);
    }

    @Test
    void aLeaderThatWasDeposedBeforeOrDuringTheCutSpoilsIt() {
        var changed = new Cut.Flaw.TermChanged(7);
        assertThat(cut(4, OffsetRanges.empty(), 0).check(BEFORE)).isEqualTo(changed);
        assertThat(cut(5, OffsetRanges.empty(), 0).check(survey(1, 6))).isEqualTo(changed);
    }

    @Test
    void aNewSchemaOrControllerSpoilsTheCut() {
        Survey grown = survey(Map.of(7L, 5L, 8L, 1L), Map.of(1L, 1L, 2L, 1L), 1L, 2L);
        for (Survey after : List.of(survey(2, 5), grown, survey(Map.of(), Map.of()))) {
            assertThat(cut(5, OffsetRanges.empty(), 0).check(after))
                    .isEqualTo(new Cut.Flaw.SchemaChanged());
        }
    }

    @Test
    void aNewGroupOrJobLeavesTheCutWhole() {
        Cut cut = cut(5, OffsetRanges.empty(), 0);
        cut.answered(8, 1);
        assertThat(cut.check(survey(Map.of(7L, 5L, 8L, 1L), Map.of(1L, 1L, 2L, 1L), 1L))).isNull();
    }

    @Test
    void aConfirmedCutNeedsOnlyTheLeadersOfItsLateCopies() {
        Cut cut = cut(5, OffsetRanges.empty(), 0);
        cut.confirm(BEFORE);
        assertThat(cut.check(survey(2, 5))).isNull();
        assertThat(cut.check(survey(1, 6))).isEqualTo(new Cut.Flaw.TermChanged(7));
        assertThat(cut.check(survey(Map.of(), Map.of()))).isEqualTo(new Cut.Flaw.SchemaChanged());
    }
}
