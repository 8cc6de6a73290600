package io.hadron.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ConfirmPurges;
import io.hadron.core.cluster.MetadataOutcome.PurgesConfirmed;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Tombstone.Purge;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaPurgesTest {
    private static final NodeId SELF = new NodeId(1);
    private static final SubmitResult DONE = new SubmitResult.Done(new PurgesConfirmed(0));

    private record Sent(MetadataCommand command, CompletableFuture<SubmitResult> answer) {}

    private final Deque<Sent> sent = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final ReplicaPurges purges =
            new ReplicaPurges(
                    SELF,
                    command -> {
                        sent.add(new Sent(command, new CompletableFuture<>()));
                        return sent.getLast().answer();
                    },
                    (_, action) -> timers.add(action));

    private static List<Purge> range(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(group -> new Purge(new ObjectId(1), new ControlGroupId(group), SELF))
                .toList();
    }

    private void answer(List<Purge> expected, SubmitResult result) {
        assertThat(sent).extracting(Sent::command).containsExactly(new ConfirmPurges(expected));
        sent.remove().answer().complete(result);
    }

    @Test
    void thousandsOfPartitionsTakeFourCommands() {
        range(1, 5_000).forEach(purge -> purges.confirm(List.of(purge)));

        answer(range(1, 1), DONE);
        answer(range(2, 2_001), DONE);
        answer(range(2_002, 4_001), DONE);
        answer(range(4_002, 5_000), DONE);
        assertThat(sent).isEmpty();
    }

    @Test
    void aFailedCommandIsRepeatedAfterAPause() {
        purges.confirm(List.of());
        purges.confirm(range(1, 3));
        answer(range(1, 3), new SubmitResult.Unknown("no answer"));
        purges.confirm(range(4, 5));
        assertThat(sent).isEmpty();

        timers.remove().run();
        answer(range(1, 3), DONE);
        answer(range(4, 5), DONE);
        purges.confirm(range(6, 6));
        answer(range(6, 6), DONE);
    }
}
