package io.hadron.simulation.broker;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.replication.Backlog;
import io.hadron.simulation.controller.SimGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Checks the memory of one process: it must stay within its limits, and be freed when all work is
 * done (promise V3).
 */
public record MemoryCheck(Broker broker, List<SimGroup> groups) {

    /** Reports everything that exceeds its limit. */
    public void check() {
        for (ReplicaLog log : broker.partitions().logs()) {
            Backlog backlog = log.backlog();
            holds(log, "messages on the way", backlog.messages(), log.sizes().window().messages());
        }
        ConsumerController consumers = broker.consumers();
        if (consumers != null && consumers.gaveUp() != null) {
            broker.audit().stopped(consumers.log(), broker.node(), consumers.gaveUp());
        }
        if (consumers == null || !consumers.isLeading()) {
            return;
        }
        for (SimGroup group : groups) {
            GroupStatus status = consumers.machine().status(group.id());
            if (status != null) {
                var progress = status.progress();
                var policy = group.policy();
                ReplicaLog log = consumers.log();
                holds(log, "messages in flight", progress.inFlight(), policy.maxInFlight());
                holds(log, "unfinished messages", progress.outstanding(), policy.maxOutstanding());
                holds(log, "members", status.members().size(), broker.links(group.id()));
            }
        }
    }

    private void holds(ReplicaLog log, String what, long held, long most) {
        broker.audit().holds("group " + log.group() + " on " + broker.node(), what, held, most);
    }

    /** Lists everything that is still waiting. Must be empty when all work is done. */
    public List<String> leftovers() {
        List<String> left = new ArrayList<>();
        for (ReplicaLog log : broker.partitions().logs()) {
            add(left, "messages on the way", log.backlog().messages());
        }
        add(left, "producers", broker.door().waiting());
        ConsumerController consumers = broker.consumers();
        for (SimGroup group : groups) {
            GroupStatus status =
                    consumers == null || !consumers.isLeading()
                            ? null
                            : consumers.machine().status(group.id());
            add(left, "dead letters", status == null ? 0 : status.progress().deadLettering());
        }
        return left;
    }

    /**
     * Closes the drivers as a node that stops does, and checks after a delay that all buffers are
     * free.
     */
    public static void closeAndCheck(Broker broker, int delayMs) {
        broker.metadata().close();
        broker.director().close();
        Objects.requireNonNull(broker.partitions().tier()).close();
        broker.life()
                .after(
                        delayMs,
                        () ->
                                broker.audit()
                                        .holds(
                                                "the closed node " + broker.node(),
                                                "buffers",
                                                broker.buffers().live(),
                                                0));
    }

    private void add(List<String> left, String what, long held) {
        if (held > 0) {
            left.add(held + " " + what + " of node " + broker.node());
        }
    }
}
