package io.hadron.core.pipeline;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries and payloads that a leader has decided and not logged yet. Entries are applied as
 * they are decided.
 */
public final class OpenRecord {
    private static final int ENTRY_BYTES = 32;

    private final PipelineState state;
    private final List<PipelineEntry> entries = new ArrayList<>();
    private final List<ByteBuffer> payloads = new ArrayList<>();
    private boolean urgent;

    OpenRecord(PipelineState state) {
        this.state = state;
    }

    /** Applies an entry that a client or a task waits for. */
    void decide(PipelineEntry entry, List<ByteBuffer> bytes) {
        decideLazily(entry);
        payloads.addAll(bytes);
        urgent = true;
    }

    void decide(PipelineEntry entry) {
        decide(entry, List.of());
    }

    /** Applies an entry that may wait for the next record. */
    void decideLazily(PipelineEntry entry) {
        state.apply(entry);
        entries.add(entry);
    }

    /** Makes the record urgent, because an answer depends on it. */
    public void hurry() {
        urgent = !entries.isEmpty();
    }

    /** Tells whether the record must be appended now. If not, it may wait for more entries. */
    public boolean isUrgent() {
        return urgent;
    }

    /** Returns about the size of the record; 0 if it is empty. */
    public int bytes() {
        return state.payloads.openBytes() + ENTRY_BYTES * entries.size();
    }

    /** Returns the record, which the driver must append at this offset, and begins the next one. */
    public byte[] seal(long logOffset) {
        byte[] record = PipelineRecords.encode(payloads, entries);
        state.seal(logOffset, record.length);
        entries.clear();
        payloads.clear();
        urgent = false;
        return record;
    }
}
