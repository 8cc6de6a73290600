package io.hadron.control.tier;

import io.hadron.control.session.Payload;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Checked pieces in direct memory. Nothing pins them, so there is always room for the next
 * download. {@link ReadLoop} only.
 */
final class PieceCache {
    /** Bounds the heap that tiny pieces take. */
    private static final int MOST_PIECES = 4_096;

    private final ReadLoop loop;
    private final long awaitedMs;
    private final Map<PieceId, Block> byPiece = new LinkedHashMap<>();

    /** The least recently used block comes first. */
    private final LinkedHashSet<Block> blocks = new LinkedHashSet<>();

    private final LinkedHashSet<Block> awaited = new LinkedHashSet<>();
    private final AtomicLong bytes = new AtomicLong();

    /** The sound pieces of one download. */
    private static final class Block {
        final List<PieceId> keys;
        final long position;
        final Payload memory;
        long usedMs;

        Block(List<PieceId> keys, long position, Payload memory) {
            this.keys = keys;
            this.position = position;
            this.memory = memory;
        }
    }

    /** A sequential reader that has not used its pieces for {@code awaitedMs} counts as gone. */
    PieceCache(ReadLoop loop, long awaitedMs) {
        this.loop = loop;
        this.awaitedMs = awaitedMs;
    }

    boolean has(PieceId key) {
        return byPiece.containsKey(key);
    }

    /** Adds no reference. */
    @Nullable Payload get(PieceId key) {
        Block block = byPiece.get(key);
        if (block == null) {
            return null;
        }
        block.usedMs = loop.nowMs();
        blocks.addLast(block);
        return block.memory.slice(
                (int) (key.piece().position() - block.position), key.piece().size());
    }

    /** Whether a piece shares its memory with no other. */
    boolean isAlone(PieceId key) {
        Block block = byPiece.get(key);
        return block != null && block.memory.size() == key.piece().size();
    }

    void add(List<PieceId> keys, long position, Payload memory, boolean ahead) {
        Block block = new Block(keys, position, memory.retain());
        block.usedMs = loop.nowMs();
        keys.forEach(key -> byPiece.put(key, block));
        blocks.add(block);
        bytes.addAndGet(memory.size());
        if (ahead) {
            awaited.add(block);
        }
    }

    /** Notes that a reader has reached the end of a piece. */
    void passed(PieceId key) {
        Block block = byPiece.get(key);
        if (block != null && block.keys.getLast().equals(key)) {
            awaited.remove(block);
        }
    }

    /** Returns the size of the blocks that sequential readers are about to use. */
    long awaitedBytes() {
        forgetGoneReaders();
        return awaited.stream().mapToLong(block -> block.memory.size()).sum();
    }

    /** Thread-safe. */
    long bytes() {
        return bytes.get();
    }

    /** Awaited blocks go last. */
    void shrinkTo(long limit) {
        forgetGoneReaders();
        while (!blocks.isEmpty() && (bytes.get() > limit || byPiece.size() > MOST_PIECES)) {
            Block block =
                    blocks.stream()
                            .filter(each -> !awaited.contains(each))
                            .findFirst()
                            .orElse(blocks.getFirst());
            blocks.remove(block);
            awaited.remove(block);
            block.keys.forEach(byPiece::remove);
            bytes.addAndGet(-block.memory.size());
            block.memory.release();
        }
    }

    private void forgetGoneReaders() {
        long nowMs = loop.nowMs();
        awaited.removeIf(block -> nowMs - block.usedMs > awaitedMs);
    }
}
