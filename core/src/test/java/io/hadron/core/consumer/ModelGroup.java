package io.hadron.core.consumer;

import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** One group, one map entry per unfinished offset: slow and plain, to compare the machine with. */
final class ModelGroup {

    /** Where an unfinished offset is. */
    sealed interface ModelPlace {
        int attempts();

        /**
         * @param attempts the number of this attempt
         * @param buffer until its application has it; null if it has, or if that is not known
         */
        record Flying(
                long number, long member, int attempts, long deadlineMs, @Nullable Buffer buffer)
                implements ModelPlace {

            boolean isAttempt() {
                return buffer == null || buffer.counted();
            }

            int counted() {
                return isAttempt() ? attempts : attempts - 1;
            }
        }

        /**
         * @param counted whether the hand-out was the attempt
         */
        record Buffer(boolean counted, long sinceMs, long timeoutMs) {}

        record Postponed(int attempts, long notBeforeMs) implements ModelPlace {}

        record Letter(DeadLetterId id, int attempts, DeadLetterOrigin.Cause cause)
                implements ModelPlace {}
    }

    /** A letter in the queue; its place in the map may be gone after a seek. */
    record Queued(DeadLetterId id, long offset, long epoch) {}

    record GiveUp(long offset, int attempts, DeadLetterOrigin.Cause cause) {}

    final ObjectId id;
    GroupSettings settings;
    long revision;
    long epoch = 1;
    long head;
    boolean paused;
    long nextNumber = 1;
    final TreeMap<Long, ModelPlace> unfinished = new TreeMap<>();
    final List<Queued> letters = new ArrayList<>();
    DeadLetterId nextLetter = new DeadLetterId(0, 0);
    @Nullable TargetPartition lastTarget;

    /** Not durable: what a delivery still alive was acked for, and the members. */
    final TreeMap<Long, TreeSet<Long>> acked = new TreeMap<>();

    final TreeMap<Long, Integer> credit = new TreeMap<>();
    final Set<Long> pulling = new HashSet<>();
    final TreeSet<Long> reporting = new TreeSet<>();
    final TreeMap<Long, Long> activeMs = new TreeMap<>();
    final TreeSet<Long> idle = new TreeSet<>();

    ModelGroup(ObjectId id, long revision, GroupSettings settings, long head) {
        this.id = id;
        this.revision = revision;
        this.settings = settings;
        this.head = head;
    }

    /** A copy of what is durable. */
    ModelGroup copy() {
        ModelGroup copy = new ModelGroup(id, revision, settings, head);
        copy.epoch = epoch;
        copy.paused = paused;
        copy.nextNumber = nextNumber;
        copy.unfinished.putAll(unfinished);
        copy.letters.addAll(letters);
        copy.nextLetter = nextLetter;
        copy.lastTarget = lastTarget;
        return copy;
    }

    List<Long> flying(long number) {
        return unfinished.entrySet().stream()
                .filter(e -> e.getValue() instanceof ModelPlace.Flying f && f.number() == number)
                .map(Map.Entry::getKey)
                .toList();
    }

    List<Long> waiting() {
        return unfinished.entrySet().stream()
                .filter(e -> e.getValue() instanceof ModelPlace.Postponed)
                .map(Map.Entry::getKey)
                .toList();
    }

    long flyingCount() {
        return unfinished.values().stream().filter(p -> p instanceof ModelPlace.Flying).count();
    }

    long bound() {
        long queued = letters.size();
        return flyingCount() + waiting().size() + queued;
    }

    void giveUp(List<GiveUp> all) {
        for (GiveUp each : all) {
            TargetPartition target = settings.deadLetter();
            if (lastTarget != null && !lastTarget.equals(target)) {
                nextLetter = new DeadLetterId(nextLetter.generation() + 1, 0);
            }
            lastTarget = target;
            unfinished.put(
                    each.offset(),
                    new ModelPlace.Letter(nextLetter, each.attempts(), each.cause()));
            letters.add(new Queued(nextLetter, each.offset(), epoch));
            nextLetter = new DeadLetterId(nextLetter.generation(), nextLetter.sequence() + 1);
        }
    }

    /** In the order of offsets. */
    void giveUpExhausted(LongPredicate which) {
        List<GiveUp> all = new ArrayList<>();
        unfinished.forEach((offset, place) -> {
            if (place instanceof ModelPlace.Postponed w
                    && settings.exhausted(w.attempts())
                    && which.test(offset)) {
                all.add(new GiveUp(offset, w.attempts(), DeadLetterOrigin.Cause.EXHAUSTED));
            }
        });
        giveUp(all);
    }

