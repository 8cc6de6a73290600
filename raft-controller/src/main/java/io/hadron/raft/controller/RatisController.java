package io.hadron.raft.controller;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ClusterController;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerHooks;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.command.Requester;
import io.hadron.raft.command.Submitter;
import io.hadron.raft.disk.ControllerDirectory;
import io.hadron.raft.host.ApplyNudge;
import io.hadron.raft.host.RaftHost;
import io.hadron.raft.machine.ControllerStateMachine;
import io.hadron.raft.machine.MachineEvents;
import io.hadron.raft.machine.StateInstaller;
import io.hadron.raft.membership.ElectionWatch;
import io.hadron.raft.membership.LeaderWatch;
import io.hadron.raft.membership.Membership;
import io.hadron.raft.peer.LeaderLink;
import io.hadron.raft.peer.PeerAddresses;
import io.hadron.raft.peer.Peers;
import io.hadron.raft.peer.RaftView;
import io.hadron.raft.peer.VoterLinks;
import io.hadron.storage.MetadataStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster controller on Apache Ratis. */
public final class RatisController implements ClusterController, MachineEvents {
    private static final Logger LOG = LoggerFactory.getLogger(RatisController.class);

    /** Half of the time that the packaged service has for its stop. */
    private static final long CLOSE_SECONDS = 15;

    private final ControllerConfig config;
    private final ControllerDirectory directory;
    private final MetadataStore store;
    private final Consumer<Throwable> fatal;
    private final Readiness readiness;
    private final StateInstaller installer = new StateInstaller();
    private final ControllerStateMachine machine;
    private final RaftHost raft;
    private final PeerAddresses addresses;
    private final LeaderLink link;
    private final Requester requester;
    private final Submitter submitter;
    private final Membership membership;
    private final LeaderWatch watch;
    private final ApplyNudge nudge;
    private final ElectionWatch elections;
    private final VoterLinks voterLinks;
    private final AtomicBoolean closed = new AtomicBoolean();

    private RatisController(
            ControllerConfig config,
            ControllerDirectory directory,
            MetadataStore store,
            ControllerHooks hooks)
            throws IOException, ControllerStartException {
        this.config = config;
        this.directory = directory;
        this.store = store;
        this.fatal = once(hooks.fatal());
        this.readiness = new Readiness(hooks.duty());
        this.machine = new ControllerStateMachine(store, hooks.listener(), this, installer);
        directory.checkLog(machine.opened());
        this.raft = RaftHost.build(config, directory, machine);
        this.nudge = new ApplyNudge(raft.view(), raft::inside);
        this.elections =
                new ElectionWatch(raft.view(), raft::inside, config.timing().electionTimeout());
        this.addresses = new PeerAddresses(raft.server());
        this.voterLinks = new VoterLinks(raft.view(), addresses);
        this.link =
                new LeaderLink(
                        raft.server(),
                        raft.view(),
                        raft.properties(),
                        raft.parameters(),
                        addresses,
                        config.peers());
        installer.use(link, raft.view());
        this.requester = new Requester(link, voterLinks, raft.view());
        this.submitter = new Submitter(requester, config.timing().submitTimeout(), hooks.metrics());
        this.membership =
                new Membership(
                        raft.server(),
                        raft.view(),
                        link,
                        raft::address,
                        config.timing().electionTimeout());
        this.watch =
                new LeaderWatch(raft.view(), raft::inside, machine, membership, config.timing());
    }

    /**
     * Opens the controller and joins its group. Returns before the controller is ready: see {@link
     * ClusterController#awaitReady}.
     *
     * @param store the opened metadata; the controller closes the store, also if the start fails
     * @throws ControllerStartException if the controller must not or cannot start
     */
    public static ClusterController start(
            ControllerConfig config, MetadataStore store, ControllerHooks hooks)
            throws ControllerStartException {
        // Ratis ends the process if it cannot listen.
        ExitUtils.disableSystemExit();
        RatisController controller;
        try {
            ControllerDirectory directory = ControllerDirectory.open(config);
            controller = new RatisController(config, directory, store, hooks);
        } catch (IOException | RuntimeException | ControllerStartException e) {
            store.close();
            throw StartFailures.of(e, config);
        }
        try {
            hooks.listener().onOpened(controller.machine.state());
            controller.addresses.update(controller.machine.state());
            // Nothing has been written so far, so a refused start leaves all files as they were.
            store.beginWrites();
            controller.directory.mend(controller.machine.opened());
            controller.raft.start(controller.machine.opened());
            if (config.mode() == ControllerConfig.Mode.FORCE) {
                controller.raft.inside().pauseElections(true);
            } else {
                controller.elections.start();
                controller.voterLinks.start();
            }
            return controller;
        } catch (IOException | RuntimeException | ControllerStartException e) {
            controller.close();
            throw StartFailures.of(e, config);
        }
    }

    private static Consumer<Throwable> once(Consumer<Throwable> fatal) {
        AtomicBoolean called = new AtomicBoolean();
        return failure -> {
            if (called.compareAndSet(false, true)) {
                fatal.accept(failure);
            }
        };
    }

