package io.hadron.core.pipeline.copy;

import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.FeatureLevel;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A page of a copied state. Its body continues the framed {@code CopyItem}s of the page before, at
 * any byte. Backups store pages, so every later version reads them.
 *
 * @param inputEnd if the page ends a round, the end that the input must have; otherwise -1
 * @param heapBytes if the page ends a round, the heap that its open instances hold
 * @param largeBytes the size of the large payload with which the page begins, or 0
 * @param needsHandlerRules the page, or one before it, has state of feature level 19. Earlier
 *     releases would misread that state, so they get a version that they refuse
 */
public record CopyPage(
        long inputEnd, long heapBytes, int largeBytes, boolean needsHandlerRules, ByteBuffer body) {
    private static final byte VERSION = 1;
    private static final byte HANDLERS_VERSION = FeatureLevel.HANDLERS;
    private static final int CHECKED_FROM = 1 + Integer.BYTES;
    private static final int HEAD_BYTES = CHECKED_FROM + 2 * Long.BYTES + Integer.BYTES;

    /** The largest body. */
    public static final int BODY_BYTES = (1 << 20) - HEAD_BYTES;

    public boolean endsRound() {
        return inputEnd >= 0;
    }

    ByteBuffer encode() {
        ByteBuffer page =
                ByteBuffer.allocate(HEAD_BYTES + body.remaining())
                        .put(needsHandlerRules ? HANDLERS_VERSION : VERSION)
                        .putInt(0)
                        .putLong(inputEnd)
                        .putLong(heapBytes)
                        .putInt(largeBytes)
                        .put(body.duplicate())
                        .flip();
        return page.putInt(1, checksum(page));
    }

    /** Reads a page, or throws {@link MalformedConsumerDataException}. */
    public static CopyPage decode(ByteBuffer bytes) {
        ByteBuffer page = bytes.slice();
        if (page.remaining() < HEAD_BYTES
                || page.remaining() > HEAD_BYTES + BODY_BYTES
                || page.getInt(1) != checksum(page)) {
            throw new MalformedConsumerDataException("the page is damaged");
        }
        byte version = page.get(0);
        if (version != VERSION && version != HANDLERS_VERSION) {
            throw new MalformedConsumerDataException("the page is from a newer version");
        }
        page.position(CHECKED_FROM);
        return new CopyPage(
                page.getLong(),
                page.getLong(),
                page.getInt(),
                version == HANDLERS_VERSION,
                page.slice());
    }

    private static int checksum(ByteBuffer page) {
        CRC32C sum = new CRC32C();
        sum.update(page.duplicate().position(CHECKED_FROM));
        return (int) sum.getValue();
    }
}
