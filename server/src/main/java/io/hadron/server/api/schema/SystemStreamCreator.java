package io.hadron.server.api.schema;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.planner.SystemDocuments;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates the system streams when a client names one, or a writer needs them. Blocks. */
public final class SystemStreamCreator {
    private static final int ATTEMPTS = 10;
    private static final List<String> NAMES =
            SystemStreams.READABLE.stream().map(QualifiedName::toString).toList();

    private final Supplier<MetadataView> metadata;
    private final FreshMetadata fresh;
    private final ControllerCommands commands;
    private final ServingWaiter serving;
    private final ProducerIdAllocator producerIds;
    private final WorkerStreamCreator workers;
    private final ReentrantLock creating = new ReentrantLock();
    private volatile Supplier<CompletableFuture<?>> firstRecords =
            () -> CompletableFuture.completedFuture(true);

    public SystemStreamCreator(
            Supplier<MetadataView> metadata,
            FreshMetadata fresh,
            ControllerCommands commands,
            ServingWaiter serving) {
        this.metadata = metadata;
        this.fresh = fresh;
        this.commands = commands;
        this.serving = serving;
        this.producerIds = new ProducerIdAllocator(commands);
        this.workers = new WorkerStreamCreator(metadata, fresh, commands, serving);
    }

    /**
     * Connects the node's writers.
     *
     * @param changed runs at each change of the metadata, and must return at once
     * @param written completes when new streams have their first records, or after a time limit
     */
    public void attach(Runnable changed, Supplier<CompletableFuture<?>> written) {
        firstRecords = written;
        serving.onChange(changed);
    }

    public long producerId() throws RequestFailure, InterruptedException {
        return producerIds.next();
    }

    /** Has the streams ready if an allowed request names one of them. */
    public void before(Object request) throws RequestFailure, InterruptedException {
        if (request instanceof MetadataRequest asked) {
            workers.create(asked.getStreamsList());
        }
        if (namesOne(request)) {
            create();
            var _ = firstRecords.get().join();
        }
    }

    private static boolean namesOne(Object request) {
        return switch (request) {
            case MetadataRequest asked -> asked.getStreamsList().stream().anyMatch(NAMES::contains);
            case GetRequest asked -> NAMES.contains(asked.getNamespace() + "/" + asked.getName());
            case ObjectRef ref -> NAMES.contains(ref.namespace() + "/" + ref.name());
            // Each valid document in the namespace names a readable stream.
            case SchemaRequestParser.Documents asked ->
                    asked.parsed().documents().stream()
                            .map(DesiredObject::ref)
                            .anyMatch(SystemDocuments::isSystem);
            default -> false;
        };
    }

    /** Creates the streams, unless they exist. */
    public void create() throws RequestFailure, InterruptedException {
        if (SystemStreams.exist(metadata.get())) {
            return;
        }
        // Outside the lock: without a cluster controller all callers fail side by side.
        requireLevel(fresh.fresh(), "the streams events, audit and metrics", FeatureLevel.ACCESS);
        create(SystemStreams.READABLE, SystemStreams::creation);
    }

    /** Creates the stream of the transaction controllers, unless it exists. */
    public void createTransactions() throws RequestFailure, InterruptedException {
        requireLevel(fresh.fresh(), "transactions", FeatureLevel.TRANSACTIONS);
        create(List.of(TransactionStream.NAME), TransactionStream::creation);
    }

    /** Creates the stream of Kafka's groups, unless it exists. */
    public void createKafkaGroups() throws RequestFailure, InterruptedException {
        requireLevel(fresh.fresh(), "Kafka's groups", FeatureLevel.KAFKA);
        create(List.of(KafkaGroupStream.NAME), KafkaGroupStream::creation);
    }

    /** Creates the stream of a group's own dead letters, unless it exists. */
    public void createLetters(QualifiedName group) throws RequestFailure, InterruptedException {
        workers.createLetters(group);
    }

    /** Creates streams in one change, and waits a while for their leaders. */
    private void create(List<QualifiedName> streams, Function<MetadataView, ChangeSet> creation)
            throws RequestFailure, InterruptedException {
        creating.lockInterruptibly();
        try {
            String problem = "";
            MetadataView view = metadata.get();
            // Another change of the schema may come between the view and the command.
            for (int attempt = 0; view.stream(streams.getFirst()) == null; attempt++) {
                if (attempt == ATTEMPTS) {
                    throw cannot(problem);
                }
                problem = submit(view, creation.apply(view));
                view = fresh.fresh();
            }
        } finally {
            creating.unlock();
        }
        serving.await(streams.stream().map(ObjectRef::stream).toList(), 0);
    }

    /** Returns the problem of the attempt; empty if it had none. */
    private String submit(MetadataView view, ChangeSet creation)
            throws RequestFailure, InterruptedException {
        // Writers repeat the attempt, and a refused command would fill the controller's log.
        var problems = Planner.plan(view, creation).problems();
        if (!problems.isEmpty()) {
            throw cannot(problems.getFirst().message() + "; " + problems.getFirst().advice());
        }
        MetadataOutcome outcome =
                commands.send(
                        MetadataCommand.ApplyChangeSet.of(creation, System.currentTimeMillis()));
        return outcome instanceof MetadataOutcome.Rejected rejected
                ? rejected.problems().getFirst().message()
                : "";
    }

    private static RequestFailure cannot(String problem) {
        return new RequestFailure(
                ErrorCode.UNAVAILABLE, "the system streams cannot be created: " + problem);
    }

    public static void requireLevel(MetadataView view, String subject, int level)
            throws RequestFailure {
        if (view.featureLevel() < level) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.NOT_AVAILABLE_YET,
                                    subject
                                            + " need feature level "
                                            + level
                                            + "; the cluster is at level "
                                            + view.featureLevel())
                            .setAdvice("Upgrade all nodes, then run: hadron cluster upgrade")
                            .build());
        }
    }
}