    /** Takes back some of what is in flight; true if there was any. */
    boolean takeBack(java.util.function.Predicate<ModelPlace.Flying> which) {
        List<Map.Entry<Long, ModelPlace>> taken = new ArrayList<>();
        unfinished.entrySet().stream()
                .filter(e -> e.getValue() instanceof ModelPlace.Flying f && which.test(f))
                .sorted(Comparator.comparingLong(e -> ((ModelPlace.Flying) e.getValue()).number()))
                .forEach(e -> taken.add(Map.entry(e.getKey(), e.getValue())));
        List<GiveUp> all = new ArrayList<>();
        for (var e : taken) {
            int attempts = ((ModelPlace.Flying) e.getValue()).counted();
            unfinished.put(e.getKey(), new ModelPlace.Postponed(attempts, 0));
            if (settings.exhausted(attempts) && ((ModelPlace.Flying) e.getValue()).isAttempt()) {
                all.add(new GiveUp(e.getKey(), attempts, DeadLetterOrigin.Cause.EXHAUSTED));
            }
        }
        giveUp(all);
        return !taken.isEmpty();
    }

    boolean isLate(ModelPlace.Flying flying, long nowMs) {
        ModelPlace.Buffer buffer = flying.buffer();
        if (buffer == null) {
            return flying.deadlineMs() <= nowMs;
        }
        long since = Math.max(buffer.sinceMs(), activeMs.getOrDefault(flying.member(), 0L));
        boolean late = buffer.timeoutMs() > 0 && since + buffer.timeoutMs() <= nowMs;
        if (late) {
            idle.add(flying.member());
        }
        return late;
    }

    void finish(DeadLetterId through) {
        for (Queued letter : List.copyOf(letters)) {
            if (letter.id().compareTo(through) <= 0) {
                letters.remove(letter);
                if (unfinished.get(letter.offset()) instanceof ModelPlace.Letter l
                        && l.id().equals(letter.id())) {
                    unfinished.remove(letter.offset());
                }
            }
        }
    }

    void dropBelow(long mark) {
        unfinished
                .entrySet()
                .removeIf(e -> e.getKey() < mark && !(e.getValue() instanceof ModelPlace.Letter));
        head = Math.max(head, mark);
    }

    void skip(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            long from = ranges.from(i);
            long to = ranges.to(i);
            unfinished
                    .entrySet()
                    .removeIf(e ->
                            e.getKey() >= from
                                    && e.getKey() < to
                                    && !(e.getValue() instanceof ModelPlace.Letter));
            head = from <= head ? Math.max(head, to) : head;
        }
    }

    /** Whether any of the ranges would change something. */
    boolean skips(OffsetRanges ranges) {
        ModelGroup copy = copy();
        copy.skip(ranges);
        return copy.head != head || !copy.unfinished.equals(unfinished);
    }

    void seek(long offset) {
        epoch++;
        head = offset;
        unfinished.clear();
        acked.clear();
        idle.clear();
    }

    /** The most credit of a member that would get messages now. */
    int mostCredit() {
        return credit.entrySet().stream()
                .filter(e -> !idle.contains(e.getKey()))
                .mapToInt(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    /** What may be planned for a member with this much credit, or null. */
    @Nullable OffsetRanges expectedPlan(
            int credits, int maxRecords, long committedEnd, long nowMs) {
        long most = Math.min(Math.min(credits, maxRecords), settings.maxInFlight() - flyingCount());
        if (paused || most <= 0) {
            return null;
        }
        List<Long> waits = waiting();
        if (settings.maxInFlight() == 1 && !unfinished.isEmpty()) {
            long first = unfinished.firstKey();
            boolean due =
                    unfinished.get(first) instanceof ModelPlace.Postponed w
                            && w.notBeforeMs() <= nowMs;
            boolean letterOpen =
                    unfinished.values().stream().anyMatch(p -> p instanceof ModelPlace.Letter);
            return due && !letterOpen ? OffsetRanges.single(first) : null;
        }
        OffsetRanges.Builder due = OffsetRanges.builder();
        for (long offset : waits) {
            if (((ModelPlace.Postponed) unfinished.get(offset)).notBeforeMs() <= nowMs
                    && due.count() < most) {
                due.add(offset);
            }
        }
        if (!due.isEmpty()) {
            return due.build();
        }
        long fresh =
                Math.min(most, Math.min(committedEnd - head, settings.maxOutstanding() - bound()));
        return fresh > 0 ? OffsetRanges.of(head, head + fresh) : null;
    }
}
