package io.hadron.raft.host;

import static io.hadron.raft.controller.ControllerCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.raft.transport.PlayedVoters;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node stops whatever its log is doing. */
@Timeout(120)
class LogInsideTest {
    @TempDir Path dir;

    private final CompletableFuture<Void> evicts = new CompletableFuture<>();
    private final CompletableFuture<Boolean> gotLock = new CompletableFuture<>();

    @Test
    void aStopDoesNotDeadlockWithAnEviction() throws Exception {
        try (var voters = new PlayedVoters(dir, PlayedVoters.NEVER)) {
            var log = (RaftLogBase) voters.division.getRaftLog();
            Field field = LogInside.field("cacheEviction");
            ((AwaitToRun) field.get(log)).close();
            AwaitToRun eviction = new AwaitToRun("late", () -> lockAtTheStop(log)).start();
            field.set(log, eviction);
            await(
                    "an eviction",
                    () -> {
                        eviction.signal();
                        return evicts.isDone();
                    });
        }

        assertThat(gotLock).isCompletedWithValue(true);
    }

    /** Ratis's own eviction would wait for the lock forever. */
    private void lockAtTheStop(RaftLogBase log) {
        evicts.complete(null);
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
        try (AutoCloseableLock lock =
                log.tryWriteLock(TimeDuration.valueOf(20, TimeUnit.SECONDS))) {
            gotLock.complete(lock != null);
        } catch (InterruptedException e) {
            gotLock.completeExceptionally(e);
        }
        Thread.currentThread().interrupt();
    }
}
