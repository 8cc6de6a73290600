package io.hadron.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StartRequestsTest {
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final List<RaiseStarts> commands = new ArrayList<>();
    private final Deque<CompletableFuture<SubmitResult>> open = new ArrayDeque<>();
    private final List<Boolean> answers = new ArrayList<>();
    private final StartRequests requests =
            new StartRequests(this::submit, (_, action) -> timers.add(action));

    private CompletableFuture<SubmitResult> submit(MetadataCommand command) {
        commands.add((RaiseStarts) command);
        open.add(new CompletableFuture<>());
        return open.getLast();
    }

    @Test
    void startsShareACommandAndOnlyAcceptedOnesAreConfirmed() {
        for (int group = 1; group <= 4; group++) {
            requests.send(new RaiseStarts.Start(new ControlGroupId(group), 1, 5), answers::add);
            while (!timers.isEmpty()) {
                timers.remove().run();
            }
        }
        open.remove().complete(new SubmitResult.Unknown("no answer"));
        timers.remove().run();
        var outcome =
                new MetadataOutcome.EstablishedReported(List.of(new ControlGroupId(3)), List.of());
        open.remove().complete(new SubmitResult.Done(outcome));

        assertThat(commands).map(command -> command.starts().size()).containsExactly(1, 3);
        assertThat(answers).containsExactly(false, false, true, false);
    }
}
