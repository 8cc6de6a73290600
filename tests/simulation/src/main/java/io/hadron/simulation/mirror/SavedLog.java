package io.hadron.simulation.mirror;

import com.google.protobuf.ByteString;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.history.Rule;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.CopyLink;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.sabotage.PlantedBug;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One partition in a chain of points. As in the files, a batch replaces all from its offset on. */
public final class SavedLog {
    private final RunScene scene;
    private final long partition;
    private final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();
    private Continuity proof = Continuity.NONE;
    private long first;

    public SavedLog(RunScene scene, long partition) {
        this.scene = scene;
        this.partition = partition;
    }

    /** Copies up to the end, and reports once whether that has worked. */
    public void copy(PartitionEnd end, Consumer<Boolean> then) {
        Broker leader = scene.presumedLeader(partition);
        if (leader == null) {
            then.accept(false);
            return;
        }
        if (end.settledEnd() < proof.end()) {
            restart();
        }
        new Reading(leader, end, then);
    }

    private void restart() {
        proof = Continuity.NONE;
        first = 0;
    }

    private void write(CopyPush header, ByteBuffer pushed, PartitionEnd end) {
        long settled =
                scene.bug == PlantedBug.BACKUP_FORGETS_INTENTS ? end.end() : end.settledEnd();
        proof =
                CopiedBatches.save(
                                pushed, proof, settled, end.end(), end.open()::contains, this::add)
                        .tracing(
                                Lineage.decode(header.getLineage().toByteArray()),
                                header.getOffset(),
                                Math.min(end.end(), header.getNext()));
    }

    private void add(ByteBuffer batch) {
        long base = BatchView.of(batch, 0).baseOffset();
        batches.tailMap(base).clear();
        batches.put(base, batch);
    }

    /** Completes a point, and returns the batches that its restore imports. */
    public List<ByteBuffer> save(PartitionEnd cut, long lowMarkAfter) {
        first = cut.first(first, proof.lostEnd(), lowMarkAfter);
        List<ByteBuffer> all =
                new ArrayList<>(
                        CopiedBatches.leadIn(
                                first, proof.cleanEnd(), proof.keptFrom(first).origins()));
        batches.values()
                .forEach(batch ->
                        all.addAll(CopiedBatches.between(batch, first, cut.end(), _ -> false)));
        ByteBuffer joined = CopyLink.join(all);
        if (CopiedBatches.convert(joined, 0) != cut.end()) {
            scene.broken(Rule.B1_POINT_RESTORES, "the batches of a point do not reach " + cut);
        }
        return all;
    }

    /** Returns the lineage of the last point, or null for a spaced stream. */
    public @Nullable Lineage lineage() {
        return scene.controller().offsets() == null
                ? null
                : proof.keptFrom(first).lineage(0, Long.MAX_VALUE);
    }

    private final class Reading implements CopyLink.Listener {
        private final PartitionEnd end;
        private final Consumer<Boolean> then;
        private final CopyLink link;
        private boolean over;

        private Reading(Broker leader, PartitionEnd end, Consumer<Boolean> then) {
            this.end = end;
            this.then = then;
            var request =
                    CopyOpenRequest.newBuilder()
                            .setGroup(partition)
                            .setProof(ByteString.copyFrom(proof.encode()))
                            .setUntil(end.end())
                            .setPassesUndecided(true);
            this.link = new CopyLink(leader, request, scene.dice, this);
            scene.repeat(300, () -> !over, this::watch);
        }

        private void watch() {
            if (!link.isUsable()) {
                end(false);
            }
        }

        @Override
        public void opened(String unproven) {
            if (!unproven.isEmpty()) {
                again();
            }
        }

        @Override
        public void pushed(CopyPush header, ByteBuffer pushed) {
            if (!end.isKnownIn(header.getTerm())) {
                end(false);
                return;
            }
            write(header, pushed, end);
            if (header.getNext() >= end.end()) {
                end(true);
            } else if (pushed.hasRemaining()) {
                link.grant(pushed.remaining());
            }
        }

        @Override
        public void failed(Failure failure) {
            if (failure.getCode() == ErrorCode.COPY_DIVERGED.number()) {
                scene.cluster
                        .audit()
                        .problem("V1: a sound backup is called diverged: " + failure.getMessage());
            } else if (failure.getCode() == ErrorCode.COPY_STALE.number()) {
                again();
            } else {
                end(false);
            }
        }

        private void again() {
            close();
            restart();
            copy(end, then);
        }

        private void end(boolean complete) {
            close();
            then.accept(complete);
        }

        private void close() {
            over = true;
            link.cut();
        }
    }
}
