package io.hadron.simulation.sabotage;

import io.hadron.storage.StoreOp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** The keys under which the drivers store state, identified by their first bytes. */
public enum StoredKey {
    /** The highest term that a replica has seen. */
    FENCE("rf"),
    /** The start offset of each term in a log. */
    TERMS("rt"),
    /** One producer of a partition. */
    PRODUCER("p"),
    /** One row of the ids of an OutTable stream. */
    IDS("i"),
    /** The offset up to which the stored producer table is complete. */
    PRODUCERS_END("sa"),
    /** The log offset that a consumer controller's snapshot covers. */
    SNAPSHOT_END("ca");

    private final String prefix;

    StoredKey(String prefix) {
        this.prefix = prefix;
    }

    /** The bytes of the key, or of its prefix if keys are longer. */
    public byte[] bytes() {
        return prefix.getBytes(StandardCharsets.US_ASCII);
    }

    public boolean matches(byte[] key) {
        return key.length >= prefix.length()
                && IntStream.range(0, prefix.length()).allMatch(i -> key[i] == prefix.charAt(i));
    }

    public boolean isIn(StoreOp op) {
        return (op instanceof StoreOp.PutState put && matches(put.key()))
                || (op instanceof StoreOp.DeleteState delete && matches(delete.key()));
    }

    public boolean isIn(List<StoreOp> ops) {
        return ops.stream().anyMatch(this::isIn);
    }
}
