package io.hadron.operations.deadletter;

import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the end of a redrive. The group hands out letters in any order, and again after they were
 * set aside. So each partition has a mark, below which every letter was either met or sent earlier.
 */
final class RedriveProgress {
    private static final Pattern CURSOR =
            Pattern.compile("([0-9]{1,9})-([0-9]{1,18})-([0-9a-f]{24})-(.+)");
    private static final String MEMBER = "redrive-";
    private static final int QUESTIONS_PER_LOOK = 2_000;

    /** The time of the first part, then random digits. */
    private final String rank;

    private final long earlierMs;
    private final long earlierSent;
    private final Spans left;
    private final TreeSet<Letter> named;
    private final LetterSet met = new LetterSet();
    private final LetterSet staying = new LetterSet();
    private final Map<Integer, Long> stayingByPartition = new HashMap<>();

    /**
     * By partition: the letters that the group had finished at first, and those of this redrive.
     */
    private final Map<Integer, Long> knownFinished = new HashMap<>();

    private long workedNanos;

    RedriveProgress(Call call, LetterOwner owner, RedriveOrder order) {
        Matcher cursor = CURSOR.matcher(order.cursor());
        boolean continued = cursor.matches();
        if (!continued && !order.cursor().isEmpty()) {
            throw Spans.badCursor();
        }
        earlierMs = continued ? Long.parseLong(cursor.group(1)) : 0;
        earlierSent = continued ? Long.parseLong(cursor.group(2)) : 0;
        rank =
                continued
                        ? cursor.group(3)
                        : HexFormat.of().toHexDigits(System.currentTimeMillis())
                                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        left = Spans.of(owner.offsets(call), continued ? cursor.group(4) : "");
        named = new TreeSet<>(order.letters());
        for (Letter letter : named) {
            if (!continued && !left.contains(letter)) {
                throw new OperationFailure(
                        FailureKind.NOT_FOUND,
                        owner.letters() + " has no letter " + letter + "; nothing was sent",
                        "list the letters: hadron dlq show " + owner.fullName());
            }
        }
    }

    /** Returns true if the letter is due in this redrive, and was not met before. */
    boolean meet(Letter letter) {
        return left.contains(letter)
                && (named.isEmpty() || named.contains(letter))
                && met.add(letter);
    }

    /** Makes a letter of the present batch due again. */
    void postpone(Letter letter) {
        met.remove(letter);
    }

    void finished(Letter letter) {
        knownFinished.merge(letter.partition(), 1L, Long::sum);
    }

    /** Returns the name of this redrive in the group. */
    String member() {
        return MEMBER + rank;
    }

    /** Redrives take turns, or each would keep setting the other's letters aside. */
    boolean isBehindAnother(LetterStates states) {
        return states.partitions().values().stream()
                .flatMap(part -> part.members().stream())
                .map(GroupInfo.Member::name)
                .anyMatch(name ->
                        name.matches(MEMBER + "[0-9a-f]{24}") && name.compareTo(member()) < 0);
    }

    /** Notes a letter that stays with the group. */
    void stays(Letter letter) {
        if (staying.add(letter)) {
            stayingByPartition.merge(letter.partition(), 1L, Long::sum);
        }
    }

    boolean isDone() {
        left.all().forEach(span -> left.advance(span.partition(), nextUnmet(span, span.from())));
        return left.isEmpty();
    }

    /** Passes the offsets that the group will never hand out. */
    void passFinished(LetterStates states) {
        int questions = 0;
        for (Spans.Span span : left.all()) {
            int partition = span.partition();
            GroupInfo.Partition part = states.partitions().get(partition);
            boolean allStay = part != null && part.lag() <= stillStaying(part);
            long next =
                    allStay
                            ? span.to()
                            : nextUnmet(
                                    span, Math.max(span.from(), states.firstWaiting(partition)));
            while (next < span.to()
                    && questions < QUESTIONS_PER_LOOK
                    && states.of(new Letter(partition, next)).equals(LetterStates.SENT)) {
                questions++;
                next = nextUnmet(span, next + 1);
            }
            left.advance(partition, next);
        }
    }

    /**
     * Returns a lower bound: another redrive, or a purge, may have finished letters that stayed.
     */
    private long stillStaying(GroupInfo.Partition part) {
        long finished = part.totals().acked() + part.totals().rejected() + part.totals().skipped();
        long stayed = stayingByPartition.getOrDefault(part.index(), 0L);
        if (stayed == 0) {
            knownFinished.put(part.index(), finished);
        }
        long byOthers = finished - knownFinished.getOrDefault(part.index(), 0L);
        return byOthers < 0 ? 0 : Math.max(0, stayed - byOthers);
    }

    private long nextUnmet(Spans.Span span, long from) {
        for (long offset = from; ; ) {
            Letter here = new Letter(span.partition(), offset);
            Letter next = named.isEmpty() ? here : named.ceiling(here);
            if (next == null || next.partition() != span.partition()) {
                return span.to();
            }
            if (!met.contains(next)) {
                return next.offset();
            }
            offset = next.offset() + 1;
        }
    }

    void worked(long nanos) {
        workedNanos += nanos;
    }

    void searched(long nanos) {
        workedNanos -= nanos;
    }

    /** Returns the time of all parts so far, without their waits and searches. */
    long workedMs() {
        return earlierMs + TimeUnit.NANOSECONDS.toMillis(Math.max(0, workedNanos));
    }

    long earlierSent() {
        return earlierSent;
    }

    String cursor(long sent) {
        return workedMs() + "-" + (earlierSent + sent) + "-" + rank + "-" + left.cursor();
    }
}
