package io.hadron.raft.transport;

import static io.hadron.raft.controller.ControllerCluster.await;
import static io.hadron.raft.transport.PlayedVoters.anyThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.raft.machine.SlowFlushes;
import java.io.IOException;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader reports a change as done when a follower confirms it, so no election may erase it. */
@Timeout(120)
class ConfirmedAppendsTest {
    private static final String APPEND = "RaftServerImpl.appendEntries";
    private static final String SEND = "GrpcServicesImpl.sendRequest";

    @TempDir Path dir;

    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private PlayedVoters voters;
    private long term;
    private TermIndex last;

    @BeforeEach
    void follow() throws Exception {
        voters = new PlayedVoters(dir, PlayedVoters.NEVER);
        voters.join();
        term = voters.term();
        last = voters.last();
    }

    @AfterEach
    void stop() {
        disk.complete(null);
        voters.close();
    }

    /**
     * Between accepting an entry and logging it, Ratis waits for the end of its own election. The
     * test holds the entry there.
     */
    @Test
    void noVoteIsGivenBetweenAcceptingAnEntryAndLoggingIt() throws Exception {
        var arrived = new CompletableFuture<Void>();
        var stands = new CompletableFuture<Boolean>();
        var network = new CompletableFuture<Boolean>();
        CodeInjectionForTesting.put(SEND, (_, _, _) -> network.join());
        CodeInjectionForTesting.put(APPEND, (_, _, _) -> arrived.complete(null) && stands.join());
        try {
            var append = inBackground(() -> voters.append(2, term + 1, last).get());
            arrived.get();
            assertThat(voters.cluster.raft(1).inside().standAfter(TimeDuration.ZERO)).isTrue();
            await("the election waits", () -> anyThread(ConfirmedAppendsTest::awaitsVotes));
            stands.complete(true);
            await("the entry is accepted", () -> voters.term() == term + 1);

            var vote = inBackground(() -> voters.getsVote(3, term + 2, last));
            await("the request", () -> vote.isDone() || anyThread(ConfirmedAppendsTest::isQueued));
            network.cancel(false);

            assertThat(append.get().getResult()).isNotEqualTo(AppendResult.INCONSISTENCY);
            assertThat(vote.get()).as("the vote for a node without the entry").isFalse();
        } finally {
            stands.complete(true);
            network.cancel(false);
            CodeInjectionForTesting.remove(APPEND);
            CodeInjectionForTesting.remove(SEND);
        }
    }

    private static boolean awaitsVotes(ThreadInfo thread) {
        return thread.getThreadName().contains("LeaderElection")
                && thread.getThreadState() == Thread.State.TIMED_WAITING;
    }

    private static boolean isQueued(ThreadInfo thread) {
        return String.valueOf(thread.getLockName()).startsWith("io.hadron.raft.transport.");
    }

    @Test
    void anEntryIsNotConfirmedAfterAVoteInANewerTerm() throws Exception {
        var answer = appendWhileTheDiskStalls();
        assertThat(voters.getsVote(3, term + 1, voters.last())).isTrue();
        disk.complete(null);

        assertThat(answer.get().getResult()).isEqualTo(AppendResult.NOT_LEADER);
        assertThat(answer.get().getTerm()).isEqualTo(term + 1);
    }

    @Test
    void anEntryThatArrivesTwiceIsNotConfirmedWithoutItsSync() throws Exception {
        Future<?> _ = appendWhileTheDiskStalls();
        var again = voters.append(2, term, last);
        disk.completeExceptionally(new IOException("power cut"));
        stopAfterTheFailure();

        assertThatThrownBy(again::get).isInstanceOf(ExecutionException.class);
    }

    @Test
    void anEntryThatReplacesATruncatedOneIsNotConfirmedWithoutItsSync() throws Exception {
        assertThat(voters.append(2, term, last).get().getResult()).isEqualTo(AppendResult.SUCCESS);
        Future<?> _ = appendWhileTheDiskStalls();
        var replacing = voters.append(3, term + 1, last);
        var again = voters.append(3, term + 1, last);
        // The log syncs only the last of several queued entries.
        Future<?> _ = voters.append(3, term + 1, voters.last());
        SlowFlushes.on(
                voters.cluster.machine(1),
                () -> CompletableFuture.failedFuture(new IOException("power cut")));
        disk.complete(null);
        stopAfterTheFailure();

        assertThatThrownBy(replacing::get).isInstanceOf(ExecutionException.class);
        assertThatThrownBy(again::get).isInstanceOf(ExecutionException.class);
    }

    @Test
    void anEntryThatReplacesATruncatedOneIsConfirmedAfterItsSync() throws Exception {
        Future<?> _ = appendWhileTheDiskStalls();
        var replacing = voters.append(3, term + 1, last);
        var next = voters.append(3, term + 1, voters.last());
        disk.complete(null);

        assertThat(replacing.get().getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(next.get().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    /** Returns when the log waits for {@link #disk}. */
    private Future<AppendEntriesReplyProto> appendWhileTheDiskStalls() throws Exception {
        var stalls = new CompletableFuture<Void>();
        SlowFlushes.on(
                voters.cluster.machine(1),
                () -> {
                    stalls.complete(null);
                    return disk;
                });
        var answer = voters.append(2, term, voters.last());
        stalls.get();
        return answer;
    }

    private void stopAfterTheFailure() throws Exception {
        await("the sync fails", () -> !voters.cluster.node(1).fatal.isEmpty());
        voters.close();
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}
