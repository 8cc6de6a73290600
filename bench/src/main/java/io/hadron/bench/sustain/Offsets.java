package io.hadron.bench.sustain;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** A set of offsets for each partition. Any thread. */
final class Offsets {
    private final List<BitSet> partitions;

    Offsets(int partitions) {
        this.partitions = Stream.generate(BitSet::new).limit(partitions).toList();
    }

    synchronized void add(int partition, long offset) {
        partitions.get(partition).set(Math.toIntExact(offset));
    }

    synchronized long count() {
        return partitions.stream().mapToLong(BitSet::cardinality).sum();
    }

    /** Returns the offset after the last one of each partition. */
    synchronized List<Integer> ends() {
        return partitions.stream().map(BitSet::length).toList();
    }

    /**
     * Throws unless each partition has the newest of the acknowledged offsets, without a hole, and
     * at least this many.
     */
    synchronized void requireTailOf(Offsets acknowledged, long least) {
        for (int partition = 0; partition < partitions.size(); partition++) {
            BitSet read = partitions.get(partition);
            BitSet wanted = (BitSet) acknowledged.partitions.get(partition).clone();
            if (read.cardinality() >= least) {
                wanted.clear(0, Math.max(0, read.nextSetBit(0)));
            }
            wanted.xor(read);
            if (!wanted.isEmpty()) {
                throw new IllegalStateException(
                        "partition %d differs from its acks at %d offsets, from %d on"
                                .formatted(partition, wanted.cardinality(), wanted.nextSetBit(0)));
            }
        }
    }
}
