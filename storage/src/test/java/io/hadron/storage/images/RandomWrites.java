package io.hadron.storage.images;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.Batches;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Makes writes of every kind that fit the contents so far. */
final class RandomWrites {
    private static final int KEYS = 6;

    /** This log is rarely cut, so that its batches keep old files alive. */
    private static final int SLOW = 0;

    private final Random random;
    private Contents contents;

    RandomWrites(Random random, Contents contents) {
        this.random = random;
        this.contents = contents;
    }

    Contents contents() {
        return contents;
    }

    List<StoreOp> next() {
        if (random.nextInt(12) == 0) {
            return List.of(made(replacement(1 + random.nextInt(2))));
        }
        List<StoreOp> ops = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            int group = random.nextInt(12) == 0 ? SLOW : 1 + random.nextInt(Contents.GROUPS - 1);
            boolean appended =
                    ops.stream()
                            .anyMatch(op -> op.group() == group && op instanceof StoreOp.Append);
            ops.add(made(operation(group, appended)));
        }
        return ops;
    }

    /** A write whose last operation leaves a gap. None of it may ever be stored. */
    List<StoreOp> bad() {
        long end = contents.groups().get(1).end();
        return List.of(
                new StoreOp.PutState(2, key(), bytes(20)),
                append(1, end, bytes(size())),
                append(1, end + 100, bytes(10)));
    }

    /** A write of one batch with this payload. */
    List<StoreOp> carrying(byte[] payload) {
        return List.of(made(append(3, contents.groups().get(3).end(), payload)));
    }

    private StoreOp made(StoreOp op) {
        contents = contents.after(op);
        return op;
    }

    private StoreOp operation(int group, boolean appended) {
        Contents.Group now = contents.groups().get(group);
        int kind = random.nextInt(40);
        if (kind < 6) {
            return new StoreOp.PutState(
                    group, key(), bytes(kind == 0 ? size() : random.nextInt(50)));
        } else if (kind < 7) {
            byte[] from = key();
            return new StoreOp.DeleteStateRange(group, from, new byte[] {(byte) (from[0] + 2)});
        } else if (kind < 8) {
            return new StoreOp.DeleteState(group, key());
        } else if (kind < 9) {
            return new StoreOp.ClearState(group);
        } else if (kind < 15 && (group != SLOW || now.log().size() > 6)) {
            return new StoreOp.TrimPrefix(group, random.nextLong(now.low(), now.end() + 3));
        } else if (kind < 18 && !appended && now.log().size() > 1) {
            return new StoreOp.TruncateSuffix(
                    group, now.log().get(random.nextInt(1, now.log().size())).last());
        } else if (kind == 18 && !appended) {
            return new StoreOp.DropLog(group);
        }
        return append(group, now.end(), bytes(size()));
    }

    private StoreOp replacement(int group) {
        Contents.Group now = contents.groups().get(group);
        List<ByteBuffer> batches = new ArrayList<>();
        long base = now.low();
        for (Contents.Batch old : now.log()) {
            if (random.nextInt(3) == 0) {
                batches.add(
                        batch(
                                base,
                                old.last(),
                                bytes(random.nextInt(old.size() - BatchFrame.HEADER_BYTES + 1))));
                base = old.last() + 1;
            } else if (random.nextBoolean()) {
                base = old.last() + 1;
            }
        }
        return batches.isEmpty()
                ? new StoreOp.SetSize(group, now.end(), Contents.bytes(now.log()))
                : new StoreOp.Replace(group, batches);
    }

    private StoreOp append(int group, long base, byte[] payload) {
        long last = base + random.nextInt(3);
        return new StoreOp.Append(group, base, last, batch(base, last, payload));
    }

    private ByteBuffer batch(long base, long last, byte[] payload) {
        int size = BatchFrame.HEADER_BYTES + payload.length;
        ByteBuffer batch =
                random.nextInt(4) == 0
                        ? ByteBuffer.allocateDirect(size)
                        : ByteBuffer.allocate(size);
        Batches.fill(batch, base, (int) (last + 1 - base), 0, payload);
        return batch;
    }

    /** Sizes for tables, blob files and payload files, and a few beyond a whole journal file. */
    private int size() {
        int kind = random.nextInt(200);
        return random.nextInt(kind == 0 ? 300_000 : kind < 60 ? 20_000 : 2_000);
    }

    private byte[] key() {
        return new byte[] {(byte) random.nextInt(KEYS)};
    }

    /** Some are zeros, like the unused part of a file. */
    private byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        if (random.nextInt(10) > 0) {
            random.nextBytes(bytes);
        }
        return bytes;
    }
}
