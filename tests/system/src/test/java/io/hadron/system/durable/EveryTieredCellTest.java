package io.hadron.system.durable;

import org.junit.jupiter.api.Tag;

/** Plays every cell on streams whose records have moved to the tier before the hazard comes. */
@Tag("slow")
@Tag("campaign")
class EveryTieredCellTest extends EveryCellTest {
    @Override
    boolean isTiered() {
        return true;
    }

    /** This is no test here, since a compacted stream cannot be tiered. */
    @Override
    void compaction() {}
}
