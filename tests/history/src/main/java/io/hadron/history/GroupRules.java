package io.hadron.history;

import io.hadron.history.Observation.Begun;
import io.hadron.history.Observation.DeadLetter;
import io.hadron.history.Observation.Delivered;
import io.hadron.history.Observation.FinalGroup;
import io.hadron.history.Observation.FinalPartition;
import io.hadron.history.Observation.FinalRecord;
import io.hadron.history.Observation.MemberLost;
import io.hadron.history.Observation.Message;
import io.hadron.history.Observation.Ordered;
import io.hadron.history.Observation.Reporting;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Observation.Settled;
import io.hadron.history.Observation.Sought;
import io.hadron.history.Observation.Taken;
import io.hadron.history.Observation.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the promises to consumer groups, C1 to C8. Most checks skip groups that were sought; see
 * {@link Sought}.
 */
final class GroupRules {

    private record Member(String group, String member) {}

    /** Orders the deliveries of a message by the time of their decision. */
    private static final Comparator<Token> ORDER =
            Comparator.comparingLong(Token::term)
                    .thenComparingLong(Token::epoch)
                    .thenComparingLong(Token::number);

    private final Tolerance tolerance;
    private final List<Violation> violations;
    private final Map<Message, List<Delivered>> deliveries = new LinkedHashMap<>();
    private final Map<Message, List<Settled>> settlements = new HashMap<>();
    private final Map<Message, Integer> takes = new HashMap<>();
    private final Map<Message, Integer> begun = new HashMap<>();
    private final Map<Message, Integer> unconfirmed = new LinkedHashMap<>();
    private final Set<String> reporting = new HashSet<>();
    private final Map<Member, Long> lost = new HashMap<>();
    private final List<Sought> seeks;
    private final List<Ordered> ordered;
    private final List<FinalGroup> groups;
    private final Map<String, FinalPartition> partitions = new HashMap<>();

    GroupRules(History history, Tolerance tolerance, List<Violation> violations) {
        this.tolerance = tolerance;
        this.violations = violations;
        for (Delivered d : history.all(Delivered.class)) {
            deliveries.computeIfAbsent(d.message(), k -> new ArrayList<>()).add(d);
        }
        deliveries.values().forEach(all -> all.sort(Comparator.comparing(Delivered::token, ORDER)));
        history.all(Taken.class).forEach(t -> takes.merge(t.message(), 1, Integer::sum));
        history.all(Begun.class).forEach(b -> begun.merge(b.message(), 1, Integer::sum));
        history.all(Observation.BegunUnconfirmed.class)
                .forEach(b -> unconfirmed.merge(b.message(), 1, Integer::sum));
        history.all(Reporting.class).forEach(r -> reporting.add(r.group()));
        for (Settled s : history.all(Settled.class)) {
            settlements.computeIfAbsent(s.message(), k -> new ArrayList<>()).add(s);
        }
        for (MemberLost m : history.all(MemberLost.class)) {
            lost.merge(new Member(m.group(), m.member()), m.time(), Math::min);
        }
        seeks = history.all(Sought.class);
        ordered = history.all(Ordered.class);
        groups = history.all(FinalGroup.class);
        history.all(FinalPartition.class).forEach(p -> partitions.put(p.partition(), p));
    }

    void check() {
        deliveries.forEach(this::checkDeliveries);
        groups.forEach(this::checkFinal);
        unconfirmed.forEach(this::checkUnconfirmed);
        ordered.forEach(group -> checkOrder(group.group()));
    }

    private void checkUnconfirmed(Message message, int attempts) {
        if (attempts > 1 && !isSought(message.group(), message.partition())) {
            report(
                    Rule.C8_COUNTED_ATTEMPTS,
                    "%s began %d times without a confirmed take",
                    message,
                    attempts);
        }
    }

    private void checkOrder(String group) {
        Map<String, List<Settled>> acks = new TreeMap<>();
        settlements.forEach((message, all) -> {
            if (message.group().equals(group) && !isSought(group, message.partition())) {
                all.stream()
                        .filter(s -> s.kind() == SettleKind.ACK && s.outcome() == Outcome.OK)
                        .forEach(
                                acks.computeIfAbsent(message.partition(), p -> new ArrayList<>())
                                        ::add);
            }
        });
        acks.values().forEach(this::checkOrder);
    }

