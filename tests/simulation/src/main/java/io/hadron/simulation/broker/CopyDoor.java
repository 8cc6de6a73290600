package io.hadron.simulation.broker;

import com.google.protobuf.ByteString;
import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.consumer.ProgressReader;
import io.hadron.control.consumer.StateCalls;
import io.hadron.control.copy.BackupEndLookup;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ImportRequest;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.proto.wire.ProgressOwner;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.simulation.world.CrashPoint;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests of links, backups and restores to one partition. Must be called in a turn of the
 * shard.
 */
public record CopyDoor(Broker broker, long group) {
    private static final int TIMEOUT_MS = 600;

    private void atPartition(Reply<?> reply, Consumer<StreamController> action) {
        StreamController partition = broker.partitions().partition(group);
        if (partition == null) {
            reply.fail(Failure.getDefaultInstance());
        } else {
            action.accept(partition);
        }
    }

    /**
     * Imports batches. Without batches, only asks for the mirror's end.
     *
     * @param term 0 = any
     * @param lineage null unless the batches are those of a dense stream
     */
    public void append(
            long term,
            List<ByteBuffer> batches,
            @Nullable Lineage lineage,
            boolean byLink,
            Reply<ImportResponse> reply) {
        ImportRequest request =
                ImportRequest.newBuilder()
                        .setGroup(group)
                        .setTerm(term)
                        .setLineage(ByteString.copyFrom(Lineage.encode(lineage)))
                        .setTimeoutMs(TIMEOUT_MS)
                        .build();
        atPartition(
                reply,
                partition -> {
                    Payload payload = broker.buffers().own(CopyLink.join(batches));
                    partition.imports().append(request, payload, byLink, payload::release, reply);
                    broker.life().pass(CrashPoint.BATCH_ADMITTED);
                });
    }

    public void end(Reply<PartitionEnd> reply) {
        atPartition(reply, partition -> BackupEndLookup.read(partition, reply));
    }

    public void progress(SchemaObject owner, Reply<ProgressPage> reply) {
        atPartition(
                reply,
                partition ->
                        new ProgressReader(
                                        partition,
                                        broker.partitions().consumersOf(group),
                                        _ -> true)
                                .read(List.of(owner), reply));
    }

    /** Installs progress. See {@link ProgressInstaller} for the epoch. */
    public void install(long epoch, ProgressEntry entry, Reply<ProgressInstalled> reply) {
        atPartition(
                reply,
                partition -> {
                    var installer =
                            new ProgressInstaller(
                                    partition, broker.partitions().consumersOf(group), epoch);
                    if (entry.getOwner() == ProgressOwner.OWNER_PIPELINE) {
                        installer.pipeline(entry, broker.life().clockMs(), reply);
                    } else {
                        installer.group(entry, reply);
                    }
                });
    }

    /** Holds or releases the commits of a transaction controller. */
    public void hold(long holder, boolean begins, Reply<Long> reply) {
        TransactionDesk desk = broker.desk(group);
        if (desk == null) {
            reply.fail(Failure.getDefaultInstance());
        } else if (begins) {
            desk.gate().hold(holder, reply);
        } else {
            desk.gate().release(holder, reply);
        }
    }

    public void export(StateQuestion question, Reply<StatePage> reply) {
        atPartition(reply, partition -> states(partition).export(Team.UNLIMITED, question, reply));
    }

    public void installState(StateInstall install, Reply<StateInstalled> reply) {
        atPartition(
                reply,
                partition ->
                        states(partition)
                                .install(install, ProgressInstaller.RESTORE, _ -> true, reply));
    }

    private StateCalls states(StreamController partition) {
        return new StateCalls(partition, broker.partitions().consumersOf(group));
    }
}
