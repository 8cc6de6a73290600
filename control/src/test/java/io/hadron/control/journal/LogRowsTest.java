package io.hadron.control.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.LogSizes;
import io.hadron.control.shard.HeapAccount;
import io.hadron.core.rows.RowBudget;
import org.junit.jupiter.api.Test;

class LogRowsTest {
    @Test
    void aLargeSnapshotAmongManyPartitionsIsNotWrittenForAFewRows() {
        LogSizes sizes = LogSizes.ofHeap(1 << 30);
        HeapAccount heap = new HeapAccount();
        heap.addPipelines(1_000);
        long snapshot = 20 << 20;

        RowBudget large = LogRows.budget(sizes, heap, snapshot);

        assertThat(large.dueBytes()).isBetween(snapshot / 2, snapshot);
        assertThat(large.stepBytes()).isBetween(snapshot / 2, snapshot);
        assertThat(LogRows.budget(sizes, heap, 1_000).dueBytes()).isLessThan(64 << 10);
    }
}
