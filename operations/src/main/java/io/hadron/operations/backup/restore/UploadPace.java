package io.hadron.operations.backup.restore;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.DataSize;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the import of tiered streams from outrunning their uploads, and so from filling the disks.
 */
final class UploadPace {
    /** Two packs: the next one fills while one is uploaded. */
    private static final long MOST_PENDING_BYTES = 128 << 20;

    private static final long POLL_MS = 100;

    private static final class Tiered {
        final long localBytes;
        final long pendingBytes;
        final long bytesPerCheck;
        long unchecked;

        Tiered(Draft stream) {
            localBytes = localSize(stream);
            pendingBytes = Math.min(localBytes, MOST_PENDING_BYTES);
            bytesPerCheck =
                    Math.min(
                            pendingBytes * stream.spec().find(StreamFields.PARTITIONS).orElse(1),
                            MOST_PENDING_BYTES / 2);
        }

        /** Without a leader the import itself waits. */
        boolean isBehind(TierCalls.Partition partition) {
            TierCalls.Local log = partition.local();
            return log != null
                    && (log.pendingBytes() > pendingBytes
                            || (!log.settled() && log.bytes() - pendingBytes > localBytes));
        }
    }

    private final Call call;
    private final Map<String, Tiered> streams = new HashMap<>();

    UploadPace(Call call, List<Draft> drafts) {
        this.call = call;
        drafts.stream()
                .filter(Draft::isTiered)
                .forEach(draft -> streams.put(draft.name(), new Tiered(draft)));
    }

    /** Returns the bytes that a partition keeps on disk at most. */
    static long localSize(Draft stream) {
        return stream.spec()
                .find(StreamFields.LOCAL_SIZE)
                .map(DataSize::bytes)
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Counts sent bytes, and waits while the uploads are behind, also through an outage.
     *
     * @param flush waits until the nodes have stored all that was sent
     */
    void sent(String name, long bytes, Runnable flush) {
        Tiered stream = streams.get(name);
        if (stream != null) {
            stream.unchecked += bytes;
            if (stream.unchecked >= stream.bytesPerCheck) {
                flush.run();
                await(name, stream);
            }
        }
    }

    void finish() {
        streams.forEach(this::await);
    }

    private void await(String name, Tiered stream) {
        stream.unchecked = 0;
        String told = "";
        while (true) {
            Optional<TierCalls.Partition> behind =
                    ClientTools.of(call.admin()).tier().status("", name).stream()
                            .filter(stream::isBehind)
                            .findFirst();
            if (behind.isEmpty()) {
                return;
            }
            TierCalls.Partition partition = behind.get();
            if (!partition.trouble().isEmpty() && !partition.trouble().equals(told)) {
                told = partition.trouble();
                call.say(
                        "The restore waits for the uploads of "
                                + name
                                + ": "
                                + partition.problem()
                                + ".");
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw OperationFailure.failed(
                        "the restore was interrupted", "repeat the command to resume it");
            }
        }
    }
}
