package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeliveryPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of a group beyond its durable state: members, credit, the open plan and
 * deadlines. It ends with the term.
 */
final class GroupLeader {

    /** A connected consumer. */
    private static final class ConnectedMember {
        private final long id;
        private final boolean reports;
        private int credit;
        private boolean pulls;
        private boolean takesRuns;
        private long activeMs;

        /**
         * Whether the member has neither taken nor settled a message for a whole ack timeout. It
         * gets no further messages until it does.
         */
        private boolean idle;

        private ConnectedMember(long id, boolean reports) {
            this.id = id;
            this.reports = reports;
        }
    }

    final SuspectMessages suspects = new SuspectMessages();
    final PushReservation reservation;

    /**
     * Whether the group had a limit at its last plan. Its members must then report each take at
     * once.
     */
    boolean limited;

    private final LinkedHashMap<Long, ConnectedMember> byId = new LinkedHashMap<>();
    private final ArrayList<ConnectedMember> circle = new ArrayList<>();
    private int turn;
    private long totalCredit;
    private @Nullable DeliveryPlan openPlan;

    /** No delivery has to be taken back before this time. The first deadline may be later. */
    private long takeBackFromMs = Long.MAX_VALUE;

    /** The number of dead letters at the front of the queue whose copies are requested. */
    private long lettersAsked;

    /** Deliveries with a lower number are from earlier terms, and only locks keep them alive. */
    private long firstNumber;

    /** The last promotion in the key lanes that is known to be committed. */
    private long committedPromotions;

    GroupLeader(PushReservation reservation) {
        this.reservation = reservation;
    }

    long committedPromotions() {
        return committedPromotions;
    }

    void committedPromotions(long promotions) {
        committedPromotions = promotions;
    }

    void firstNumber(long number) {
        firstNumber = number;
    }

    /** Whether the member that got the delivery is still connected. */
    boolean hasMemberOf(Delivery delivery) {
        return delivery.number() >= firstNumber && has(delivery.member());
    }

    /** Whether the member reports which messages its application takes. */
    boolean reports(long member) {
        ConnectedMember found = byId.get(member);
        return found != null && found.reports;
    }

    /** Registers that the member has taken or settled messages. */
    void active(long member, long nowMs) {
        ConnectedMember found = byId.get(member);
        if (found != null) {
            found.activeMs = nowMs;
            wake(found);
        }
    }

    /** Marks the member as idle, so that other members get the messages. */
    void idle(long member) {
        ConnectedMember found = byId.get(member);
        if (found != null && !found.idle) {
            found.idle = true;
            totalCredit -= found.credit;
        }
    }

    /** Marks all members as active, because a seek has ended all their deliveries. */
    void wakeAll() {
        circle.forEach(this::wake);
    }

    private void wake(ConnectedMember member) {
        if (member.idle) {
            member.idle = false;
            totalCredit += member.credit;
        }
    }

    /** Returns when the member last took or settled a message, or 0 if it never did. */
    long activeMs(long member) {
        ConnectedMember found = byId.get(member);
        return found == null ? 0 : found.activeMs;
    }

    boolean has(long member) {
        return byId.containsKey(member);
    }

    int memberCount() {
        return circle.size();
    }

    boolean takesRuns(long member) {
        ConnectedMember found = byId.get(member);
        return found != null && found.takesRuns;
    }

    boolean pulls(long member) {
        ConnectedMember found = byId.get(member);
        return found != null && found.pulls;
    }

    void join(long id, int credit, boolean reports, boolean takesRuns) {
        ConnectedMember member = new ConnectedMember(id, reports);
        member.takesRuns = takesRuns;
        byId.put(id, member);
        circle.add(member);
        grant(id, credit);
    }

    void leave(long id) {
        suspects.left(id);
        ConnectedMember member = byId.remove(id);
        if (member != null) {
            totalCredit -= member.idle ? 0 : member.credit;
            int place = circle.indexOf(member);
            circle.remove(place);
            turn = place < turn ? turn - 1 : turn;
        }
    }

    void grant(long id, int credit) {
        ConnectedMember member = byId.get(id);
        if (member != null) {
            int after = (int) Math.min(ConsumerLimits.MAX_CREDIT, (long) member.credit + credit);
            totalCredit += member.idle ? 0 : after - member.credit;
            member.credit = after;
            member.pulls = false;
        }
    }

    void demand(long id, int messages) {
        ConnectedMember member = byId.get(id);
        if (member != null) {
            grant(id, messages - member.credit);
            member.pulls = true;
        }
    }

    void spend(long id, long credit) {
        ConnectedMember member = byId.get(id);
        if (member != null) {
            // Stays at 0 or above even if a driver delivers more than planned.
            int spent = member.pulls ? member.credit : (int) Math.min(member.credit, credit);
            member.credit -= spent;
            totalCredit -= member.idle ? 0 : spent;
        }
    }

    int creditOf(long id) {
        ConnectedMember member = byId.get(id);
        return member == null ? 0 : member.credit;
    }

    /** Tells whether a member may get a delivery now. */
    boolean isReady(long id) {
        ConnectedMember member = byId.get(id);
        return member != null && member.credit > 0 && !member.idle;
    }

    boolean hasCredit() {
        return totalCredit > 0;
    }

    /** Returns the next member in turn that has credit and is not busy, or -1. */
    long nextWithCredit(Set<Long> busy) {
        for (int i = 0; i < circle.size(); i++) {
            ConnectedMember member = circle.get((turn + i) % circle.size());
            if (member.credit > 0
                    && !member.idle
                    && (busy.isEmpty() || !busy.contains(member.id))) {
                return member.id;
            }
        }
        return -1;
    }

    /** Ends the turn of a member, so that the next one follows. */
    void hadTurn(long id) {
        ConnectedMember member = byId.get(id);
        if (member != null) {
            turn = (circle.indexOf(member) + 1) % circle.size();
        }
    }

    List<Long> members() {
        return List.copyOf(byId.keySet());
    }

    @Nullable DeliveryPlan openPlan() {
        return openPlan;
    }

    void openPlan(@Nullable DeliveryPlan plan) {
        openPlan = plan;
    }

    long takeBackFromMs() {
        return takeBackFromMs;
    }

    void takeBackFrom(long ms) {
        takeBackFromMs = ms;
    }

    void deadline(long ms) {
        takeBackFromMs = Math.min(takeBackFromMs, ms);
    }

    long lettersAsked() {
        return lettersAsked;
    }

    void lettersAsked(long asked) {
        lettersAsked = asked;
    }
}
