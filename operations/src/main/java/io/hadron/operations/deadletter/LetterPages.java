package io.hadron.operations.deadletter;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.data.Backlog;
import io.hadron.operations.data.RecordPreview;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the letters of one owner by partition and offset, in parts that a cursor joins. */
public final class LetterPages {
    private static final int MOST_REASONS = 1_000;

    private final Call call;
    private final LetterOwner owner;
    private final Allowance allowance;
    private final Spans left;
    private final LetterStates states;

    /** Begins a part; an empty cursor = at the first letter. */
    public LetterPages(Call call, LetterOwner owner, String cursor, Allowance allowance) {
        this.call = call;
        this.owner = owner;
        this.allowance = allowance;
        this.left = Spans.of(owner.offsets(call), cursor);
        PurgeMarks.ask(call, owner).heads().forEach(left::advance);
        this.states = LetterStates.ask(call, owner);
    }

    /** Returns the cursor of the next part; empty = all letters are read. */
    public String cursor() {
        return left.cursor();
    }

    /**
     * Passes letters on, until {@code wantsMore} returns false.
     *
     * @param reason null = any
     * @param state {@code waiting} or {@code sent}; null = any. A letter of unknown state matches
     *     both
     * @param form converts the key, the value and the headers to text; it must embed no JSON
     */
    public void show(
            @Nullable String reason,
            @Nullable String state,
            Function<Message, RecordPreview> form,
            Predicate<DeadLetterRow> wantsMore) {
        if (LetterStates.WAITING.equals(state)) {
            left.all()
                    .forEach(span ->
                            left.advance(span.partition(), states.firstWaiting(span.partition())));
        }
        read(letter -> {
            if (!DeadLetters.hasReason(letter, reason)) {
                return true;
            }
            String found = states.of(Letter.of(letter));
            boolean wanted =
                    state == null || found.equals(state) || found.equals(LetterStates.UNKNOWN);
            return !wanted || wantsMore.test(DeadLetters.row(letter, form.apply(letter), found));
        });
    }

    /**
     * Counts the letters by reason, the most frequent first. Those of unknown state count as
     * waiting.
     */
    public LetterReasons reasons() {
        Map<String, LetterReasons.Count> reasons = new LinkedHashMap<>();
        read(letter -> {
            LetterReasons.Count one = count(letter);
            reasons.merge(one.reason(), one, LetterReasons.Count::plus);
            return reasons.size() < MOST_REASONS;
        });
        return new LetterReasons(
                reasons.values().stream().mapToLong(LetterReasons.Count::letters).sum(),
                reasons.values().stream().mapToLong(LetterReasons.Count::waiting).sum(),
                reasons.values().stream()
                        .sorted(Comparator.comparingLong(row -> -row.letters()))
                        .toList(),
                left.isEmpty());
    }

    private LetterReasons.Count count(Message letter) {
        return new LetterReasons.Count(
                DeadLetters.reason(letter),
                DeadLetters.shortText(letter, DeadLetters.CAUSE),
                1,
                states.of(Letter.of(letter)).equals(LetterStates.SENT) ? 0 : 1,
                letter.timestamp(),
                letter.timestamp());
    }

    private void read(Predicate<Message> wantsMore) {
        AtomicBoolean more = new AtomicBoolean(true);
        for (Spans.Span span : left.all()) {
            Backlog.read(
                    call,
                    owner.letters(),
                    allowance
                            .reader(call.client(), owner.letters())
                            .from(StartAt.offset(span.from())),
                    List.of(
                            new PartitionOffsets(
                                    span.partition(), span.from(), span.from(), span.to())),
                    record -> {
                        more.set(
                                (!owner.owns(record) || wantsMore.test(record))
                                        && !allowance.deadline().isOver());
                        left.advance(span.partition(), record.offset() + 1);
                        return more.get();
                    });
            if (!more.get()) {
                return;
            }
            left.advance(span.partition(), span.to());
        }
    }
}
