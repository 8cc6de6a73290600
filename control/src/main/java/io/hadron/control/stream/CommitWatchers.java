package io.hadron.control.stream;

import io.hadron.core.partition.Intent;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells a partition's waiting readers and its listener about commits. Shard thread only. */
public final class CommitWatchers {
    private final StreamController partition;
    private final List<PartitionReader> waiting = new ArrayList<>();
    private @Nullable PartitionListener listener;
    private boolean wakeQueued;

    CommitWatchers(StreamController partition) {
        this.partition = partition;
    }

    void attach(@Nullable PartitionListener next) {
        listener = next;
        if (partition.isServing()) {
            advance();
        }
    }

    /**
     * Notifies the reader once: when more data is committed, or when the partition stops serving.
     */
    public void awaitData(PartitionReader reader) {
        waiting.add(reader);
    }

    @Nullable PartitionListener listener() {
        return listener;
    }

    boolean hasReaders() {
        return !waiting.isEmpty();
    }

    public void stopWaiting(PartitionReader reader) {
        waiting.remove(reader);
    }

    void decided(Intent intent) {
        if (listener != null) {
            listener.decided(intent);
        }
        wake();
    }

    /** Notifies all watchers once per turn, however many batches were committed in it. */
    public void wake() {
        if (!wakeQueued) {
            wakeQueued = true;
            partition
                    .shard()
                    .atTurnEnd(() -> {
                        wakeQueued = false;
                        advance();
                        takeReaders().forEach(PartitionReader::dataArrived);
                    });
        }
    }

    void stopListener() {
        if (listener != null) {
            listener.stopped();
        }
    }

    void failReaders(Failure failure) {
        takeReaders().forEach(reader -> reader.failed(failure));
    }

    private void advance() {
        if (listener != null) {
            listener.advanced(partition.log().committedEnd(), partition.firstOffset());
        }
    }

    private List<PartitionReader> takeReaders() {
        List<PartitionReader> readers = new ArrayList<>(waiting);
        waiting.clear();
        return readers;
    }
}