    /** For {@link ForcedController}, and for tests that inject faults. */
    ControllerStateMachine machine() {
        return machine;
    }

    /** For {@link ForcedController} and tests. */
    RaftHost raft() {
        return raft;
    }

    LeaderLink link() {
        return link;
    }

    ControllerDirectory directory() {
        return directory;
    }

    // ------------------------------------------------------------------ events

    @Override
    public void leading(boolean ready) {
        readiness.set(ready);
        watch.leading(ready);
        if (ready) {
            requester.leaderChanged(raft.view().self());
            tellAddress();
        }
    }

    /**
     * Updates the address of this node in the members if the node has moved. Without other members,
     * nobody uses the address.
     */
    private void tellAddress() {
        RaftView.Members members = raft.view().members();
        var self = members.find(raft.view().self());
        boolean alone = members.voters().size() + members.listeners().size() == 1;
        if (!alone && self != null && !self.getAddress().equals(raft.address())) {
            CompletableFuture<?> _ =
                    membership.addListener(config.identity().node(), raft.address());
        }
    }

    @Override
    public void leaderChanged(@Nullable RaftPeerId leader) {
        requester.leaderChanged(leader);
    }

    @Override
    public void logged() {
        elections.logged();
    }

    @Override
    public void membersChanged(RaftConfigurationProto members) {
        String self = raft.view().self().toString();
        boolean voter =
                members.getPeersList().stream()
                        .anyMatch(peer -> peer.getId().toStringUtf8().equals(self));
        elections.seated(voter);
        try {
            directory.copyMembers();
        } catch (IOException e) {
            throw new UncheckedIOException("copying the controller's members", e);
        }
    }

    @Override
    public void firstApply() throws IOException {
        directory.formed();
    }

    @Override
    public void nodesChanged(MetadataView state) {
        addresses.update(state);
    }

    @Override
    public void located(NodeId node, long session, String address) {
        addresses.located(node, session, address);
    }

    @Override
    public void applied() {
        nudge.applied();
    }

    @Override
    public void jumping(TermIndex place) throws IOException {
        directory.jumped(place);
    }

    @Override
    public void fatal(Throwable failure) {
        fatal.accept(failure);
    }

    // ------------------------------------------------------------------ commands and reads

    @Override
    public CompletionStage<SubmitResult> submit(MetadataCommand command) {
        if (!FeatureLevelGate.isTooNew(current(), command)) {
            return submitter.submit(command);
        }
        return submitter.submitIfLevelAllows(command, fresh());
    }

    @Override
    public MetadataView current() {
        return machine.state();
    }

    @Override
    public CompletionStage<MetadataView> fresh() {
        return fresh(config.timing().submitTimeout());
    }

    private CompletableFuture<MetadataView> fresh(Duration timeout) {
        return requester.read(timeout.toMillis()).thenApply(reply -> machine.state());
    }

    @Override
    public boolean awaitReady(Duration timeout) throws InterruptedException {
        CompletableFuture<?> _ = fresh(timeout).thenRun(readiness::caughtUp);
        return readiness.await(timeout);
    }

    // ------------------------------------------------------------------ members

    @Override
    public boolean isLeader() {
        return readiness.isLeading();
    }

    @Override
    public @Nullable NodeId leader() {
        RaftPeerId leader = closed.get() ? null : raft.view().leader();
        return leader == null ? null : Peers.node(leader);
    }

    @Override
    public List<ControllerMember> members() {
        return raft.view().describe();
    }

    @Override
    public CompletionStage<MembershipResult> addListener(NodeId node, String address) {
        return membership.addListener(node, address);
    }

    @Override
    public CompletionStage<MembershipResult> promote(NodeId node) {
        return membership.promote(node);
    }

    @Override
    public CompletionStage<MembershipResult> demote(NodeId node) {
        return membership.demote(node);
    }

    @Override
    public CompletionStage<MembershipResult> remove(NodeId node) {
        return membership.remove(node);
    }

    @Override
    public CompletionStage<MembershipResult> yieldLeadership() {
        return membership.yieldLeadership();
    }

    @Override
    public void processGone(NodeId node) {
        elections.gone(Peers.id(node));
    }

    @Override
    public int port() {
        return raft.port();
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        machine.expectClose();
        watch.close();
        elections.close();
        voterLinks.close();
        nudge.close();
        membership.close();
        requester.close();
        installer.close();
        // Ratis waits for its threads without a limit. Giving up is as safe as a kill.
        Executor thread = work -> Thread.ofPlatform().daemon().name("crc-close").start(work);
        try {
            CompletableFuture.runAsync(this::closeRaftAndStore, thread)
                    .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof TimeoutException)) {
                throw e.getCause() instanceof RuntimeException failure ? failure : e;
            }
            LOG.warn(
                    "the cluster controller has not closed within {} s; the stop goes on, and no"
                            + " confirmed change is lost",
                    CLOSE_SECONDS);
        }
    }

    private void closeRaftAndStore() {
        try {
            raft.close();
        } catch (IOException e) {
            throw new UncheckedIOException("closing the controller", e);
        } finally {
            link.close();
            readiness.set(false);
            store.close();
        }
    }
}
