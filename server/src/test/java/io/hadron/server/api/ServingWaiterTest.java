package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectRef;
import io.hadron.server.api.calls.ServingWaiter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A change of the schema meets a node that has just died. */
class ServingWaiterTest {
    private static final NodeId NODE = new NodeId(1);
    private static final MetadataView UP = Shop.STATE;
    private static final MetadataView DOWN =
            MetadataMachine.apply(
                            Shop.STATE,
                            Shop.STATE.version() + 1,
                            new NodesLost(List.of(new LostNode(NODE, 1)), List.of()))
                    .state();

    private interface Step {
        void run(ServingWaiter waiter) throws InterruptedException;
    }

    @Test
    void aChangeWaitsUntilALostNodeIsDown() {
        assertThat(waits(UP, waiter -> waiter.awaitDown(() -> List.of(NODE)))).isTrue();
        assertThat(waits(DOWN, waiter -> waiter.awaitDown(() -> List.of(NODE)))).isFalse();
        assertThat(waits(UP, waiter -> waiter.awaitDown(List::of))).isFalse();
    }

    @Test
    void theAnswerDoesNotWaitForAStreamWhoseNodesAreDown() {
        var stream = List.of(new ObjectRef(Kind.STREAM, "shop", "orders"));

        assertThat(waits(UP, waiter -> waiter.await(stream, 0))).isTrue();
        assertThat(waits(DOWN, waiter -> waiter.await(stream, 0))).isFalse();
    }

    /** Reading the metadata interrupts the thread, so a wait that follows ends at once. */
    private static boolean waits(MetadataView view, Step step) {
        try {
            step.run(
                    new ServingWaiter(() -> {
                        Thread.currentThread().interrupt();
                        return view;
                    }));
            return false;
        } catch (InterruptedException _) {
            return true;
        } finally {
            boolean _ = Thread.interrupted();
        }
    }
}
