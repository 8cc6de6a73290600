package io.hadron.raft.host;

import static io.hadron.raft.controller.ControllerCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.controller.Wishes;
import io.hadron.raft.transport.PlayedVoters;
import java.io.IOException;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node never forgets a vote, and a failed write of one does not end its elections. */
@Timeout(120)
class VoteFileTest {
    @TempDir Path dir;

    private static Path file(PlayedVoters voters) {
        Path folder = voters.division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        return folder.resolve("raft-meta");
    }

    /** Takes the names of the drafts, so that no vote can be written. */
    private static List<Path> block(Path file) throws IOException {
        return List.of(
                Files.createDirectory(file.resolveSibling("raft-meta.new")),
                Files.createDirectory(file.resolveSibling("raft-meta.tmp")));
    }

    @Test
    void theFolderIsSyncedBeforeAVoteIsGiven() throws Exception {
        try (var voters = new PlayedVoters(dir, PlayedVoters.NEVER);
                var recording = new Recording()) {
            voters.join();
            long term = voters.term() + 1;
            Path events = dir.resolve("events.jfr");
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            assertThat(voters.getsVote(3, term, voters.last())).isTrue();
            recording.dump(events);

            assertThat(file(voters)).content().contains("term=" + term, "votedFor=n3");
            assertThat(RecordingFile.readAllEvents(events))
                    .extracting(event -> event.getString("path"))
                    .contains(file(voters).getParent().toString());
        }
    }

    @Test
    void noVoteIsGivenThatCannotBeStored() throws Exception {
        try (var voters = new PlayedVoters(dir, PlayedVoters.NEVER)) {
            voters.join();
            long term = voters.term() + 1;
            List<Path> blocks = block(file(voters));
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> voters.getsVote(3, term, voters.last()))
                        .isInstanceOf(IOException.class);
            }
            for (Path block : blocks) {
                Files.delete(block);
            }
            assertThat(voters.getsVote(3, term, voters.last())).isTrue();

            voters.cluster.stop(1);
            voters.cluster.start(1, Mode.RESTART);
            var stored = voters.cluster.raft(1).inside().vote();
            assertThat(stored.getTerm()).isEqualTo(term);
            assertThat(stored.getVotedFor()).hasToString("n3");
        }
    }

    @Test
    void anElectionWritesNothingWhileAVoteIsBeingGiven() throws Exception {
        try (var voters = new PlayedVoters(dir, PlayedVoters.NEVER)) {
            long term = voters.term() + 1;
            assertThat(voters.heartbeat(2, term).get().getServerReply().getSuccess()).isTrue();
            long self = Thread.currentThread().threadId();

            // Votes are given under this lock.
            synchronized (voters.division) {
                assertThat(voters.cluster.raft(1).inside().standAfter(TimeDuration.ZERO)).isTrue();
                await(
                        "the election needs the lock",
                        () -> PlayedVoters.anyThread(thread -> isElectionBehind(thread, self)));
                assertThat(Files.readAllLines(file(voters))).contains("term=" + term);
            }

            assertThat(voters.cluster.leader()).isEqualTo(1);
            assertThat(Files.readAllLines(file(voters)))
                    .contains("term=" + (term + 1), "votedFor=n1");
        }
    }

    private static boolean isElectionBehind(ThreadInfo thread, long owner) {
        return thread.getThreadName().contains("LeaderElection")
                && thread.getThreadState() == Thread.State.BLOCKED
                && thread.getLockOwnerId() == owner
                && String.valueOf(thread.getLockName()).contains("RaftServerImpl");
    }

    @Test
    void aNodeStandsAgainAfterItCouldNotStoreItsOwnVote() throws Exception {
        try (var voters = new PlayedVoters(dir, Timing.SINGLE_NODE.electionTimeout())) {
            List<Path> blocks = block(file(voters));
            long deposed = voters.term() + 1;
            assertThatThrownBy(() -> voters.heartbeat(2, deposed).get())
                    .isInstanceOf(ExecutionException.class);

            await("a second election", () -> voters.term() >= deposed + 2);
            for (Path block : blocks) {
                Files.delete(block);
            }

            voters.cluster.run(voters.cluster.leader(), Wishes.nodeStarted(1));
            voters.cluster.assertNothingFatal();
        }
    }

    @Test
    void aNodeThatStoodWhileElectionsWerePausedStandsAgain() throws Exception {
        try (var voters = new PlayedVoters(dir, Timing.SINGLE_NODE.electionTimeout())) {
            RaftInside inside = voters.cluster.raft(1).inside();
            inside.pauseElections(true);
            var reply = voters.heartbeat(2, voters.term() + 1).get();
            assertThat(reply.getServerReply().getSuccess()).isTrue();
            await("a candidate", () -> voters.division.getInfo().isCandidate());

            inside.pauseElections(false);

            assertThat(voters.cluster.leader()).isEqualTo(1);
        }
    }
}
