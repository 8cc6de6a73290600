package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.storage.memory.MemoryDisk;
import org.junit.jupiter.api.Test;

class DeliveredBytesTest {
    private static final ObjectId GROUP = new ObjectId(9);

    @Test
    void deliveriesFromOneBatchCountItsBytesOnce() throws InterruptedException {
        FakeDirectory groups = new FakeDirectory();
        groups.groups.put(
                GROUP, new GroupSettings(100_000, 10, Backoff.DEFAULT, null, 0, 1_000_000));
        try (PartitionBench bench = new PartitionBench(new MemoryDisk(), groups, 1)) {
            for (int channel = 100; channel < 105; channel++) {
                bench.subscribe(GROUP, channel, 2);
            }

            bench.produce(10, 1_000, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.session.delivered() == 10);

            assertThat(bench.session.deliveries()).hasSizeGreaterThanOrEqualTo(5);
            assertThat(bench.deliveredBytes.get()).isBetween(10_000L, 10_500L);
        }
    }
}
