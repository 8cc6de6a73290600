package io.hadron.testkit;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ClusterController;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** The cluster controller of a local broker: the metadata machine without a log. Thread-safe. */
final class LocalController implements ClusterController {
    static final NodeId SELF = new NodeId(1);

    private final InstantSource clock;
    private volatile MetadataState state = MetadataState.genesis();
    private BiConsumer<MetadataView, List<MetadataEvent>> listener = (_, _) -> {};

    LocalController(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void listen(BiConsumer<MetadataView, List<MetadataEvent>> events) {
        listener = events;
    }

    synchronized MetadataOutcome apply(MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        state = transition.state();
        listener.accept(state, transition.events());
        return transition.outcome();
    }

    @Override
    public CompletionStage<SubmitResult> submit(MetadataCommand command) {
        // Partitions compare the time of an object's creation with the broker's clock.
        MetadataCommand dated =
                command instanceof MetadataCommand.ApplyChangeSet set
                        ? new MetadataCommand.ApplyChangeSet(
                                set.changes(), set.fingerprint(), clock.millis())
                        : command;
        return CompletableFuture.completedFuture(new SubmitResult.Done(apply(dated)));
    }

    @Override
    public MetadataView current() {
        return state;
    }

    @Override
    public CompletionStage<MetadataView> fresh() {
        return CompletableFuture.completedFuture(state);
    }

    @Override
    public boolean awaitReady(Duration timeout) {
        return true;
    }

    @Override
    public boolean isLeader() {
        return true;
    }

    @Override
    public NodeId leader() {
        return SELF;
    }

    @Override
    public List<ControllerMember> members() {
        return List.of(new ControllerMember(SELF, "", ControllerMember.MemberRole.VOTER, true, 0));
    }

    @Override
    public CompletionStage<MembershipResult> addListener(NodeId node, String address) {
        return alone();
    }

    @Override
    public CompletionStage<MembershipResult> promote(NodeId node) {
        return alone();
    }

    @Override
    public CompletionStage<MembershipResult> demote(NodeId node) {
        return alone();
    }

    @Override
    public CompletionStage<MembershipResult> remove(NodeId node) {
        return alone();
    }

    @Override
    public CompletionStage<MembershipResult> yieldLeadership() {
        return alone();
    }

    private static CompletionStage<MembershipResult> alone() {
        return CompletableFuture.completedFuture(
                new MembershipResult.Refused("a local broker is one node"));
    }

    @Override
    public void processGone(NodeId node) {}

    @Override
    public void located(NodeId node, long session, String address) {}

    @Override
    public int port() {
        return 0;
    }

    @Override
    public void close() {}
}
