package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.state.PayloadRef.PayloadParts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The entries and payloads that a leader has decided and not logged yet. Entries are applied as
 * they are decided.
 */
public final class OpenLogRecord {
    private static final int ENTRY_BYTES = 32;

    private final PipelineState state;
    private final List<PipelineEntry> entries = new ArrayList<>();
    private final List<ByteBuffer> payloads = new ArrayList<>();
    private boolean urgent;

    public OpenLogRecord(PipelineState state) {
        this.state = state;
    }

    /** Applies an entry that a client or a task waits for. */
    public void decide(PipelineEntry entry, List<ByteBuffer> bytes) {
        decideLazily(entry);
        payloads.addAll(bytes);
        urgent = true;
    }

    public void decide(PipelineEntry entry) {
        decide(entry, List.of());
    }

    /** Applies an entry that may wait for the next record. */
    public void decideLazily(PipelineEntry entry) {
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
        return state.payloads.openBytes()
                + state.payloads.partedBytes()
                + ENTRY_BYTES * entries.size();
    }

    /**
     * Passes on the {@link PayloadParts} of a record with a large payload. The driver must append
     * them directly before the record. A part is valid only during its call.
     */
    public void parts(Consumer<ByteBuffer> append) {
        if (state.payloads.partedBytes() > 0) {
            PayloadParts.cut(payloads, append);
            payloads.clear();
        }
    }

    /** Returns the record, which the driver must append at this offset, and begins the next one. */
    public byte[] seal(long logOffset) {
        Invariant.check(
                state.payloads.partedBytes() == 0 || payloads.isEmpty(),
                "a record is sealed before its parts");
        byte[] record = PipelineLogCodec.encode(payloads, entries);
        state.seal(logOffset, record.length);
        entries.clear();
        payloads.clear();
        urgent = false;
        return record;
    }
}
