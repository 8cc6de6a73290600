package io.hadron.operations.cluster;

import io.hadron.client.admin.ClusterStatus;
import io.hadron.operations.OneOf;
import java.util.List;

/**
 * The numbers of control groups (replicated logs) by state.
 *
 * @param total all control groups
 * @param leaderless the groups without a serving leader
 * @param dormant the groups of dormant partitions
 * @param underReplicated the groups with replicas that are down, stopped or catching up
 * @param unavailable the groups without a majority of their replicas
 * @param troubles the first groups that are leaderless, under-replicated or unavailable
 */
public record ControlGroups(
        int total,
        int leaderless,
        int dormant,
        int underReplicated,
        int unavailable,
        List<Trouble> troubles) {
    /**
     * A control group with a problem.
     *
     * @param group its kind and partition, such as {@code SPC shop/orders/0}
     * @param state the problem
     * @param leader the node that leads it; empty = none
     * @param term the term of the leader
     * @param replicas the nodes that hold its replicas
     * @param missing the nodes whose replicas are down, stopped or catching up
     */
    public record Trouble(
            String group,
            @OneOf({"leaderless", "under-replicated", "unavailable"}) String state,
            String leader,
            long term,
            List<String> replicas,
            List<String> missing) {
        static Trouble of(ClusterStatus.Trouble one) {
            return new Trouble(
                    one.group(),
                    one.state(),
                    one.leader(),
                    one.term(),
                    one.replicas(),
                    one.missing());
        }
    }

    static ControlGroups of(ClusterStatus status) {
        ClusterStatus.Groups groups = status.groups();
        return new ControlGroups(
                groups.total(),
                groups.leaderless(),
                status.dormantGroups(),
                groups.underReplicated(),
                groups.unavailable(),
                groups.troubles().stream().map(Trouble::of).toList());
    }
}
