package io.hadron.control.log;

import static io.hadron.control.log.RestlessLogs.LOGS_PER_PERIOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.shard.ThreadedShard;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStores;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestlessLogsTest {
    private static final int LOGS = LOGS_PER_PERIOD + 500;

    private final List<Integer> ticks = new ArrayList<>();
    private final CompletableFuture<Integer> ticksBeforeTask = new CompletableFuture<>();
    private final CompletableFuture<List<Integer>> twoRounds = new CompletableFuture<>();
    private final ThreadedShard shard =
            new ThreadedShard(
                    "ticks",
                    MemoryStores.fresh(new MemoryDisk(), twoRounds::completeExceptionally),
                    1,
                    twoRounds::completeExceptionally);

    @Test
    void manyLogsTakeTurnsAndLeaveTimeForMessages() throws Exception {
        RestlessLogs logs = new RestlessLogs(shard);
        try (shard) {
            shard.start();
            shard.execute(() -> IntStream.range(0, LOGS).forEach(log -> logs.add(() -> tick(log))));

            assertThat(twoRounds.get(1, TimeUnit.MINUTES))
                    .isEqualTo(IntStream.range(0, 2 * LOGS).mapToObj(i -> i % LOGS).toList());
            assertThat(ticksBeforeTask).isCompletedWithValue(LOGS_PER_PERIOD);
        }
    }

    private boolean tick(int log) {
        ticks.add(log);
        if (ticks.size() == 1) {
            shard.execute(() -> ticksBeforeTask.complete(ticks.size()));
        } else if (ticks.size() == 2 * LOGS) {
            twoRounds.complete(List.copyOf(ticks));
        }
        return true;
    }
}
