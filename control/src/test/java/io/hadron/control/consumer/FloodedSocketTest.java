package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.storage.memory.MemoryDisk;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FloodedSocketTest {
    private static final ObjectId GROUP = new ObjectId(9);

    @Test
    void messagesStayFreeAndTheWholeCreditComesBack() throws InterruptedException {
        FakeDirectory groups = new FakeDirectory();
        groups.groups.put(
                GROUP, new GroupSettings(100_000, 10, Backoff.DEFAULT, null, 0, 1_000_000));
        try (PartitionBench bench = new PartitionBench(new MemoryDisk(), groups, 1)) {
            bench.subscribe(GROUP, 100, 25);
            bench.session.reading = new CompletableFuture<>();
            bench.produce(10, 100, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.session.delivered() == 10);

            bench.produce(10, 100, AckLevel.MAJORITY, 10);
            bench.until(() -> bench.session.reading.getNumberOfDependents() > 0);
            assertThat(
                            bench.ask(() -> bench.consumers.machine().status(GROUP))
                                    .progress()
                                    .inFlight())
                    .isEqualTo(10);

            bench.session.reading.complete(null);
            bench.until(() -> bench.session.delivered() == 20);
            bench.produce(10, 100, AckLevel.MAJORITY, 20);
            bench.until(() -> bench.session.delivered() == 25);
        }
    }
}
