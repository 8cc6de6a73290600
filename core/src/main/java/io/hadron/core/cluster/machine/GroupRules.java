package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.cluster.state.StateKey;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The invariants of control groups, checked after every command. */
final class GroupRules {
    private GroupRules() {}

    static void check(MetadataState before, Transition transition) {
        MetadataState after = transition.state();
        for (Map.Entry<StateKey, Optional<StateEntry>> change : transition.changes().entrySet()) {
            if (change.getValue().orElse(null)
                    instanceof StateEntry.ControlGroupEntry(ControlGroup group)) {
                ControlGroup was = before.controlGroup(group.id());
                if (was != null) {
                    checkStep(was, group, transition.outcome());
                    Invariant.check(
                            !Dormancy.isVacant(after, was)
                                    || group.term() > was.term()
                                    || Objects.equals(group.dormant(), was.dormant()),
                            "a vacant partition wakes in a new term");
                }
                Invariant.check(
                        !group.isDormant() || (group.isEstablished() && group.learners().isEmpty()),
                        "only a settled partition is dormant");
                checkPair(GroupPair.of(after, group.id()));
            }
        }
    }

    private static void checkStep(ControlGroup was, ControlGroup is, MetadataOutcome outcome) {
        Invariant.check(is.term() >= was.term(), "terms only grow");
        Invariant.check(is.start() >= was.start(), "deleted records never return");
        Invariant.check(
                is.term() > was.term()
                        || (is.leader().equals(was.leader())
                                && is.replicas().equals(was.replicas())),
                "a term has one leader and one replica set");
        boolean kept =
                is.establishedTerm() == was.establishedTerm()
                        && is.establishedReplicas().equals(was.establishedReplicas());
        boolean established =
                is.establishedTerm() == is.term()
                        && is.term() == was.term()
                        && is.establishedReplicas().equals(is.replicas());
        Invariant.check(
                kept
                        || established
                        || isResumed(was, is, outcome)
                        || outcome instanceof MetadataOutcome.RecoveryForced,
                "the established set stays until a term is established");
        for (NodeId node : was.learners()) {
            boolean member =
                    was.replicas().contains(node) || was.establishedReplicas().contains(node);
            boolean still = is.replicas().contains(node) || is.establishedReplicas().contains(node);
            Invariant.check(
                    !member
                            || !still
                            || is.learners().contains(node)
                            || was.isEstablished()
                            || (outcome instanceof MetadataOutcome.CaughtUpReported
                                    && holdsTermStart(was, node))
                            || outcome instanceof MetadataOutcome.RecoveryForced,
                    "a learner counts only after it has caught up");
        }
    }

    /**
     * Whether a learner may count before the term is established, because it holds the beginning of
     * the term. A learner that was needed and has caught up still holds it when other members count
     * by now: it may have had to wait for the other control group of the pair.
     */
    private static boolean holdsTermStart(ControlGroup was, NodeId node) {
        return GroupPair.needs(was, node) || was.caughtUp().contains(node);
    }

    /** Whether a started node goes on leading a control group that only it has ever held. */
    private static boolean isResumed(ControlGroup was, ControlGroup is, MetadataOutcome outcome) {
        return outcome instanceof MetadataOutcome.NodeAccepted
                && was.holders().size() == 1
                && was.learners().isEmpty()
                && is.establishedTerm() == 0
                && is.establishedReplicas().equals(was.establishedReplicas())
                && is.replicas().equals(was.replicas())
                && is.learners().isEmpty();
    }

    private static void checkPair(@Nullable GroupPair pair) {
        Invariant.check(pair != null, "a consumer control group belongs to a partition");
        ControlGroup consumers = pair == null ? null : pair.consumers();
        if (pair == null || consumers == null) {
            return;
        }
        Invariant.check(
                consumers.leader().equals(pair.leader())
                        && consumers.learners().equals(pair.learners())
                        && new TreeSet<>(consumers.replicas())
                                .equals(new TreeSet<>(pair.replicas())),
                "a consumer control group has the leader, replicas and learners of its partition");
        Invariant.check(
                consumers.isDormant() == pair.isDormant(),
                "a consumer control group is dormant with its partition");
    }
}