    /** Checks that no ack was requested after the ack of a later message had been confirmed. */
    private void checkOrder(List<Settled> acks) {
        List<Settled> byEnd = new ArrayList<>(acks);
        byEnd.sort(Comparator.comparingLong(s -> s.span().end()));
        acks.sort(Comparator.comparingLong(s -> s.span().start()));
        int done = 0;
        @Nullable Settled furthest = null;
        for (Settled ack : acks) {
            for (; byEnd.get(done).span().end() < ack.span().start(); done++) {
                Settled before = byEnd.get(done);
                if (furthest == null || before.message().offset() > furthest.message().offset()) {
                    furthest = before;
                }
            }
            if (furthest != null && furthest.message().offset() > ack.message().offset()) {
                report(
                        Rule.C6_ORDER,
                        "%s was acked at %d, after %s at %d",
                        ack.message(),
                        ack.span().start(),
                        furthest.message(),
                        furthest.span().end());
            }
        }
    }

    private void checkDeliveries(Message message, List<Delivered> all) {
        for (int i = 0; i < all.size(); i++) {
            Delivered d = all.get(i);
            for (Settled s : settlements.getOrDefault(message, List.of())) {
                checkSettled(s, d);
            }
            if (i > 0 && !isOver(all.get(i - 1), d)) {
                report(
                        Rule.C4_ONE_HOLDER,
                        "%s was delivered to %s at %d while %s held it since %d",
                        message,
                        d.member(),
                        d.start(),
                        all.get(i - 1).member(),
                        all.get(i - 1).start());
            }
        }
    }

    /**
     * Checks a delivery that was decided after an accepted settlement: only a nacked message may be
     * delivered again, after its delay.
     */
    private void checkSettled(Settled s, Delivered d) {
        if (ORDER.compare(d.token(), s.token()) <= 0
                || s.outcome() != Outcome.OK
                || soughtBetween(s.message(), s.span().start(), d.start())) {
            return;
        }
        long skew = d.token().term() == s.token().term() ? 0 : tolerance.skew();
        if (s.kind() == SettleKind.ACK) {
            report(
                    Rule.C2_ACK_IS_FINAL,
                    "%s was acked at %d and delivered again to %s at %d",
                    s.message(),
                    s.span().end(),
                    d.member(),
                    d.start());
        } else if (s.kind() == SettleKind.NACK
                && d.start() + tolerance.delay() + skew < s.span().start() + s.delayMs()) {
            report(
                    Rule.C7_NACK_DELAY,
                    "%s was nacked at %d for %d and delivered at %d",
                    s.message(),
                    s.span().start(),
                    s.delayMs(),
                    d.start());
        }
    }

    /** Whether a delivery may have ended before the next one began. */
    private boolean isOver(Delivered d, Delivered next) {
        long at = next.start() + tolerance.holding();
        long memberLost =
                lost.getOrDefault(new Member(d.message().group(), d.member()), Long.MAX_VALUE);
        boolean settled =
                settlements.getOrDefault(d.message(), List.of()).stream()
                        .anyMatch(s ->
                                s.token().equals(d.token())
                                        && s.span().start() <= at
                                        && s.outcome() != Outcome.FAIL);
        return settled
                || d.deadline() <= at
                || memberLost <= at
                || d.token().term() != next.token().term()
                || d.token().epoch() != next.token().epoch();
    }

    private boolean soughtBetween(Message message, long from, long to) {
        return seeks.stream()
                .anyMatch(s ->
                        s.group().equals(message.group())
                                && s.partition().equals(message.partition())
                                && s.span().start() <= to + tolerance.holding()
                                && s.span().end() + tolerance.holding() >= from);
    }

    private boolean isSought(FinalGroup g) {
        return isSought(g.group(), g.partition());
    }

