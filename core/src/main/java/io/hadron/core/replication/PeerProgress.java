package io.hadron.core.replication;

import io.hadron.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of another replica: its log, and the entries sent to it. The states are:
 *
 * <pre>
 * DOWN       not connected
 * PROBING    asked for a report, in a new session
 * KNOWN      has reported, but receives no entries (yet)
 * STREAMING  receives entries from {@code next} on
 * OFFERING   receives the whole state, because the log no longer has the entries it needs
 * </pre>
 */
final class PeerProgress {

    enum State {
        DOWN,
        PROBING,
        KNOWN,
        STREAMING,
        OFFERING
    }

    final NodeId id;

    /**
     * Whether the peer receives entries, as a member or learner of the term. Other peers only
     * report their logs.
     */
    boolean streams;

    boolean learner;

    /**
     * Whether the peer reported less than it had acknowledged. Reset when the controller makes it a
     * learner.
     */
    boolean damaged;

    ReplicationEffect.@Nullable ReplicaDamaged damage;

    /**
     * The tick of the next reminder to the controller, and the number of ticks between reminders.
     */
    int damageDue;

    int damageRepeat;

    State state = State.KNOWN;
    long session;
    PeerMessage.@Nullable Report report;

    /** The end of the entries that the peer durably holds, over all sessions of this term. */
    long acked;

    /**
     * The value of {@code acked} when the current session began. A report below it means data loss.
     */
    long ackedBefore;

    /** The end that the peer has acknowledged in the current session. */
    long sessionAcked;

    /**
     * The first and the last session in which the peer acknowledged the start of the term; 0 for
     * none.
     */
    long firstStartAck;

    long lastStartAck;

    /** Whether the mark of the term was sent in the current session. */
    boolean markSent;

    /** The end of the entries sent. */
    long next;

    boolean reading;
    long toldCommit;
    long toldLowMark;
    int noticesLeft;

    /** The ticks until the next notice is due. */
    int noticeTicks;

    /** The notices that new entries have followed closely, since the log was last at rest. */
    int needlessNotices;

    /** The end that a learner must acknowledge before it may count. */
    long learnerTarget;

    boolean caughtUp;

    /** The number of ticks since the peer's last answer. */
    int quietTicks;

    /**
     * The number of fence requests in this session that have no report yet. A report without a
     * request means that the peer rejected a message.
     */
    int openQuestions;

    /** The number of quiet ticks after which a new session begins. */
    int patience;

    int nextRepeat = 1;

    /** A ring that grows up to the push window, since most logs are idle. */
    private long[] sentEnds = new long[1];

    private int[] sentBytes = new int[1];
    private int sentHead;
    private int sentCount;
    private long bytesOnTheWay;

    PeerProgress(NodeId id) {
        this.id = id;
    }

    boolean hasRoom(PushWindow window) {
        return sentCount < window.messages() && bytesOnTheWay < window.bytes();
    }

    boolean isAnythingOnTheWay() {
        return sentCount > 0;
    }

    Backlog backlog() {
        return new Backlog(sentCount, bytesOnTheWay);
    }

    void sent(long end, int bytes) {
        if (sentCount == sentEnds.length) {
            grow();
        }
        int slot = (sentHead + sentCount) % sentEnds.length;
        sentEnds[slot] = end;
        sentBytes[slot] = bytes;
        sentCount++;
        bytesOnTheWay += bytes;
        next = end;
    }

    private void grow() {
        long[] ends = new long[2 * sentCount];
        int[] bytes = new int[2 * sentCount];
        for (int i = 0; i < sentCount; i++) {
            ends[i] = sentEnds[(sentHead + i) % sentCount];
            bytes[i] = sentBytes[(sentHead + i) % sentCount];
        }
        sentEnds = ends;
        sentBytes = bytes;
        sentHead = 0;
    }

    /** Removes acknowledged entries from the push window. */
    void arrived(long end) {
        while (sentCount > 0 && sentEnds[sentHead] <= end) {
            bytesOnTheWay -= sentBytes[sentHead];
            sentHead = (sentHead + 1) % sentEnds.length;
            sentCount--;
        }
    }

    /** Removes entries from {@code end} on from the push window; they will be sent again. */
    void rewind(long end) {
        while (sentCount > 0) {
            int last = (sentHead + sentCount - 1) % sentEnds.length;
            if (sentEnds[last] <= end) {
                break;
            }
            bytesOnTheWay -= sentBytes[last];
            sentCount--;
        }
        next = end;
        reading = false;
    }

    void startAcked() {
        lastStartAck = session;
        if (firstStartAck == 0) {
            firstStartAck = session;
        }
    }

    /** Whether the peer has acknowledged the start of the term in the current session. */
    boolean holdsStart() {
        return lastStartAck == session;
    }

    /** Whether the peer has acknowledged the start of the term in an earlier session. */
    boolean heldStartBefore() {
        return 0 < firstStartAck && firstStartAck < session;
    }

    /** Whether an acknowledgement for sent entries or the mark is missing. */
    boolean owesAnswer() {
        return sessionAcked < next || sentCount > 0 || (markSent && !holdsStart());
    }

    @Override
    public String toString() {
        return id
                + ":"
                + state
                + "[acked="
                + acked
                + ", next="
                + next
                + ", session="
                + session
                + (learner ? ", learner" : "")
                + (damaged ? ", damaged" : "")
                + "]";
    }
}
