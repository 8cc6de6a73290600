package io.hadron.core.pipeline.state;

import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * The outputs for one partition that are not known to be there. Borders and sequences of the
 * batches are part of the state, so every leader sends the same batches, and the partition drops
 * repeats.
 */
public final class OutputLane {
    /** The outputs that one log record sends to the partition, or a part of them. */
    public static final class Batch {
        final List<PendingOutput> outputs = new ArrayList<>();
        final int epoch;
        final long sequence;
        long logOffset = -1;
        int boundBytes;

        Batch(int epoch, long sequence) {
            this.epoch = epoch;
            this.sequence = sequence;
        }

        public List<PendingOutput> outputs() {
            return Collections.unmodifiableList(outputs);
        }

        public int epoch() {
            return epoch;
        }

        /** Returns the sequence of the first output. */
        public long sequence() {
            return sequence;
        }

        /** Tells whether the record that holds the batch lies below this offset of the log. */
        public boolean isBelow(long end) {
            return logOffset >= 0 && logOffset < end;
        }

        public int boundBytes() {
            return boundBytes;
        }

        void add(PendingOutput output) {
            outputs.add(output);
            boundBytes += output.boundBytes();
        }
    }

    final Deque<Batch> batches = new ArrayDeque<>();
    final TargetPartition target;
    final QualifiedName stream;
    long nextSequence;

    OutputLane(TargetPartition target, QualifiedName stream) {
        this.target = target;
        this.stream = stream;
    }

    public TargetPartition target() {
        return target;
    }

    public QualifiedName stream() {
        return stream;
    }

    /** Returns the batches, oldest first. */
    public Collection<Batch> batches() {
        return Collections.unmodifiableCollection(batches);
    }
}
