package io.hadron.links;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.CopyReader;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.client.internal.copy.SourceEnds;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.model.FeatureLevel;
import io.hadron.proto.batch.Continuity;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the channel of one attempt into inputs of the machine. Runs on the client's event loop. */
final class SourceChannel implements CopyListener, SourceLook.Feed {
    private final PartitionCopy copy;
    private final long attempt;
    private @Nullable CopyReader reader;
    private int admittedBytes;
    private volatile long term = -1;

    SourceChannel(PartitionCopy copy) {
        this.copy = copy;
        this.attempt = copy.machine.attempt();
    }

    /** Link thread only. */
    SourceChannel open(HadronClient client, Continuity proof, int windowBytes) {
        Mirror mirror = copy.mirror();
        CopyRequest request =
                CopyRequest.following(
                        Objects.requireNonNull(mirror.pin()).streamId(), copy.partition, proof);
        if (copy.host.metadata().featureLevel() >= FeatureLevel.SURVIVAL) {
            request = request.withIds();
        }
        if (!mirror.stream().spec().isDense()) {
            request = request.spacedOnly();
        }
        LargePushes.HEAP.open(this);
        try {
            reader =
                    ClientTools.of(client.admin())
                            .copies()
                            .read(mirror.source(), request, windowBytes, this);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        return this;
    }

    @Override
    public long term() {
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
                        source.lowMark(),
                        source.neverWritten(),
                        SourceErrors.cut(source.tierWait()));
        int large = admittedBytes;
        admittedBytes = 0;
        Runnable window = part.done();
        Runnable done =
                () -> {
                    LargePushes.HEAP.giveBack(this, large);
                    window.run();
                };

        copy.tell(
                push,
                new SourceBatches(
                        part.batches(), part.lineage(), source.lowMark(), source.start(), done));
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

    private void tell(CopyInput.OfAttempt input) {
        copy.tell(input, null);
    }

    @Override
    public void close() {
        LargePushes.HEAP.close(this);
        if (reader != null) {
            reader.close();
        }
    }
}
