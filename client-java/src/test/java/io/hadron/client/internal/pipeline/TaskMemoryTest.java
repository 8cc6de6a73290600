package io.hadron.client.internal.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.pipeline.TaskMemory.Push;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskMemoryTest {
    private long now;
    private final TaskMemory.Budget budget = new TaskMemory.Budget(100);
    private final TaskMemory<String> worker = new TaskMemory<>(budget, () -> now);
    private final TaskMemory<String> other = new TaskMemory<>(budget, () -> now);
    private final List<String> recalled = new ArrayList<>();

    private Push push(TaskMemory<String> to, String channel, int bytes, boolean admitted) {
        assertThat(to.admits(channel, bytes)).isEqualTo(admitted);
        Push push = to.arrived(channel);
        if (!push.admitted()) {
            to.defer(channel, push, () -> recalled.add(channel));
        }
        return push;
    }

    @Test
    void partitionsTakeTurns() {
        Push first = push(worker, "a", 60, true);
        push(worker, "b", 60, false);
        assertThat(recalled).isEmpty();

        worker.release(first);
        push(worker, "a", 60, false);
        assertThat(recalled).containsExactly("b");
        worker.release(push(worker, "b", 60, true));
        assertThat(recalled).containsExactly("b", "a");
    }

    @Test
    void aLateAnswerHoldsNobodyUpAndIsStillTaken() {
        Push first = push(worker, "a", 60, true);
        push(worker, "b", 60, false);
        push(worker, "c", 60, false);
        worker.release(first);
        assertThat(recalled).containsExactly("b");

        now += TaskMemory.RESERVED_NANOS;
        worker.recall();
        assertThat(recalled).containsExactly("b", "c");
        push(worker, "b", 60, true);
        push(worker, "c", 60, false);
    }

    @Test
    void busyWorkersComeToEqualShares() {
        Push first = push(worker, "a", 50, true);
        push(worker, "a", 50, true);
        push(other, "b", 10, true);
        push(other, "b", 10, false);

        worker.release(first);
        push(worker, "a", 10, false);
        other.recall();
        assertThat(recalled).containsExactly("b");
    }

    @Test
    void aChannelThatEndsWithinAPushFreesItsBytes() {
        assertThat(worker.admits("a", 500)).isTrue();
        push(worker, "gone", 60, false);
        push(worker, "b", 60, false);
        worker.ended("gone");
        worker.ended("a");
        assertThat(recalled).containsExactly("b");
    }

    @Test
    void aClosedWorkerReturnsItsTasksAndItsBytesOnce() {
        Push running = push(worker, "a", 60, true);
        push(worker, "b", 60, false);
        worker.close();
        worker.release(running);
        push(worker, "c", 1, false);
        assertThat(recalled).containsExactly("b", "c");

        push(other, "d", 50, true);
        push(other, "d", 50, true);
        push(other, "d", 1, false);
    }
}
