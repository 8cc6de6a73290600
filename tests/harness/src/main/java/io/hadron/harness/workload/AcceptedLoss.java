package io.hadron.harness.workload;

import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Observation.FinalPartition;
import io.hadron.history.Observation.Produced;
import io.hadron.history.Observation.Read;
import io.hadron.history.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Removes from a history the acknowledged records that an operator gave up with forced recoveries.
 * The rest of the history must keep all promises.
 */
public final class AcceptedLoss {
    /**
     * A forced recovery.
     *
     * @param term first term after the recovery
     * @param before time of the recovery in microseconds, as {@link Recorder#now()}; later
     *     operations are not given up
     * @param border end offset of the copy from which the partition was restored
     * @param fork first offset that was read in a term that the copy never saw. A former leader may
     *     hold the records from there on uncommitted, and in another order
     * @param copyTerm last term of the copy's records
     */
    private record Forced(long term, long before, long border, long fork, long copyTerm) {}

    private final Map<String, Forced> forced = new HashMap<>();
    private long writes;
    private long reads;

    /** Notes a forced recovery of a partition. */
    public void forced(int partition, long term, long before) {
        forced.put(
                WorkloadSpec.partition(partition),
                new Forced(term, before, Long.MAX_VALUE, Long.MAX_VALUE, term));
    }

    /** Returns the number of acknowledged writes given up. */
    public long writes() {
        return writes;
    }

    /** Returns the number of records given up after a reader had seen them. */
    public long reads() {
        return reads;
    }

    /**
     * Returns the history without the given-up records. The history must contain its final read.
     */
    public History takenOutOf(History history) {
        Set<String> kept = new HashSet<>();
        for (Observation seen : history.observations()) {
            if (seen instanceof FinalPartition end) {
                end.records().forEach(record -> kept.add(record.value()));
                forced.computeIfPresent(
                        end.partition(), (_, known) -> located(known, end, history));
            }
        }
        var rest = new History();
        for (Observation seen : history.observations()) {
            if (seen instanceof Produced write && isGivenUp(write, kept)) {
                if (kept.contains(write.value())) {
                    rest.add(unconfirmed(write));
                } else {
                    writes++;
                }
            } else if (seen instanceof Read read && isGivenUp(read, kept)) {
                reads++;
            } else {
                rest.add(seen);
            }
        }
        return rest;
    }

    private static Forced located(Forced known, FinalPartition end, History history) {
        long border = 0;
        long copyTerm = 0;
        for (Observation.FinalRecord record : end.records()) {
            if (record.term() < known.term()) {
                border = record.offset() + 1;
                copyTerm = record.term();
            }
        }
        long fork = Long.MAX_VALUE;
        for (Observation seen : history.observations()) {
            if (seen instanceof Read read
                    && read.partition().equals(end.partition())
                    && read.term() > copyTerm
                    && read.term() < known.term()) {
                fork = Math.min(fork, read.offset());
            }
        }
        return new Forced(known.term(), known.before(), border, fork, copyTerm);
    }

    private static Produced unconfirmed(Produced write) {
        return new Produced(
                write.sender(),
                write.partition(),
                write.value(),
                write.mayBeLost(),
                write.span(),
                Outcome.INFO,
                -1);
    }

    private boolean isGivenUp(Produced write, Set<String> kept) {
        Forced known = forced.get(write.partition());
        return known != null
                && write.outcome() == Outcome.OK
                && write.span().end() < known.before()
                && (write.offset() >= known.fork()
                        || (write.offset() >= known.border() && !kept.contains(write.value())));
    }

    private boolean isGivenUp(Read read, Set<String> kept) {
        Forced known = forced.get(read.partition());
        return known != null
                && read.term() < known.term()
                && (read.term() > known.copyTerm()
                        || (read.offset() >= known.border() && !kept.contains(read.value())));
    }
}
