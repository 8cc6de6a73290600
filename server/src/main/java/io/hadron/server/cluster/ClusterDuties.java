package io.hadron.server.cluster;

import io.hadron.core.cluster.DormancyCommand;
import io.hadron.core.cluster.HealCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.controller.VoterChanges;
import io.hadron.core.cluster.controller.VoterStep;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.failure.Detachments;
import io.hadron.core.cluster.leadership.AwaitedNodes;
import io.hadron.core.cluster.leadership.TermRests;
import io.hadron.core.cluster.placement.HeapRoom;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.cluster.planner.ReplicaGrowth;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.raft.ClusterController;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodic duties of the cluster controller's leader: chooses its voters, heals, and balances
 * replicas and leaders over the nodes. A loop on one virtual thread, which on all other nodes only
 * counts absences.
 *
 * <p>A change of voters takes up to half a minute if a node does not answer. The loop goes on
 * meanwhile, but begins no second change.
 */
final class ClusterDuties implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDuties.class);

    /** After a change, waits for further ones, to plan once for all of them. */
    private static final long GATHER_MS = 50;

    private static final long PERIOD_MS = 1_000;
    private static final long NOT_LEADING_MS = 10_000;

    /**
     * Periods between plans while the metadata do not change: only the replication lag may have
     * changed.
     */
    private static final int QUIET_PERIODS = 5;

    private final ClusterController controller;
    private final SyncSurvey sync;
    private final PeerReports reports;
    private final HealWatch healing;
    private final BooleanSupplier deposing;
    private final StreamDefaults defaults;
    private final Semaphore wakes = new Semaphore(0);
    private final Thread thread;
    private final TermRests rests = new TermRests();
    private final VoterChanges voters = new VoterChanges();
    private final AwaitedNodes awaited = new AwaitedNodes();
    private CompletableFuture<?> seating = CompletableFuture.completedFuture(null);

    /** The last change of the number of replicas of streams that follow the cluster. */
    private CompletableFuture<?> adapting = CompletableFuture.completedFuture(null);

    private volatile boolean stopped;
    private long plannedVersion = -1;

    /** The inputs of the last plan that was empty for any replication lag. */
    private @Nullable PlanInputs atRest;

    private int quiet;
    private boolean lacksHeap;
    private @Nullable VoterStep lastStep;

    /**
     * @param deposing whether the control groups of lost nodes are being given new leaders now
     */
    ClusterDuties(
            ClusterController controller,
            SyncSurvey sync,
            PeerReports reports,
            HealWatch healing,
            BooleanSupplier deposing,
            StreamDefaults defaults) {
        this.controller = controller;
        this.sync = sync;
        this.reports = reports;
        this.healing = healing;
        this.deposing = deposing;
        this.defaults = defaults;
        this.thread = Thread.ofVirtual().name("cluster-duties").unstarted(this::loop);
    }

    void start() {
        thread.start();
    }

    /** Begins a round soon, after a change. Any thread. */
    void wake() {
        if (wakes.availablePermits() == 0) {
            wakes.release();
        }
    }

    private void loop() {
        try {
            while (!stopped) {
                // A node that begins to lead calls wake().
                long patienceMs = controller.isLeader() || !allAreUp() ? PERIOD_MS : NOT_LEADING_MS;
                if (wakes.tryAcquire(patienceMs, TimeUnit.MILLISECONDS)) {
                    TimeUnit.MILLISECONDS.sleep(GATHER_MS);
                    wakes.drainPermits();
                }
                round();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node stops
        }
    }

    private boolean allAreUp() {
        return controller.current().nodes().stream().allMatch(NodeInfo::isUp);
    }

    private void round() throws InterruptedException {
        // No node can register its return while the controller is away.
        healing.observe(
                controller.current(), node -> reports.contact().isLost() || sync.isThere(node));
        if (!controller.isLeader()) {
            voters.clear();
            awaited.clear();
            sync.forget();
            plannedVersion = -1;
            return;
        }
        MetadataView view = controller.current();
        if (adapting.isDone()) {
            adaptReplicas(view);
        }
        if (view.nodes().size() < 2 && controller.members().size() < 2) {
            sync.forget();
            return;
        }
        try {
            voters.observe(view.nodes(), nowMs());
            if (seating.isDone()) {
                seatVoters(view);
            }
            if (!deposing.getAsBoolean()) {
                heal(view);
                relieveDetached(view);
                balance(controller.current());
            }
        } catch (RuntimeException e) {
            LOG.error("a duty of the cluster controller's leader failed", e);
        }
    }

    private void adaptReplicas(MetadataView view) {
        long now = System.currentTimeMillis();
        ResizeStreams growth = ReplicaGrowth.adaptation(view, defaults, now);
        ChangeSet own = SystemStreams.adaptation(view, defaults.goal());
        if (growth.isDue(view)) {
            adapting = controller.submit(growth).toCompletableFuture();
        } else if (own != null) {
            adapting =
                    controller
                            .submit(MetadataCommand.ApplyChangeSet.of(own, now))
                            .toCompletableFuture();
        }
    }

    private void heal(MetadataView view) {
        for (HealCommand command : healing.decide(view)) {
            SubmitResult result = controller.submit(command).toCompletableFuture().join();
            if (result instanceof SubmitResult.Done(var outcome)
                    && !(outcome instanceof MetadataOutcome.Rejected)) {
                LOG.warn("healing: {}; see hadron cluster audit", command);
            } else {
                LOG.info("healing: {} was not done: {}", command, result);
            }
        }
    }

    private void relieveDetached(MetadataView view) {
        var detached = reports.contact().detached();
        if (!detached.isEmpty()) {
            for (var step : MetadataCommand.steps(Detachments.dormant(view, detached))) {
                var _ =
                        controller
                                .submit(new DormancyCommand.Wake(step))
                                .toCompletableFuture()
                                .join();
            }
            for (var step : MetadataCommand.steps(Detachments.handOver(view, detached))) {
                SubmitResult result =
                        controller
                                .submit(new MetadataCommand.StartTerms(step))
                                .toCompletableFuture()
                                .join();
                LOG.debug("took partitions from detached nodes: {}", result);
            }
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void seatVoters(MetadataView view) {
        VoterStep step = voters.next(view.nodes(), controller.members(), nowMs());
        if (step == null) {
            lastStep = null;
            return;
        }
        if (!step.equals(lastStep)) {
            LOG.info("voters of the cluster controller: {}", step);
        }
        lastStep = step;
        CompletionStage<MembershipResult> change =
                switch (step) {
                    case VoterStep.Promote(NodeId node) -> controller.promote(node);
                    case VoterStep.Demote(NodeId node) -> controller.demote(node);
                    case VoterStep.Remove(NodeId node) -> controller.remove(node);
                    case VoterStep.Locate(NodeId node, String address) ->
                            controller.addListener(node, address);
                };
        seating =
                change.thenAccept(
                                result -> {
                                    if (result instanceof MembershipResult.Changed) {
                                        wake();
                                    } else {
                                        LOG.info("{} was not done: {}", step, result);
                                    }
                                })
                        .toCompletableFuture();
    }

    private static boolean isLed(MetadataView view, ControlGroupId id) {
        ControlGroup group = view.controlGroup(id);
        NodeInfo leader = group == null ? null : view.node(group.leader());
        return leader != null && leader.isUp();
    }

    /** The inputs of a plan, except replication lag. */
    private record PlanInputs(long version, Rebalancer.Limits limits) {}

    private void balance(MetadataView view) throws InterruptedException {
        quiet++;
        boolean again = view.layoutVersion() == plannedVersion;
        if (again && quiet < QUIET_PERIODS) {
            return;
        }
        quiet = 0;
        plannedVersion = view.layoutVersion();
        Rebalancer.Limits usual = Rebalancer.Limits.usual(view);
        Rebalancer.Limits limits =
                awaited.any(view.nodes(), sync::isThere, nowMs())
                        ? usual.withLeadersAtRest()
                        : usual;
        PlanInputs now = new PlanInputs(view.layoutVersion(), limits);
        if (now.equals(atRest)) {
            return;
        }
        if (again) {
            warnOfHeap(view);
        }
        // Backlogs change without the metadata, so this plan leaves them out.
        // It knows no disks either, without which healing moves nothing.
        if (again && view.healing().rebuilds().isEmpty() && sync.isAtRest(view, limits)) {
            atRest = now;
            return;
        }
        TermRests.Due due =
                rests.due(sync.plan(view, limits), group -> isLed(view, group), nowMs());
        if (due.heldBack()) {
            plannedVersion = -1; // plans again in the next round
        }
        for (MetadataCommand command : due.commands()) {
            SubmitResult result = controller.submit(command).toCompletableFuture().join();
            LOG.debug("rebalancing: {}: {}", command, result);
            quiet = QUIET_PERIODS;
        }
    }

    private void warnOfHeap(MetadataView view) {
        String shortage = HeapRoom.shortage(view, reports.sizes().all(), null);
        if (shortage != null && !lacksHeap) {
            LOG.warn("{}. {}", shortage, HeapRoom.ADVICE);
        }
        lacksHeap = shortage != null;
    }

    @Override
    public void close() throws InterruptedException {
        stopped = true;
        thread.interrupt();
        thread.join(TimeUnit.SECONDS.toMillis(5));
    }
}
