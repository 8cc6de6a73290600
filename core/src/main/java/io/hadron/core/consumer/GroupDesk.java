package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerEntry.PauseChanged;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.ConsumerOutcome.LimitExceeded;
import io.hadron.core.consumer.model.ConsumerOutcome.MemberExists;
import io.hadron.core.consumer.model.ConsumerOutcome.OffsetOutOfRange;
import io.hadron.core.consumer.model.ConsumerOutcome.UnknownGroup;
import io.hadron.core.consumer.model.ConsumerOutcome.UnknownMember;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.ObjectId;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests about whole groups and members: definition, joining and leaving, credit, seek
 * and pause.
 */
final class GroupDesk {

    private final Map<ObjectId, GroupLeader> leaders;

    /** The start of each pause that this leader has ordered. */
    private final Map<ObjectId, Long> pausedMs = new TreeMap<>();

    GroupDesk(Map<ObjectId, GroupLeader> leaders) {
        this.leaders = leaders;
    }

    ConsumerOutcome configure(Turn turn, ConsumerInput.GroupConfigured input, long committedEnd) {
        GroupState group = turn.state().group(input.group());
        if (group == null && turn.state().groupCount() >= ConsumerLimits.MAX_GROUPS) {
            return new LimitExceeded("groups on a partition", ConsumerLimits.MAX_GROUPS);
        }
        if (group == null || input.revision() > group.revision()) {
            GroupSettings before = group == null ? input.settings() : group.settings();
            long start = Math.clamp(input.startOffset(), turn.state().firstOffset(), committedEnd);
            turn.decide(
                    new ConsumerEntry.GroupDefined(
                            input.group(), input.revision(), input.settings(), start));
            if (group != null) {
                DeadLetters.giveUpExhausted(turn, group, before);
            } else {
                leaders.put(
                        input.group(),
                        new GroupLeader(new PushReservation(group(turn, input.group()), 0)));
            }
        }
        return ConsumerOutcome.DONE;
    }

    ConsumerOutcome delete(Turn turn, ObjectId id) {
        GroupLeader leader = leaders.remove(id);
        pausedMs.remove(id);
        if (leader != null) {
            turn.decide(new ConsumerEntry.GroupRemoved(id));
            leader.members()
                    .forEach(member -> turn.effect(new ConsumerEffect.MemberDismissed(id, member)));
        }
        return ConsumerOutcome.DONE;
    }

    ConsumerOutcome join(ConsumerInput.MemberJoined input) {
        GroupLeader leader = leaders.get(input.group());
        if (leader == null) {
            return new UnknownGroup(input.group());
        }
        if (leader.has(input.member())) {
            return new MemberExists(input.group(), input.member());
        }
        if (leader.memberCount() >= ConsumerLimits.MAX_MEMBERS) {
            return new LimitExceeded(
                    "members of a group on a partition", ConsumerLimits.MAX_MEMBERS);
        }
        ConsumerOutcome credit = checkCredit(input.credit());
        if (credit == null) {
            leader.join(input.member(), input.credit(), input.reports(), input.takesRuns());
            if (input.isolates()) {
                leader.suspects.isolateAt(input.member());
            }
        }
        return credit == null ? ConsumerOutcome.DONE : credit;
    }

    ConsumerOutcome grant(ConsumerInput.CreditGranted input) {
        ConsumerOutcome refusal = checkMember(input.group(), input.member());
        refusal = refusal == null ? checkCredit(input.credit()) : refusal;
        if (refusal != null) {
            return refusal;
        }
        leader(input.group()).grant(input.member(), input.credit());
        return ConsumerOutcome.DONE;
    }

    ConsumerOutcome demand(ConsumerInput.Demanded input) {
        ConsumerOutcome refusal = checkMember(input.group(), input.member());
        refusal = refusal == null ? checkCredit(input.messages()) : refusal;
        if (refusal != null) {
            return refusal;
        }
        leader(input.group()).demand(input.member(), input.messages());
        return ConsumerOutcome.DONE;
    }

