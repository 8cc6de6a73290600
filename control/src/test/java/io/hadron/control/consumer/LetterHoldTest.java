package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Verdict;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * While a backup has its hold, the letters in the target are exactly the finished messages. A hold
 * lasts two seconds of the real clock.
 */
@Tag("slow")
class LetterHoldTest extends OnePartition {
    private static final long HOLDER = 7;

    @AutoClose private final PartitionBench bench = bench(true);
    private final List<ProduceAnswer> sent = new CopyOnWriteArrayList<>();
    private long member;

    @BeforeEach
    void deliverFive() {
        bench.directory.deadLetters =
                (_, call) -> {
                    call.release().run();
                    sent.add(call.answer());
                };
        member = holdFive(bench);
    }

    private void rejectAll() {
        settle(
                bench,
                member,
                1,
                SettleRequest.newBuilder()
                        .addSettlements(
                                whole(bench.session.deliveries().getFirst())
                                        .setVerdict(Verdict.REJECT)));
        awaitCommit();
    }

    private void awaitCommit() {
        CompletableFuture<Boolean> committed = new CompletableFuture<>();
        bench.on(() -> bench.consumers.whenCommitted(() -> committed.complete(true)));
        bench.until(committed::isDone);
    }

    /** The result is "done", or the message of a failure. */
    private CompletableFuture<String> ask(Consumer<Reply<Long>> call) {
        CompletableFuture<String> result = new CompletableFuture<>();
        Reply<Long> reply =
                Reply.of(_ -> result.complete("done"), why -> result.complete(why.getMessage()));
        bench.on(() -> call.accept(reply));
        awaitCommit();
        return result;
    }

    private CompletableFuture<String> hold(long holder) {
        return ask(reply -> bench.consumers.holdLetters(holder, reply));
    }

    private CompletableFuture<String> release(long holder) {
        return ask(reply -> bench.consumers.releaseLetters(holder, reply));
    }

    private ProduceAnswer attempt(int index) {
        bench.until(() -> sent.size() > index);
        return sent.get(index);
    }

    private long unfinished() {
        return bench.ask(() ->
                Objects.requireNonNull(bench.consumers.machine().progress(GROUP))
                        .unfinished()
                        .count());
    }

    @Test
    void aNewLetterWaitsForTheLastOfTwoBackups() {
        assertThat(hold(HOLDER)).isCompletedWithValue("done");
        rejectAll();
        assertThat(hold(HOLDER + 1)).isCompletedWithValue("done");
        assertThat(release(HOLDER)).isCompletedWithValue("done");
        assertThat(sent).isEmpty();
        assertThat(unfinished()).isEqualTo(5);

        assertThat(release(HOLDER + 1)).isCompletedWithValue("done");
        attempt(0).acked(0, 1, false);
        bench.until(() -> sent.size() == 2);
    }

    @Test
    void aHoldAwaitsEveryLetterThatAnEarlierLeaderMayHaveSent() {
        rejectAll();
        CompletableFuture<String> held = hold(HOLDER);
        attempt(0).acked(0, 1, true);
        ProduceAnswer second = attempt(1);
        assertThat(held).isNotDone();

        second.acked(1, 1, false);
        bench.until(held::isDone);
        awaitCommit();

        assertThat(held).isCompletedWithValue("done");
        assertThat(sent).hasSize(2);
        assertThat(unfinished()).isEqualTo(3);
    }

    @Test
    void aRejectedLetterStopsNoBackup() {
        rejectAll();
        CompletableFuture<String> held = hold(HOLDER);
        attempt(0).failed(Failures.of(ErrorCode.UNAVAILABLE, "no way in"));
        bench.until(held::isDone);

        assertThat(held).isCompletedWithValue("done");
        assertThat(unfinished()).isEqualTo(5);
        assertThat(release(HOLDER)).isCompletedWithValue("done");
        bench.until(() -> sent.size() == 2);
    }

    @Test
    void aForgottenHoldLetsTheLettersGoAndSpoilsItsCut() {
        assertThat(hold(HOLDER)).isCompletedWithValue("done");
        rejectAll();
        bench.until(() -> sent.size() == 1);
        assertThat(release(HOLDER)).isCompletedWithValue("the hold on dead letters has expired");
    }
}
