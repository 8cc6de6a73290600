package io.hadron.operations.deadletter;

import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the end of a redrive. The group hands out letters in any order, and again after they were
 * set aside. So each partition has a mark, below which every letter was either met or sent earlier.
 */
final class RedriveProgress {
    private static final Pattern CURSOR = Pattern.compile("([0-9]{1,9})-([0-9]{1,18})-(.+)");
    private static final int QUESTIONS_PER_LOOK = 2_000;

    private final long begunNanos = System.nanoTime();
    private final long earlierMs;
    private final long earlierSent;
    private final Spans left;
    private final TreeSet<Letter> named;
    private final LetterSet met = new LetterSet();
    private final LetterSet staying = new LetterSet();
    private final Map<Integer, Long> stayingByPartition = new HashMap<>();

    RedriveProgress(Call call, LetterOwner owner, RedriveOrder order) {
        Matcher cursor = CURSOR.matcher(order.cursor());
        boolean continued = cursor.matches();
        if (!continued && !order.cursor().isEmpty()) {
            throw Spans.badCursor();
        }
        earlierMs = continued ? Long.parseLong(cursor.group(1)) : 0;
        earlierSent = continued ? Long.parseLong(cursor.group(2)) : 0;
        left = Spans.of(call, owner.letters(), continued ? cursor.group(3) : "");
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
            boolean allStay =
                    part != null && part.lag() <= stayingByPartition.getOrDefault(partition, 0L);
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

    /** Returns the time of all parts so far. */
    long elapsedMs() {
        return earlierMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    }

    long earlierSent() {
        return earlierSent;
    }

    String cursor(long sent) {
        return elapsedMs() + "-" + (earlierSent + sent) + "-" + left.cursor();
    }
}
