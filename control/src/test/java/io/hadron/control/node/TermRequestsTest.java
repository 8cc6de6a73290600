package io.hadron.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.CaughtUp;
import io.hadron.core.cluster.MetadataCommand.ReportCaughtUp;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // timers are never cancelled
class TermRequestsTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final List<NodeId> ALL = List.of(ONE, TWO, THREE);
    private static final ControlGroupId GROUP = new ControlGroupId(4);

    private record Sent(MetadataCommand command, CompletableFuture<SubmitResult> answer) {}

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private final MetadataState state = state();
    private final TermRequests requests =
            new TermRequests(
                    ONE,
                    this::submit,
                    () -> state,
                    (delayMs, action) -> timer.schedule(action, delayMs, TimeUnit.MILLISECONDS));

    /** Three nodes are up, and node 1 leads a partition in term 7. */
    private static MetadataState state() {
        MetadataState started = MetadataState.genesis();
        for (NodeId node : ALL) {
            var start =
                    new MetadataCommand.NodeStarted(
                            new UUID(1, 1), node, "n:" + node, new UUID(2, node.value()), 1, 1_000);
            started = MetadataMachine.apply(started, started.version() + 1, start).state();
        }
        List<StateEntry> entries = new ArrayList<>(started.entries());
        entries.add(
                new StateEntry.ControlGroupEntry(
                        new ControlGroup(
                                GROUP,
                                ControlGroupKind.SPC,
                                new ObjectId(3),
                                0,
                                ALL,
                                ONE,
                                7,
                                7,
                                ALL,
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                null,
                                0,
                                null,
                                List.of())));
        return MetadataState.load(entries, started.version());
    }

    private CompletionStage<SubmitResult> submit(MetadataCommand command) {
        Sent now = new Sent(command, new CompletableFuture<>());
        sent.add(now);
        return now.answer();
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    private Sent next() throws InterruptedException {
        Sent next = sent.poll(30, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    private static StartTerms term(NodeId leader, NodeId... learners) {
        return new StartTerms(
                List.of(new TermChange(GROUP, 7, leader, ALL, List.of(learners), List.of())));
    }

    @Test
    void eachRequestAsksForItsTerm() throws InterruptedException {
        requests.newTerm(GROUP.value(), 6, THREE); // outdated, so not sent
        requests.newTerm(GROUP.value(), 7, TWO);
        assertThat(next().command()).isEqualTo(term(TWO));
        requests.withoutCounting(GROUP.value(), 7, THREE);
        assertThat(next().command()).isEqualTo(term(ONE, THREE));
        requests.withoutSelf(GROUP.value(), 7);
        assertThat(next().command()).isEqualTo(term(TWO, ONE));
        requests.anotherLeader(GROUP.value(), 7);
        assertThat(next().command()).isEqualTo(term(TWO));
        requests.caughtUp(GROUP.value(), 7, TWO);
        assertThat(next().command())
                .isEqualTo(new ReportCaughtUp(ONE, List.of(new CaughtUp(GROUP, 7, TWO))));
    }

    @Test
    void aRequestThatTheControllerDidNotTakeIsSentAgain() throws InterruptedException {
        requests.newTerm(GROUP.value(), 7, TWO);
        next().answer().complete(new SubmitResult.Unavailable("no leader"));
        assertThat(next().command()).isEqualTo(term(TWO));
    }
}
