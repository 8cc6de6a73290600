package io.hadron.system.durable;

import org.junit.jupiter.api.Tag;

/** Plays every cell on dense streams, where the first record of each fixture has offset 0. */
@Tag("slow")
@Tag("campaign")
class EveryDenseCellTest extends EveryCellTest {
    @Override
    boolean isDense() {
        return true;
    }
}
