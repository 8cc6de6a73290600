package io.hadron.operations.deadletter;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.data.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Finds letters that an interrupted redrive sent but could not mark as sent. The sent copies name
 * their letters in a header, so this class reads the target stream from the letters' time on. It
 * reads each record once. Not thread-safe.
 */
public final class SentBefore {
    /** The letters must not outlast their lease meanwhile. */
    private static final Duration LONGEST_SEARCH = Duration.ofMinutes(1);

    private final Map<Integer, Spans.Span> covered = new HashMap<>();
    private final Deque<Spans.Span> unread = new ArrayDeque<>();
    private List<Long> streamIds = List.of();
    private LetterSet found = new LetterSet();

    /**
     * Reads up to the target's present end. Call it after the letters are taken: until then,
     * another redrive may send them.
     *
     * @return false if the time is over; the next call goes on
     */
    boolean search(Call call, Allowance allowance, String target, List<Message> letters) {
        String deadLetters = letters.getFirst().stream();
        forgetOtherStreams(call.admin().metadata(List.of(target, deadLetters)));
        long sinceMs =
                letters.stream()
                        .mapToLong(letter ->
                                Math.min(letter.timestamp(), DeadLetters.originalTimestamp(letter)))
                        .min()
                        .orElseThrow();
        List<PartitionOffsets> offsets =
                call.admin().offsets(target, StartAt.time(Instant.ofEpochMilli(sinceMs)));
        offsets.forEach(this::cover);
        Spans present = Spans.of(call, deadLetters, "");
        Deadline longest = Deadline.after(LONGEST_SEARCH);
        BooleanSupplier hasTime = () -> !longest.isOver() && !allowance.deadline().isOver();
        while (!unread.isEmpty()) {
            Spans.Span span = unread.getFirst();
            long from = Math.max(span.from(), offsets.get(span.partition()).lowMark());
            AtomicLong next = new AtomicLong(span.to());
            Backlog.read(
                    call,
                    target,
                    allowance.reader(call.client(), target).from(StartAt.offset(from)),
                    List.of(new PartitionOffsets(span.partition(), from, from, span.to())),
                    copy -> {
                        note(copy, deadLetters, present);
                        boolean goesOn = hasTime.getAsBoolean();
                        if (!goesOn) {
                            next.set(copy.offset() + 1);
                        }
                        return goesOn;
                    });
            unread.removeFirst();
            if (next.get() < span.to()) {
                unread.addFirst(new Spans.Span(span.partition(), next.get(), span.to()));
                return false;
            }
        }
        return true;
    }

    boolean contains(Message letter) {
        return found.contains(Letter.of(letter));
    }

    private void forgetOtherStreams(List<StreamMetadata> streams) {
        List<Long> ids = streams.stream().map(StreamMetadata::id).toList();
        if (!ids.equals(streamIds)) {
            streamIds = ids;
            found = new LetterSet();
            covered.clear();
            unread.clear();
        }
    }

    private void cover(PartitionOffsets wanted) {
        int partition = wanted.partition();
        long end = wanted.committedEnd();
        Spans.Span old = covered.getOrDefault(partition, new Spans.Span(partition, end, end));
        long from = Math.min(old.from(), wanted.offset());
        if (from < old.from()) {
            unread.add(new Spans.Span(partition, from, old.from()));
        }
        if (old.to() < end) {
            unread.add(new Spans.Span(partition, old.to(), end));
        }
        covered.put(partition, new Spans.Span(partition, from, end));
    }

    private void note(Message copy, String deadLetters, Spans present) {
        String from = copy.header(DeadLetters.REDRIVEN_FROM);
        Letter sent =
                from != null && from.startsWith(deadLetters + "/")
                        ? Letter.find(from.substring(deadLetters.length() + 1))
                        : null;
        if (sent != null && present.contains(sent)) {
            found.add(sent);
        }
    }
}
