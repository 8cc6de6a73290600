package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.storage.memory.MemoryDisk;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PullingTest {
    private static final ObjectId GROUP = new ObjectId(9);

    /** Without reports of takes, each push waits for its commit, so all are decided first. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void demandsWaitForAFullSocketAndAreNotLost(boolean reportsTakes) throws InterruptedException {
        FakeDirectory groups = new FakeDirectory();
        groups.groups.put(
                GROUP, new GroupSettings(100_000, 10, Backoff.DEFAULT, null, 0, 1_000_000));
        try (PartitionBench bench = new PartitionBench(new MemoryDisk(), groups, 1)) {
            bench.until(() -> bench.consumers.machine().groups().contains(GROUP));
            for (int channel = 100; channel < 105; channel++) {
                pullTwo(bench, channel, reportsTakes);
            }
            bench.session.reading = new CompletableFuture<>();
            bench.produce(10, 1_000, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.session.delivered() > 0);
            assertThat(bench.session.delivered()).isEqualTo(2);

            bench.session.reading.complete(null);
            bench.until(() -> bench.session.delivered() == 10);
        }
    }

    private static void pullTwo(PartitionBench bench, long channel, boolean reportsTakes) {
        ChannelTable table = bench.consumers.channels();
        var joining = new ChannelTable.Joining("m", 0, reportsTakes, true, 1 << 20);
        bench.on(() -> table.grant(table.open(bench.session.channel(channel), GROUP, joining), 2));
        bench.until(() -> bench.session.answered(channel));
    }
}
