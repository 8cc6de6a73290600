package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.storage.StateVisitor;
import io.hadron.storage.StoreOp;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a group's state that may be larger than the heap. Rows have keys of their own, which
 * do not begin with 0xFF. A write joins the shard's turn, and can be read once it is durable. Shard
 * thread only.
 *
 * <p>The rows lie in one of two <em>banks</em>, which is the first byte of their stored keys. The
 * rows of another replica are written to the spare bank as they arrive. So a small write can
 * replace log and state together.
 */
public final class StoredRows {
    /** Banks sort before all other keys. Rows always travel with the first one. */
    public static final byte FIRST_PREFIX = 'A';

    public static final byte SECOND_PREFIX = 'B';

    /** The bank in use, and whether the spare one has rows. Absent until rows have arrived. */
    private static final byte[] BANK = "rb".getBytes(StandardCharsets.US_ASCII);

    private final long group;
    private final Shard shard;
    private byte bank = FIRST_PREFIX;
    private boolean hasStaged;

    /** Counts the installed states. */
    private int installs;

    /** A state without rows is installed, but the disk still shows the old ones. */
    private boolean isClearing;

    StoredRows(long group, Shard shard) {
        this.group = group;
        this.shard = shard;
    }

    /** Finds the bank, and deletes the rows of a copy that an earlier process did not finish. */
    void load(StoredState state) {
        byte[] stored = state.get(BANK);
        if (stored != null) {
            if (stored.length != 2 || !isRow(stored)) {
                throw new IllegalArgumentException("the bank of the rows is unknown");
            }
            bank = stored[0];
            hasStaged = stored[1] != 0;
            dropStaged();
        }
    }

    /** The value of a row, or null. May block. */
    public byte @Nullable [] get(byte[] key) {
        return isClearing ? null : shard.store().getState(group, stored(key));
    }

    /** Visits the rows from one key up to, but without, another, in ascending order. May block. */
    public void forEach(byte[] from, byte[] to, StateVisitor visitor) {
        if (!isClearing) {
            shard.store()
                    .forEachState(
                            group,
                            stored(from),
                            stored(to),
                            (key, value) ->
                                    visitor.visit(Arrays.copyOfRange(key, 1, key.length), value));
        }
    }

    /** Sets a row. The value must not change afterwards. */
    public void put(byte[] key, byte[] value) {
        shard.write(new StoreOp.PutState(group, stored(key), value));
    }

    public void delete(byte[] key) {
        shard.write(new StoreOp.DeleteState(group, stored(key)));
    }

    /** Deletes the rows from one key up to, but without, a later one. */
    public void deleteRange(byte[] from, byte[] to) {
        shard.write(new StoreOp.DeleteStateRange(group, stored(from), stored(to)));
    }

    private byte[] stored(byte[] key) {
        byte[] stored = new byte[1 + key.length];
        stored[0] = bank;
        System.arraycopy(key, 0, stored, 1, key.length);
        return stored;
    }

    /** Whether a key of the state belongs to one of the banks. */
    static boolean isRow(byte[] key) {
        return key[0] == FIRST_PREFIX || key[0] == SECOND_PREFIX;
    }

    /** Whether the disk has a row. May block. */
    boolean exist() {
        boolean[] found = {false};
        forEach(
                new byte[0],
                new byte[] {(byte) 0xFF},
                (_, _) -> {
                    found[0] = true;
                    return false;
                });
        return found[0];
    }

    byte bank() {
        return bank;
    }

    private byte spare() {
        return bank == FIRST_PREFIX ? SECOND_PREFIX : FIRST_PREFIX;
    }

    /** Writes rows of another replica to the spare bank. */
    void stage(List<StateEntries.Entry> rows, Runnable durable) {
        for (StateEntries.Entry row : rows) {
            byte[] key = row.key().clone();
            key[0] = spare();
            shard.write(new StoreOp.PutState(group, key, row.value()));
        }
        hasStaged = true;
        shard.write(bankOp(), durable);
    }

    void dropStaged() {
        if (hasStaged) {
            hasStaged = false;
            deleteUpTo(new byte[] {spare()}, spare() + 1);
            shard.write(bankOp());
        }
    }

    /**
     * Deletes the group's whole state except the staged rows, which must be durable. They are the
     * rows from now on.
     */
    void keepOnlyStaged() {
        int install = ++installs;
        isClearing = !hasStaged;
        if (hasStaged) {
            hasStaged = false;
            bank = spare();
            deleteUpTo(new byte[0], bank);
            deleteUpTo(new byte[] {(byte) (bank + 1)}, 0xFF);
            shard.write(bankOp());
        } else {
            bank = FIRST_PREFIX;
            shard.write(new StoreOp.ClearState(group), () -> isClearing &= install != installs);
        }
    }

    private void deleteUpTo(byte[] from, int letter) {
        shard.write(new StoreOp.DeleteStateRange(group, from, new byte[] {(byte) letter}));
    }

    private StoreOp bankOp() {
        return new StoreOp.PutState(group, BANK, new byte[] {bank, (byte) (hasStaged ? 1 : 0)});
    }
}
