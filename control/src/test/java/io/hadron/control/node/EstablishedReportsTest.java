package io.hadron.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // timers are never cancelled
class EstablishedReportsTest {
    private static final NodeId SELF = new NodeId(1);

    private record Sent(MetadataCommand command, CompletableFuture<SubmitResult> answer) {}

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private final EstablishedReports reports =
            new EstablishedReports(
                    SELF,
                    this::submit,
                    new TermRequests(
                            SELF,
                            this::submit,
                            () -> {
                                throw new IllegalStateException("nobody asks for the metadata");
                            },
                            (delayMs, action) ->
                                    timer.schedule(
                                            action,
                                            delayMs,
                                            java.util.concurrent.TimeUnit.MILLISECONDS)),
                    (group, answer) -> {},
                    (delayMs, action) ->
                            timer.schedule(
                                    action, delayMs, java.util.concurrent.TimeUnit.MILLISECONDS));

    private CompletionStage<SubmitResult> submit(MetadataCommand command) {
        Sent now = new Sent(command, new CompletableFuture<>());
        sent.add(now);
        return now.answer();
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    private static MetadataCommand report(GroupTerm... terms) {
        return new MetadataCommand.ReportEstablished(SELF, List.of(terms));
    }

    private static GroupTerm term(long group, long term) {
        return new GroupTerm(new ControlGroupId(group), term);
    }

    /** As many commands as may be under way, each with a group of its own, from 1 on. */
    private List<Sent> busy() throws InterruptedException {
        List<Sent> all = new ArrayList<>();
        for (int group = 1; group <= EstablishedReports.MOST_COMMANDS; group++) {
            reports.established(group, 5);
            all.add(take());
        }
        return all;
    }

    @Test
    void whatIsReadyLaterDoesNotWaitForTheFirstAnswer() throws InterruptedException {
        List<Sent> all = busy();
        assertThat(all.getFirst().command()).isEqualTo(report(term(1, 5)));
        assertThat(all.getLast().command())
                .isEqualTo(report(term(EstablishedReports.MOST_COMMANDS, 5)));
    }

    @Test
    void aGroupWaitsOnceHoweverOftenItReports() throws InterruptedException {
        Sent first = busy().getFirst();
        for (int i = 0; i < 1_000; i++) { // the controller has no leader for a long time
            reports.established(1, 5);
            reports.established(2, 5);
            reports.established(9, 3);
        }
        reports.established(2, 6);
        reports.established(2, 5);
        assertThat(reports.waiting()).as("1 has been asked for").isEqualTo(2);
        assertThat(sent).isEmpty();
        first.answer().complete(new SubmitResult.Unavailable("no leader"));
        assertThat(take().command()).isEqualTo(report(term(9, 3), term(2, 6), term(1, 5)));
        assertThat(reports.waiting()).isZero();
    }

    private Sent take() throws InterruptedException {
        Sent next = sent.poll(30, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }
}
