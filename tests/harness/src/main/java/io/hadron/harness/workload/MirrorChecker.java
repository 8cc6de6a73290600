package io.hadron.harness.workload;

import io.hadron.client.Message;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Compares a promoted mirror with its source. Each method returns the problems found. */
public final class MirrorChecker {
    /** A record at its place. */
    public record Placed(int partition, long offset, long timestampMs, String value) {
        public static Placed of(Message message) {
            return new Placed(
                    message.partition(),
                    message.offset(),
                    message.timestamp(),
                    String.valueOf(message.valueText()));
        }
    }

    private MirrorChecker() {}

    /** M1: the mirror has exactly the source's records below the end of each partition. */
    public static List<String> records(List<Placed> source, List<Placed> mirror, List<Long> ends) {
        List<Placed> due =
                source.stream().filter(each -> each.offset() < ends.get(each.partition())).toList();
        return Stream.of(
                        problem("M1: missing in the mirror", without(due, mirror)),
                        problem("M1: only in the mirror", without(mirror, due)))
                .flatMap(List::stream)
                .toList();
    }

    /** M3: each record of the mirror was handled at the source, or is delivered here. */
    public static List<String> skips(
            List<Placed> mirror, Set<Placed> handled, Set<Placed> delivered) {
        return problem("M3: skipped by the group", without(without(mirror, handled), delivered));
    }

    /** No message comes again whose ack the mirror must know. */
    public static List<String> repeats(Set<Placed> acked, Set<Placed> delivered) {
        return problem(
                "acked at the source, and delivered again",
                delivered.stream().filter(acked::contains).toList());
    }

    private static List<Placed> without(List<Placed> all, Collection<Placed> some) {
        Set<Placed> known = Set.copyOf(some);
        return all.stream().filter(each -> !known.contains(each)).toList();
    }

    private static List<String> problem(String what, List<Placed> found) {
        return found.isEmpty()
                ? List.of()
                : List.of(what + ": " + found.size() + " records, such as " + found.getFirst());
    }
}