    private boolean isSought(String group, String partition) {
        return seeks.stream()
                .anyMatch(s -> s.group().equals(group) && s.partition().equals(partition));
    }

    private void checkFinal(FinalGroup g) {
        boolean sought = isSought(g);
        var dead = new HashSet<Long>();
        for (DeadLetter letter : g.deadLetters()) {
            if (!dead.add(letter.offset()) && !sought) {
                report(
                        Rule.C5_DEAD_LETTERS,
                        "%s/%d has two dead letters in %s",
                        g.partition(),
                        letter.offset(),
                        g.group());
            }
            if (g.maxDeliveries() > 0 && letter.attempts() > g.maxDeliveries()) {
                report(
                        Rule.C5_DEAD_LETTERS,
                        "%s/%d was tried %d times",
                        g.partition(),
                        letter.offset(),
                        letter.attempts());
            }
            checkTakes(g, letter);
        }
        checkAttempts(g);
        FinalPartition partition = partitions.get(g.partition());
        if (sought || partition == null) {
            return;
        }
        for (FinalRecord r : partition.records()) {
            checkFate(g, r.offset(), dead.contains(r.offset()));
        }
    }

    /** Checks that a message was not given up for attempts that no application made. */
    private void checkTakes(FinalGroup g, DeadLetter letter) {
        int taken = takes.getOrDefault(new Message(g.group(), g.partition(), letter.offset()), 0);
        if (reporting.contains(g.group()) && letter.attempts() > taken) {
            report(
                    Rule.C5_DEAD_LETTERS,
                    "%s/%d was given up after %d attempts, but %d were made in %s",
                    g.partition(),
                    letter.offset(),
                    letter.attempts(),
                    taken,
                    g.group());
        }
    }

    private void checkAttempts(FinalGroup g) {
        for (var entry : deliveries.entrySet()) {
            Message m = entry.getKey();
            if (g.maxDeliveries() > 0
                    && m.group().equals(g.group())
                    && m.partition().equals(g.partition())) {
                boolean reports = reporting.contains(g.group());
                int count = reports ? begun.getOrDefault(m, 0) : entry.getValue().size();
                // The report of the first attempt may have been lost with its sender.
                int most = g.maxDeliveries() + (reports ? 1 : tolerance.uncounted());
                if (count > most && !isSought(g)) {
                    report(Rule.C5_DEAD_LETTERS, "%s was tried %d times by applications", m, count);
                }
                entry.getValue().stream()
                        .filter(d -> d.attempt() > g.maxDeliveries())
                        .forEach(d ->
                                report(
                                        Rule.C5_DEAD_LETTERS,
                                        "%s was tried %d times",
                                        m,
                                        d.attempt()));
            }
        }
    }

    private void checkFate(FinalGroup g, long offset, boolean dead) {
        var settled =
                settlements.getOrDefault(new Message(g.group(), g.partition(), offset), List.of());
        boolean acked = false;
        boolean maybeFinished = dead;
        for (Settled s : settled) {
            acked |= s.kind() == SettleKind.ACK && s.outcome() == Outcome.OK;
            maybeFinished |= s.kind() != SettleKind.NACK && s.outcome() != Outcome.FAIL;
        }
        boolean open = offset >= g.head() || g.outstanding().contains(offset);
        if (acked && open) {
            report(
                    Rule.C3_DURABLE_ACK,
                    "%s/%d is acked, but open in %s (head %d)",
                    g.partition(),
                    offset,
                    g.group(),
                    g.head());
        }
        if (acked && dead) {
            report(
                    Rule.C5_DEAD_LETTERS,
                    "%s/%d is acked and has a dead letter in %s",
                    g.partition(),
                    offset,
                    g.group());
        }
        if (!open && !maybeFinished) {
            report(
                    Rule.C1_NO_VANISHING,
                    "%s/%d is finished in %s (head %d), but nobody finished it",
                    g.partition(),
                    offset,
                    g.group(),
                    g.head());
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // private, and every caller passes a literal
    private void report(Rule rule, String format, @Nullable Object... args) {
        violations.add(new Violation(rule, format.formatted(args)));
    }
}
