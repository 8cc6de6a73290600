package io.hadron.simulation.cluster;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.StreamSpec;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.controller.GroupView;
import io.hadron.simulation.world.Crash;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Faults;
import io.hadron.simulation.world.Links;
import io.hadron.simulation.world.Mixture;
import io.hadron.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;

/** Causes faults at random times, as often as the run's mixture says. */
public final class Nemesis {

    /**
     * Factor for the number of replica changes: most requests come while another one is in
     * progress, and are ignored.
     */
    private static final int CHANGES = 3;

    private final Cluster cluster;
    private final Steward steward;
    private final Scheduler scheduler;
    private final Faults faults;
    private final Dice dice;
    private final int spanMs;
    private final Turnover turnover;

    public Nemesis(
            Cluster cluster,
            Steward steward,
            Scheduler scheduler,
            Faults faults,
            Dice dice,
            long spanMs) {
        this.cluster = cluster;
        this.steward = steward;
        this.scheduler = scheduler;
        this.faults = faults;
        this.dice = dice;
        this.spanMs = (int) spanMs;
        this.turnover = new Turnover(cluster, scheduler, dice);
        Mixture mixture = faults.mixture();
        plan(mixture.deaths().kills(), () -> cluster.kill(anyNode(), faults.crashKind()));
        plan(mixture.deaths().blackouts(), this::blackout);
        plan(mixture.deaths().pauses(), this::pause);
        plan(mixture.disks().damages(), () -> cluster.damage(anyNode()));
        plan(mixture.wire().cuts(), () -> cut(true));
        plan(mixture.control().oneWayCuts(), () -> cut(false));
        plan(mixture.wire().slowLinks(), this::slowLink);
        plan(mixture.control().outages(), () -> cluster.port().goAway(dice.between(50, 2_000)));
        plan(mixture.control().newTerms(), this::newTerm);
        plan(CHANGES * mixture.control().changes(), this::change);
        plan(
                mixture.disks().stops(),
                () -> cluster.stopReplica(dice.pick(cluster.port().controller().groups())));
        if (steward.balances()) {
            plan(mixture.size().turnover(), turnover::happen);
        }
    }

    /** Completes the departures that have begun. Called when the faults end. */
    public void finish() {
        turnover.finish();
    }

    /** Whether all departing nodes have left. */
    public boolean isIdle() {
        return turnover.isIdle();
    }

    private void plan(int times, Runnable event) {
        for (int i = 0; i < times; i++) {
            scheduler.after(
                    dice.between(1, spanMs),
                    () -> {
                        if (!faults.isHealed() && !cluster.port().controller().groups().isEmpty()) {
                            event.run();
                        }
                    });
        }
    }

    private NodeId anyNode() {
        return dice.pick(cluster.nodes());
    }

    private void blackout() {
        // Without a sync before each acknowledgement, surviving a power cut of all nodes is not
        // promised.
        Crash.Kind kind = faults.mixture().disks().always() ? Crash.Kind.POWER : Crash.Kind.PROCESS;
        cluster.nodes().forEach(node -> cluster.kill(node, kind));
    }

    private void pause() {
        Broker process = cluster.process(anyNode());
        if (process != null) {
            process.life().pause(dice.between(50, 3_000));
        }
    }

    /**
     * Cuts one link, isolates one node, or splits the cluster in two. The controller is treated as
     * a node.
     */
    private void cut(boolean bothWays) {
        var places = new ArrayList<>(cluster.nodes());
        places.add(Links.CONTROLLER);
        var here = new ArrayList<NodeId>();
        switch (dice.between(0, 2)) {
            case 0 -> {
                here.add(dice.pick(places));
                places = new ArrayList<>(List.of(dice.pick(places)));
            }
            case 1 -> here.add(dice.pick(places));
            default -> places.stream().filter(n -> dice.chance(0.5)).forEach(here::add);
        }
        int durationMs = dice.between(50, 2_500);
        for (NodeId a : here) {
            for (NodeId b : places) {
                if (!here.contains(b)) {
                    cutFor(a, b, durationMs);
                    if (bothWays) {
                        cutFor(b, a, durationMs);
                    }
                }
            }
        }
    }

    /** Cuts a link for a while. The random extra time lets links return one by one. */
    private void cutFor(NodeId from, NodeId to, int durationMs) {
        cluster.links().cut(from, to);
        scheduler.after(durationMs + dice.between(0, 500), () -> cluster.links().mend(from, to));
    }

    private void slowLink() {
        NodeId from = anyNode();
        NodeId to = anyNode();
        cluster.links().slow(from, to, dice.between(50, 400));
    }

    private void newTerm() {
        List<Long> family = dice.pick(steward.families());
        List<NodeId> candidates = cluster.port().controller().group(family.getFirst()).candidates();
        if (candidates.isEmpty()) {
            return;
        }
        long group = family.getFirst();
        GroupView view = cluster.port().controller().group(group);
        cluster.port().controller().startTerm(group, view.term(), dice.pick(candidates));
    }

    /** Replaces, adds or removes replicas of a group. Some changes are cancelled half-way. */
    private void change() {
        if (steward.balances()) {
            operate();
            return;
        }
        List<Long> family = dice.pick(steward.families());
        List<NodeId> members =
                cluster.port().controller().group(family.getFirst()).replicas().members();
        List<NodeId> spare = cluster.nodes().stream().filter(n -> !members.contains(n)).toList();
        boolean swap = spare.size() >= 2 && dice.chance(0.5);
        int adds = swap ? 2 : Math.min(spare.size(), dice.between(0, 2));
        int most = members.size() + adds - (dice.chance(0.3) ? 2 : 3);
        int removes = Math.clamp(most, 0, Math.min(2, members.size() - 1));
        steward.wish(
                new Steward.Change(
                        family,
                        some(spare, adds),
                        some(members, swap ? removes : dice.between(0, removes))));
        if (dice.chance(0.2)) {
            scheduler.after(dice.between(10, 500), steward::cancelWishes);
        }
    }

    /** Acts as an operator: drains or cordons a node, or changes the number of replicas. */
    private void operate() {
        if (dice.chance(0.3)) {
            long group = dice.pick(steward.families()).getFirst();
            cluster.port()
                    .controller()
                    .replicas(
                            group,
                            dice.between(
                                    1, Math.min(cluster.nodes().size(), StreamSpec.MAX_REPLICAS)));
            return;
        }
        NodeId node = anyNode();
        mode(node, dice.chance(0.7) ? NodeMode.DRAINING : NodeMode.CORDONED);
        if (dice.chance(0.7)) {
            scheduler.after(dice.between(10, 4_000), () -> mode(node, NodeMode.ACTIVE));
        }
    }

    private void mode(NodeId node, NodeMode mode) {
        cluster.port().controller().apply(new MetadataCommand.SetNodeMode(node, mode));
    }

    private List<NodeId> some(List<NodeId> nodes, int count) {
        var left = new ArrayList<>(nodes);
        while (left.size() > count) {
            left.remove(dice.pick(left));
        }
        return left;
    }
}
