package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.Copies;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.CopyReader;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads the offsets that an earlier point lacks because of damage. Without an answer they count as
 * damaged, which stays true of the point.
 */
final class DamageProbe implements CopyListener {
    private static final int WINDOW_BYTES = 2 << 20;

    private final BlockingQueue<Boolean> mended = new LinkedBlockingQueue<>();
    private final long until;

    /** Event loop only. */
    private long damagedEnd;

    private DamageProbe(long until) {
        this.until = until;
    }

    /** Returns true if some of the offsets can be read again, or their loss was accepted. */
    static boolean isMended(Copies source, String stream, CopyRequest hole, Duration patience)
            throws InterruptedException {
        DamageProbe probe = new DamageProbe(hole.until());
        CopyReader reader = source.read(stream, hole, WINDOW_BYTES, probe);
        try {
            return Boolean.TRUE.equals(
                    probe.mended.poll(patience.toMillis(), TimeUnit.MILLISECONDS));
        } finally {
            reader.close();
        }
    }

    @Override
    public void opened(String unproven) {}

    @Override
    public void pushed(CopiedPart part) {
        CopiedPart.Damage damage = part.damage();
        damagedEnd = damage == null ? damagedEnd : damage.end();
        if (part.next() > Math.max(part.offset(), damagedEnd)) {
            mended.add(true);
        } else if (damagedEnd >= until) {
            mended.add(false);
        }
        part.done().run();
    }

    @Override
    public void interrupted(HadronException why) {}

    /** A batch that lies across an end of the hole was readable. */
    @Override
    public void failed(HadronException why) {
        mended.add(why.code() == ErrorCode.COPY_DIVERGED);
    }
}
