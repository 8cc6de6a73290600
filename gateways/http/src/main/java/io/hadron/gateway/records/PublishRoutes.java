package io.hadron.gateway.records;

import io.hadron.client.Acks;
import io.hadron.client.Committed;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.LazyJson;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.MissingStream;
import io.hadron.operations.data.ReceiptRow;
import io.hadron.server.gateway.MemoryBudget;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Publishes the records of a body, after it has checked all of them. */
public final class PublishRoutes {
    private static final Param<String> ACKS =
            Param.choice(
                            "acks",
                            "When a record counts as acknowledged.",
                            "write",
                            "majority",
                            "all")
                    .orElse("majority");
    private static final Param<Boolean> CREATE =
            Param.flag("create", "Creates the stream if it does not exist.");
    private static final Param<Boolean> ATOMIC =
            Param.flag("atomic", "Publishes in one transaction: all records appear, or none.");

    /**
     * A transaction waits while more than 8 MiB are unconfirmed, and has an object and a receipt
     * for each record.
     */
    private static final long TRANSACTION_BUFFER = 9 << 20;

    private static final long TRANSACTION_RECORD_BYTES = 80;

    /** The batch, the calls and the node's state for each partition of a transaction. */
    private static final long TRANSACTION_PARTITION_BYTES = 2 << 10;

    private final Publishers publishers;

    public PublishRoutes(MemoryBudget budget, LongSupplier schemaVersion) {
        this.publishers = new Publishers(budget, System::nanoTime, schemaVersion);
    }

    public List<Route> routes() {
        return List.of(
                Route.post(
                                "/streams/{namespace}/{name}/records",
                                "Publishes records, and returns a receipt for each.")
                        .command("pub")
                        .params(
                                Upload.KEY,
                                Upload.HEADER,
                                Upload.TYPE,
                                Upload.ID,
                                Upload.AFTER,
                                Upload.DELETE,
                                ACKS,
                                CREATE,
                                ATOMIC)
                        .body(
                                "*/*",
                                "The value of one record. With the header ce-specversion it is the data of a CloudEvent.")
                        .body(
                                Upload.NDJSON,
                                "One record a line, with the fields key, value, headers and id.")
                        .body(Upload.EVENT, "One CloudEvent.")
                        .body(Upload.BATCH, "An array of CloudEvents.")
                        .answersList(ReceiptRow.class, this::publish));
    }

    private HttpAnswer<List<ReceiptRow>> publish(Request request) throws InterruptedException {
        Publishers.Target target = target(request);
        String stream = target.stream();
        Upload upload = new Upload(request, bytes -> charge(request, bytes));
        if (request.get(CREATE)) {
            createIfMissing(request, stream, upload);
        }
        boolean atomic = request.get(ATOMIC);
        try (Publishers.Lease lease = publishers.lend(target, atomic ? 0 : upload.bodyBytes())) {
            check(request, lease.publisher(), upload);
            return atomic && upload.count() > 0
                    ? commit(request, stream, upload)
                    : send(request, lease, upload);
        }
    }

    private static Publishers.Target target(Request request) {
        Acks acks = Acks.valueOf(request.get(ACKS).toUpperCase(Locale.ROOT));
        if (request.get(ATOMIC) && acks != Acks.MAJORITY) {
            throw OperationFailure.usage(
                    "a transaction is confirmed by a majority",
                    "With atomic=true, leave out acks.");
        }
        if (!request.timeout().isPositive()) {
            throw OperationFailure.usage("the timeout is 0", "Give a time such as timeout=5s.");
        }
        return new Publishers.Target(
                request.client(),
                request.stream(),
                acks,
                request.timeout(),
                request.exchange().team());
    }

    private void charge(Request request, long bytes) {
        publishers.awaitRoom(request.exchange().team(), bytes);
        request.charge(bytes);
    }

    /** A malformed body creates nothing, and an existing stream needs no right to create it. */
    private static void createIfMissing(Request request, String stream, Upload upload) {
        try {
            request.admin().metadata(List.of(stream));
        } catch (HadronException.NotFound missing) {
            upload.check(_ -> {});
            MissingStream.create(request, stream);
        }
    }

    private static void check(Request request, Publisher publisher, Upload upload) {
        AtomicBoolean warned = new AtomicBoolean();
        upload.check(event -> {
            String warning = warningOf(request, publisher, event);
            if (warning != null && !warned.getAndSet(true)) {
                request.say(warning);
            }
        });
    }

    /**
     * A kept publisher may not have heard of a change yet, so only a refusal by fresh rules counts.
     */
    private static @Nullable String warningOf(Request request, Publisher publisher, Event event) {
        try {
            return publisher.check(event);
        } catch (HadronException.Invalid refused) {
            request.admin().metadata(List.of(publisher.stream()));
            return publisher.check(event);
        }
    }

    private HttpAnswer<List<ReceiptRow>> send(
            Request request, Publishers.Lease lease, Upload upload) throws InterruptedException {
        charge(request, Receipts.heapBytes(upload.count()));
        Receipts receipts = new Receipts(lease.publisher().stream(), upload.count());
        receipts.publish(lease.publisher(), upload);
        HadronException failure = receipts.failure();
        if (failure == null) {
            return HttpAnswer.json(receipts.rows()).unbuffered();
        }
        if (failure instanceof HadronException.NotFound
                || failure instanceof HadronException.Unauthorized) {
            lease.retire();
            if (!receipts.mayHaveStored()) {
                throw failure;
            }
        }
        return receipts.failedAnswer(upload);
    }

    private HttpAnswer<List<ReceiptRow>> commit(Request request, String stream, Upload upload) {
        long buffer =
                Math.min(TRANSACTION_BUFFER, 2 * upload.heapBytes()) - upload.paidBatchBytes();
        charge(request, Math.max(0, buffer) + TRANSACTION_RECORD_BYTES * upload.count());
        int partitions = request.admin().metadata(List.of(stream)).getFirst().partitions().size();
        charge(request, TRANSACTION_PARTITION_BYTES * Math.min(partitions, upload.count()));
        Committed committed =
                request.client()
                        .inTransaction(
                                request.timeout(),
                                transaction ->
                                        upload.forEach((_, event) -> {
                                            transaction.publish(stream, event);
                                            return true;
                                        }));
        return HttpAnswer.json(
                        LazyJson.list(
                                upload.count(),
                                i -> ReceiptRow.of(committed.receipts().get(i), committed.id())))
                .unbuffered();
    }
}