    ConsumerOutcome leave(Turn turn, ConsumerInput.MemberLeft input) {
        ConsumerOutcome refusal = checkMember(input.group(), input.member());
        if (refusal != null) {
            return refusal;
        }
        leader(input.group()).leave(input.member());
        TakeBack.fromMember(
                turn, group(turn, input.group()), leader(input.group()), input.member());
        return ConsumerOutcome.DONE;
    }

    ConsumerOutcome seek(Turn turn, ConsumerInput.Seek input, long committedEnd) {
        if (!leaders.containsKey(input.group())) {
            return new UnknownGroup(input.group());
        }
        long firstOffset = turn.state().firstOffset();
        if (input.offset() < firstOffset || input.offset() > committedEnd) {
            return new OffsetOutOfRange(input.offset(), firstOffset, committedEnd);
        }
        GroupState group = group(turn, input.group());
        Seeking.move(turn, group, input);
        leader(group.id()).takeBackFrom(Long.MAX_VALUE);
        leader(group.id()).wakeAll();
        leader(group.id()).reservation.moved();
        leader(group.id()).suspects.clear();
        leader(group.id()).openPlan(null);
        turn.effect(new ConsumerEffect.EpochStarted(group.id(), group.epoch(), group.head()));
        return ConsumerOutcome.DONE;
    }

    ConsumerOutcome pause(Turn turn, ObjectId id) {
        if (!leaders.containsKey(id)) {
            return new UnknownGroup(id);
        }
        if (!group(turn, id).paused()) {
            turn.decide(new PauseChanged(id, true));
            pausedMs.put(id, turn.nowMs());
        }
        return ConsumerOutcome.DONE;
    }

    /** After the pause of an earlier leader, the time for postponements begins anew. */
    ConsumerOutcome resume(Turn turn, ConsumerInput.Resume input) {
        ObjectId id = input.group();
        if (!leaders.containsKey(id)) {
            return new UnknownGroup(id);
        }
        if (group(turn, id).paused()) {
            long lengthMs = turn.nowMs() - Objects.requireNonNullElse(pausedMs.remove(id), 0L);
            turn.decide(new PauseChanged(id, false));
            if (input.excuses() && !group(turn, id).heldBack().postponed().isEmpty()) {
                turn.decide(new ConsumerEntry.PauseExcused(id, lengthMs, turn.nowMs()));
            }
        }
        return ConsumerOutcome.DONE;
    }

    private @Nullable ConsumerOutcome checkMember(ObjectId id, long member) {
        GroupLeader leader = leaders.get(id);
        if (leader == null) {
            return new UnknownGroup(id);
        }
        return leader.has(member) ? null : new UnknownMember(id, member);
    }

    private static @Nullable ConsumerOutcome checkCredit(int credit) {
        return credit >= 0 && credit <= ConsumerLimits.MAX_CREDIT
                ? null
                : new LimitExceeded("credit", ConsumerLimits.MAX_CREDIT);
    }

    private GroupLeader leader(ObjectId id) {
        GroupLeader leader = leaders.get(id);
        if (leader == null) {
            throw new IllegalStateException("no leader state for group " + id);
        }
        return leader;
    }

    private static GroupState group(Turn turn, ObjectId id) {
        GroupState group = turn.state().group(id);
        if (group == null) {
            throw new IllegalStateException("no state for group " + id);
        }
        return group;
    }

    void lanesCommitted(ConsumerInput.LanesCommitted input) {
        GroupLeader leader = leaders.get(input.group());
        if (leader != null) {
            leader.committedPromotions(input.promotions());
        }
    }

    void reservationCommitted(ConsumerInput.ReservationCommitted input) {
        GroupLeader leader = leaders.get(input.group());
        if (leader != null) {
            leader.reservation.committed(input);
        }
    }
}
