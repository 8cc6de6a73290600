package io.hadron.control.log;

import io.hadron.storage.StateVisitor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a control group in memory. A copy for another replica has all keys except those of
 * the log itself, which start with "r". A state is sent in parts of whole entries. Each part
 * consists of its index, the total number of parts (0 in all but the last part), the number of
 * entries, the entries (length and bytes of key and value), and the id of the copy. {@link
 * StoredRows Rows} are never in the last part.
 */
record StateEntries(List<Entry> entries) implements StoredState {
    /** First letter of the log's own keys (fence, term index and marks), which are never copied. */
    private static final byte LOG_KEYS = 'r';

    private static final int MAX_ENTRIES = 1 << 24;
    private static final int HEAD_BYTES = 3 * Integer.BYTES;

    @SuppressWarnings("ArrayRecordComponent") // the arrays are never changed or compared
    record Entry(byte[] key, byte[] value) {
        long sizeBytes() {
            return 2L * Integer.BYTES + key.length + value.length;
        }
    }

    StateEntries {
        entries = List.copyOf(entries);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        for (Entry entry : entries) {
            if (Arrays.equals(entry.key, key)) {
                return entry.value;
            }
        }
        return null;
    }

    @Override
    public void forEach(byte[] prefix, StateVisitor visitor) {
        for (Entry entry : entries) {
            boolean fits =
                    entry.key.length >= prefix.length
                            && Arrays.equals(entry.key, 0, prefix.length, prefix, 0, prefix.length);
            if (fits && !visitor.visit(entry.key, entry.value)) {
                return;
            }
        }
    }

    /** Whether a key is part of the copied state. */
    static boolean travels(byte[] key) {
        return key.length > 0 && key[0] != LOG_KEYS;
    }

    List<Entry> rows() {
        return entries.stream().filter(entry -> StoredRows.isRow(entry.key)).toList();
    }

    StateEntries withoutRows() {
        return new StateEntries(
                entries.stream().filter(entry -> !StoredRows.isRow(entry.key)).toList());
    }

    long sizeBytes() {
        return entries.stream().mapToLong(Entry::sizeBytes).sum();
    }

    /**
     * Encodes these entries as one part of a state.
     *
     * @param copy id of the copy
     * @param part index of the part, from 0
     * @param parts total number of parts in the last part, 0 in all others
     */
    ByteBuffer encode(long copy, int part, int parts) {
        ByteBuffer bytes =
                ByteBuffer.allocate(Math.toIntExact(sizeBytes() + HEAD_BYTES + Long.BYTES))
                        .putInt(part)
                        .putInt(parts)
                        .putInt(entries.size());
        for (Entry entry : entries) {
            bytes.putInt(entry.key.length).put(entry.key);
            bytes.putInt(entry.value.length).put(entry.value);
        }
        return bytes.putLong(copy).flip();
    }

    static PeerPayload.StatePart decode(ByteBuffer bytes) throws MalformedMessageException {
        if (bytes.remaining() < HEAD_BYTES + Long.BYTES) {
            throw new MalformedMessageException("a state of only " + bytes.remaining() + " bytes");
        }
        int part = bytes.getInt();
        int parts = bytes.getInt();
        if (part < 0 || (parts != 0 && part != parts - 1)) {
            throw new MalformedMessageException(
                    "a state with the impossible part " + part + " of " + parts + " parts");
        }
        StateEntries state = entries(bytes);
        if (parts != 0 && !state.rows().isEmpty()) {
            throw new MalformedMessageException("the last part of a state has rows");
        }
        return new PeerPayload.StatePart(bytes.getLong(), part, parts, state);
    }

    private static StateEntries entries(ByteBuffer bytes) throws MalformedMessageException {
        int count = bytes.getInt();
        if (count < 0 || count > MAX_ENTRIES || count > bytes.remaining() / (2 * Integer.BYTES)) {
            throw new MalformedMessageException("a state cannot hold " + count + " entries");
        }
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            byte[] key = part(bytes);
            if (!travels(key)) {
                throw new MalformedMessageException("a state contains a key of the log itself");
            }
            entries.add(new Entry(key, part(bytes)));
        }
        if (bytes.remaining() != Long.BYTES) {
            throw new MalformedMessageException(
                    "a state with " + bytes.remaining() + " bytes after its entries");
        }
        return new StateEntries(entries);
    }

    private static byte[] part(ByteBuffer bytes) throws MalformedMessageException {
        int length = bytes.remaining() < Integer.BYTES ? -1 : bytes.getInt();
        if (length < 0 || length > bytes.remaining()) {
            throw new MalformedMessageException(
                    "a state with a key or value of " + length + " bytes");
        }
        byte[] part = new byte[length];
        bytes.get(part);
        return part;
    }
}
