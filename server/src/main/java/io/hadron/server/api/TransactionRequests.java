package io.hadron.server.api;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.Shard;
import io.hadron.control.transaction.TransactionCall;
import io.hadron.control.transaction.TransactionChannel;
import io.hadron.control.transaction.TransactionController;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxEnded;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxLeaseRequest;
import io.hadron.proto.wire.TxOpenRequest;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.batch.RecordAgeCheck;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the requests of transaction channels on the event loop, and hands them to their
 * controller.
 */
final class TransactionRequests {
    private final PartitionLookup lookup;
    private final ProducerBatchChecks checks;
    private final RecordAgeCheck oldRecords;

    TransactionRequests(PartitionLookup lookup, ProducerBatchChecks checks) {
        this.lookup = lookup;
        this.checks = checks;
        this.oldRecords = new RecordAgeCheck(lookup.metadata(), checks::nowMs);
    }

    private static final class OpenChannel implements Channels.Source {
        private final Shard shard;

        /** Null if the controller has refused the channel. Shard thread only. */
        private @Nullable TransactionChannel channel;

        /** The guard that has allowed all statements so far. Shard thread only. */
        private @Nullable Guard checkedBy;

        private OpenChannel(Shard shard) {
            this.shard = shard;
        }

        @Override
        public void grant(Credit credit) {}

        @Override
        public void close(boolean lost, Runnable then) {
            shard.execute(() -> {
                if (channel != null) {
                    channel.close();
                }
                then.run();
            });
        }

        @Override
        public void checkAgain(Checkpoint checkpoint) {
            shard.execute(() -> checkEarlier(checkpoint.guard(), checkpoint));
        }

        /** A commit names no stream, and must not complete the use of a right that is gone. */
        private void checkEarlier(Guard guard, Checkpoint checkpoint) {
            if (channel != null && !guard.equals(checkedBy)) {
                checkedBy = guard;
                channel.rollBackRefused(used ->
                        checkpoint.refusal(DataOperations.TX.name(), new Needs.OfStatements(used)));
            }
        }

        /** Runs the action on the shard, or the other one if the channel was refused. */
        private void use(Consumer<TransactionChannel> action, Runnable refused) {
            shard.executeHere(() -> {
                if (channel != null) {
                    action.accept(channel);
                } else {
                    refused.run();
                }
            });
        }
    }

    void open(TxOpenRequest header, ClientChannel<TxLease, TxEnded> feed) throws RequestFailure {
        TransactionController controller = lookup.transactions(header.getGroup());
        OpenChannel open = new OpenChannel(controller.partition().shard());
        feed.attach(open);
        open.shard.execute(() -> open.channel = controller.open(feed));
    }

    void lease(Call<TxLeaseRequest, TxLease> call) throws RequestFailure {
        find(call.channels(), call.request().getChannel())
                .use(channel -> channel.lease(call.reply()), () -> call.reply().fail(ended()));
    }

    /** Takes over the request: it is released with its last batch. */
    void statements(Call<TxRequest, TxResponse> call) throws RequestFailure {
        TxRequest header = call.request();
        OpenChannel open = find(call.channels(), header.getChannel());
        List<TransactionCall.CheckedBatch> batches = batches(header, call.input().payload());
        AtomicInteger needed = new AtomicInteger(batches.size() + 1);
        Input<?> input = call.input();
        Runnable free =
                () -> {
                    batches.forEach(batch -> batch.payload().release());
                    input.release();
                };
        Runnable release =
                () -> {
                    if (needed.decrementAndGet() == 0) {
                        free.run();
                    }
                };
        open.use(
                channel -> {
                    open.checkEarlier(call.guard(), call.checkpoint());
                    channel.handle(new TransactionCall(header, batches, call.reply(), release));
                    release.run();
                },
                () -> {
                    call.reply().fail(ended());
                    free.run();
                });
    }

    private static OpenChannel find(Channels channels, long id) throws RequestFailure {
        if (channels.get(id) instanceof OpenChannel open) {
            return open;
        }
        throw new RequestFailure(ended());
    }

    private static Failure ended() {
        return Failures.of(
                ErrorCode.UNAVAILABLE, "the channel to the transaction controller has ended");
    }

    private List<TransactionCall.CheckedBatch> batches(TxRequest header, Payload payload)
            throws RequestFailure {
        List<BatchInfo> checked = new ArrayList<>();
        int at = 0;
        for (TxBatch batch : header.getBatchesList()) {
            if (batch.getSize() < 1 || batch.getSize() > payload.size() - at) {
                break;
            }
            checked.add(check(header.getId(), batch, payload.slice(at, batch.getSize())));
            at += batch.getSize();
        }
        if (at != payload.size() || checked.size() != header.getBatchesCount()) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "the sizes of the batches do not add up to the payload");
        }
        // The tail of a log keeps a batch for long, and counts only its own bytes.
        List<TransactionCall.CheckedBatch> batches = new ArrayList<>(checked.size());
        at = 0;
        for (int i = 0; i < checked.size(); i++) {
            int size = header.getBatches(i).getSize();
            batches.add(
                    new TransactionCall.CheckedBatch(checked.get(i), payload.extract(at, size)));
            at += size;
        }
        return batches;
    }

    private BatchInfo check(long id, TxBatch batch, Payload bytes) throws RequestFailure {
        PartitionLookup.Known target = lookup.known(batch.getGroup());
        PartitionLookup.requireWritable(target.place(), target.spec());
        if (batch.getPartitions() != 0 && batch.getPartitions() != target.spec().partitions()) {
            throw new RequestFailure(
                    ErrorCode.PARTITIONS_CHANGED,
                    "the number of partitions of " + target.place().name() + " has changed");
        }
        BatchInfo info = checks.check(bytes.bytes(), target.spec());
        if (!info.isIntent() || info.producerId() != id) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "a batch must be transactional, with its transaction as the producer id");
        }
        ProducerBatchChecks.checkKeys(bytes.bytes(), target.place(), target.spec());
        oldRecords.check(target.place(), info.maxTimestampMs(), true);
        return info;
    }
}
