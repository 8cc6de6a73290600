package io.hadron.server.api.progress;

import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstall;
import io.hadron.proto.wire.ProgressInstallRequest;
import io.hadron.proto.wire.ProgressInstallResponse;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.kafkagroup.KafkaGroupNodes;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/**
 * Installs progress in the partitions that this node leads. Each entry fails on its own. Blocks.
 */
public final class ProgressInstalls {
    private static final int MAX_ENTRIES = 100_000;

    private final PartitionLookup lookup;
    private final KafkaGroupNodes kafka;
    private final SystemStreamCreator system;
    private final ControllerCommands commands;

    ProgressInstalls(
            PartitionLookup lookup,
            KafkaGroupNodes kafka,
            SystemStreamCreator system,
            ControllerCommands commands) {
        this.lookup = lookup;
        this.kafka = kafka;
        this.system = system;
        this.commands = commands;
    }

    public static ProgressInstalls of(Api api) {
        return ProgressOperations.TABLE.handlersOf(api).installs;
    }

    ProgressInstallResponse restore(ProgressInstallRequest request)
            throws RequestFailure, InterruptedException {
        SystemStreamCreator.requireLevel(lookup.metadata().get(), "restores", FeatureLevel.MIRRORS);
        if (request.getInstallsCount() > MAX_ENTRIES) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a request installs at most " + MAX_ENTRIES + " entries");
        }
        return ProgressInstallResponse.newBuilder()
                .addAllResults(
                        install(request.getInstallsList(), _ -> ProgressInstaller.RESTORE, false))
                .build();
    }

    /**
     * Checks no rights. Returns one result for each entry.
     *
     * @param epochs gives {@link ProgressInstaller#epoch} by the stream
     * @param renew whether to write unchanged offsets of Kafka's groups, so that they do not expire
     */
    public List<ProgressInstalled> install(
            List<ProgressInstall> installs, ToLongFunction<ObjectId> epochs, boolean renew)
            throws InterruptedException {
        KafkaCopyRound offsets = new KafkaCopyRound(lookup.metadata(), kafka, system);
        NoteRound notes = new NoteRound(commands);
        List<CompletableFuture<ProgressInstalled>> begun = new ArrayList<>();
        for (ProgressInstall install : installs) {
            try {
                begun.add(begin(install, epochs, offsets, notes));
            } catch (RequestFailure e) {
                begun.add(CompletableFuture.failedFuture(e));
            }
        }
        offsets.send(renew);
        notes.send();
        ShardCalls.settle(begun);
        List<ProgressInstalled> results = new ArrayList<>();
        for (CompletableFuture<ProgressInstalled> each : begun) {
            try {
                results.add(ShardCalls.await(each));
            } catch (RequestFailure e) {
                results.add(ProgressInstalled.newBuilder().setFailure(e.failure()).build());
            }
        }
        return results;
    }

    private CompletableFuture<ProgressInstalled> begin(
            ProgressInstall install,
            ToLongFunction<ObjectId> epochs,
            KafkaCopyRound offsets,
            NoteRound notes)
            throws RequestFailure {
        StreamController partition = lookup.partition(install.getGroup());
        ProgressInstaller installer =
                new ProgressInstaller(
                        partition,
                        lookup.partitions().consumersOf(install.getGroup()),
                        epochs.applyAsLong(partition.place().stream()));
        ProgressEntry entry = install.getEntry();
        return switch (entry.getOwner()) {
            case OWNER_GROUP ->
                    entry.getDetails().getSourceCreatedMs() > 0
                            ? notes.add(partition, reply -> installer.source(entry, reply))
                            : ShardCalls.ask(
                                    partition.shard(), reply -> installer.group(entry, reply));
            case OWNER_PIPELINE -> {
                long keyId = UUID.randomUUID().getLeastSignificantBits() >>> 2;
                yield ShardCalls.ask(
                        partition.shard(), reply -> installer.pipeline(entry, keyId, reply));
            }
            case OWNER_KAFKA_GROUP -> offsets.add(installer, entry);
            case OWNER_SCHEDULE -> notes.add(partition, reply -> installer.schedule(entry, reply));
            case UNRECOGNIZED ->
                    throw new RequestFailure(
                            ErrorCode.INVALID_REQUEST,
                            "the owner of the progress is of an unknown kind");
        };
    }
}
