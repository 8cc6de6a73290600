package io.hadron.links;

import io.hadron.client.HadronException;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.SourceEnds;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.CopyInput.Barred;

/** Turns the channel of one attempt into inputs of the machine. Runs on the client's event loop. */
final class SourceChannel implements CopyListener {
    private final LinkThread thread;
    private final PartitionCopy copy;
    private final long attempt;
    private int admittedBytes;
    private volatile long term = -1;

    SourceChannel(LinkThread thread, PartitionCopy copy, long attempt) {
        this.thread = thread;
        this.copy = copy;
        this.attempt = attempt;
        LargePushes.HEAP.open(this);
    }

    /** Returns the source's term, or -1. Any thread. */
    long term() {
        return term;
    }

    @Override
    public void opened(String unproven) {
        tell(new CopyInput.Opened(attempt, SourceErrors.cut(unproven)));
    }

    @Override
    public boolean admits(int bytes) {
        String refusal = LargePushes.HEAP.take(this, bytes);
        if (refusal.isEmpty()) {
            admittedBytes = bytes;
        } else {
            tell(new CopyInput.MirrorFailed(attempt, refusal));
        }
        return refusal.isEmpty();
    }

    @Override
    public void pushed(CopiedPart part) {
        SourceEnds source = part.source();
        term = source.term();
        var push =
                new CopyInput.Pushed(
                        attempt,
                        part.offset(),
                        part.next(),
                        source.committedEnd(),
                        source.lowMark());
        CopiedPart passed = admittedBytes == 0 ? part : returning(part, admittedBytes);
        admittedBytes = 0;
        thread.execute(() -> copy.step(push, passed));
    }

    private CopiedPart returning(CopiedPart part, int bytes) {
        Runnable done = part.done();
        return new CopiedPart(
                part.offset(),
                part.next(),
                part.source(),
                part.batches(),
                part.proof(),
                () -> {
                    LargePushes.HEAP.giveBack(this, bytes);
                    done.run();
                });
    }

    /** The link looks for the source once, instead of once for each partition. */
    @Override
    public void interrupted(HadronException why) {
        failed(why);
    }

    @Override
    public void failed(HadronException why) {
        term = -1;
        Barred barred = SourceErrors.of(why);
        tell(new CopyInput.SourceFailed(attempt, barred.state(), barred.problem()));
    }

    private void tell(CopyInput input) {
        thread.execute(() -> copy.step(input));
    }

    /** Any thread. */
    void close() {
        LargePushes.HEAP.close(this);
    }
}
