package io.hadron.operations.work;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a task or a job: the bytes themselves, or their place in the job's stream {@code
 * chunks}.
 *
 * @param inline the bytes if there are no chunks. They must not change
 * @param chunks the offsets of the parts, rising
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredResult(Form form, int size, byte[] inline, List<Long> chunks) {
    public static final int MAX_BYTES = 100 << 20;

    /**
     * The worker examines the bytes once, so that readers can pass them on part by part. The names
     * are stored.
     */
    public enum Form {
        JSON,
        TEXT,
        BINARY
    }

    public StoredResult {
        chunks = List.copyOf(chunks);
        if (size < 0 || size > MAX_BYTES || inline.length != (chunks.isEmpty() ? size : 0)) {
            throw new IllegalArgumentException(
                    "a result of " + size + " bytes has " + inline.length + " inline");
        }
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(form.name());
        out.writeInt(size);
        out.writeShort(chunks.size());
        for (long offset : chunks) {
            out.writeLong(offset);
        }
        out.write(inline);
    }

    static StoredResult read(DataInputStream in) throws IOException {
        Form form = Form.valueOf(in.readUTF());
        int size = in.readInt();
        List<Long> chunks = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            chunks.add(in.readLong());
        }
        return new StoredResult(form, size, in.readNBytes(chunks.isEmpty() ? size : 0), chunks);
    }
}
