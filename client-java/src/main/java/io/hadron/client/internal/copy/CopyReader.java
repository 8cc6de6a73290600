package io.hadron.client.internal.copy;

import com.google.protobuf.ByteString;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.LeaderSeeker;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyOpened;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.StreamInfo;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Reads one partition for a copy, and follows its leader. Runs on the event loop. */
public final class CopyReader implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int LARGE_BYTES = 2 << 20;

    private final Lane lane;
    private final StreamName stream;
    private final CopyRequest request;
    private final int windowBytes;
    private final CopyListener listener;
    private final LeaderSeeker leader;
    private Continuity proof;
    private long next;
    private @Nullable Session session;

    /**
     * The parts that the listener still holds. A new session would get a new window beside them.
     */
    private int heldParts;

    private volatile boolean closed;

    CopyReader(
            Lane lane,
            StreamName stream,
            CopyRequest request,
            int windowBytes,
            CopyListener listener) {
        this.lane = lane;
        this.stream = stream;
        this.request = request;
        this.windowBytes = windowBytes;
        this.listener = listener;
        this.proof = request.proof();
        this.next = request.from();
        this.leader = new LeaderSeeker(lane, stream, request.partition(), new Search());
    }

    void start() {
        lane.loop().execute(leader::seek);
    }

    /** Ends the reading, and returns its bytes to the window. Any thread. */
    @Override
    public void close() {
        closed = true;
        onLoop(() -> {
            leader.close();
            leave();
        });
    }

    private void onLoop(Runnable action) {
        try {
            lane.loop().execute(action);
        } catch (RejectedExecutionException clientClosed) {
            closed = true;
        }
    }

    private void leave() {
        if (session != null) {
            session.connection.closeChannel(session.channel, TIMEOUT, () -> {});
            session = null;
        }
    }

    private void giveUp(HadronException why) {
        if (!closed) {
            close();
            listener.failed(why);
        }
    }

    private void lost(HadronException why) {
        if (!why.retryable()) {
            giveUp(why);
        } else if (!closed) {
            listener.interrupted(why);
            leader.again(why);
        }
    }

    private final class Search implements LeaderSeeker.Seeking {
        @Override
        public boolean needsLeader() {
            return !closed && session == null && heldParts == 0;
        }

        @Override
        public void found(Route route) {
            StreamInfo known = lane.known(stream);
            if (known == null || known.getId() != request.streamId()) {
                giveUp(
                        Failures.of(
                                ErrorCode.UNKNOWN_STREAM,
                                stream + " was deleted, or created anew"));
            } else if (needsLeader()) {
                session = new Session(route.connection());
                session.open(known.getPartitions(request.partition()).getGroup());
            }
        }

        @Override
        public void delayed(HadronException why) {
            if (!closed) {
                listener.interrupted(why);
            }
        }

        @Override
        public void failed(HadronException why) {
            giveUp(why);
        }

        @Override
        public void moved(Route from) {
            leave();
            lost(
                    Failures.of(
                            ErrorCode.NOT_LEADER,
                            stream + "/" + request.partition() + " has a new leader"));
        }
    }

    private final class Session implements ReplyHandler, ChannelHandler {
        private final Connection connection;
        private long channel;

        private Session(Connection connection) {
            this.connection = connection;
        }

        private void open(long group) {
            CopyOpenRequest header =
                    CopyOpenRequest.newBuilder()
                            .setGroup(group)
                            .setProof(ByteString.copyFrom(proof.with(Origins.NONE).encode()))
                            .setLastOrigin(proof.lastOrigin())
                            .setFrom(next)
                            .setUntil(request.until())
                            .setPassesUndecided(request.passesUndecided())
                            .setWindowBytes(windowBytes)
                            .setWantsIds(request.wantsIds())
                            .setTakesDense(request.takesDense())
                            .setPassesDamage(request.passesDamage())
                            .build();
            channel = connection.open(Method.COPY_OPEN, header, TIMEOUT, this, this);
        }

        private boolean isCurrent() {
            return session == this && !closed;
        }

        @Override
        public void replied(Frame frame) throws FrameException {
            if (isCurrent()) {
                leader.worked();
                listener.opened(frame.header(CopyOpened.parser()).getUnproven());
            }
        }

        @Override
        public boolean admitsLarge(int frameBytes) {
            if (frameBytes > LARGE_BYTES && isCurrent() && !listener.admits(frameBytes)) {
                close();
            }
            return isCurrent();
        }

        @Override
        public void pushed(Frame frame) throws FrameException {
            if (!isCurrent()) {
                return;
            }
            CopyPush header = frame.header(CopyPush.parser());
            int bytes = frame.payloadBytes();
            ByteBuffer batches = frame.bytes().slice(frame.payloadStart(), bytes);
            Lineage lineage;
            try {
                lineage = Lineage.decode(header.getLineage().toByteArray());
                if (header.getOffset() != next
                        || CopiedBatches.convert(batches, next) != header.getNext()) {
                    throw new FrameException("a push does not continue the copy at offset " + next);
                }
            } catch (BatchFormatException | IllegalArgumentException e) {
                leave();
                lost(
                        Failures.of(
                                ErrorCode.CONNECTION_LOST,
                                connection.peer()
                                        + " has sent an invalid batch of "
                                        + stream
                                        + ": "
                                        + e.getMessage()));
                return;
            }
            proof = proof.after(batches, lineage);
            next = header.getNext();
            heldParts += bytes == 0 ? 0 : 1;
            Runnable done = bytes == 0 ? () -> {} : () -> onLoop(() -> giveBack(bytes));
            SourceEnds ends =
                    new SourceEnds(
                            header.getLowMark(),
                            header.getDecidedEnd(),
                            header.getCommittedEnd(),
                            header.getCommonMark(),
                            header.getPurgeMark(),
                            header.getTerm(),
                            header.getStart(),
                            header.getNeverWritten(),
                            header.getTierWait());
            CopiedPart.Damage damage =
                    header.getDamagedEnd() > header.getOffset()
                            ? new CopiedPart.Damage(header.getDamagedEnd(), header.getDamage())
                            : null;
            listener.pushed(
                    new CopiedPart(
                            header.getOffset(), next, ends, batches, lineage, proof, done, damage));
        }

        private void giveBack(int bytes) {
            heldParts--;
            if (isCurrent()) {
                connection.credit(channel, bytes);
            } else {
                leader.seek();
            }
        }

        @Override
        public void failed(HadronException error) {
            ended(error);
        }

        @Override
        public void ended(HadronException why) {
            if (session == this) {
                session = null;
                lost(why);
            }
        }
    }
}
