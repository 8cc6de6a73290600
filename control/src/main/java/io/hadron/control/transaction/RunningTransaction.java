package io.hadron.control.transaction;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Ending;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.transaction.Statements;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import io.hadron.proto.wire.peer.TxLock;
import io.hadron.proto.wire.peer.TxLockAnswer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One transaction at its controller: passes its statements on, and answers its client's requests.
 *
 * <p>A statement is sent once. If it is refused or stays unanswered, the transaction rolls back, so
 * the controller keeps no records.
 */
final class RunningTransaction {
    private static final int STATEMENT_TIMEOUT_MS = 20_000;

    /**
     * On a single node, this many bytes of a transaction are confirmed before their sync. Further
     * batches wait for the disk, which slows a fast client down.
     */
    private static final int UNSYNCED_BYTES = 4 << 20;

    /**
     * An unanswered request. Its statements have the numbers from {@code first} on, batches first.
     */
    private record Unanswered(
            Reply<TxResponse> reply,
            TxRequest header,
            int first,
            List<ControlGroup> targets,
            long sinceNanos) {
        int end() {
            return first + targets.size();
        }
    }

    private final TransactionTerm term;
    private final TransactionChannel channel;
    private final long id;
    private final Statements statements;
    private final TransactionSize size = new TransactionSize();
    private final UsedObjects used;
    private final int timeoutMs;
    private final long sinceNanos;
    private final Deque<Unanswered> requests = new ArrayDeque<>(2);
    private int nextSequence;
    private boolean open = true;

    /** Whether the commit came in time, and waits only for the end of a hold. */
    private boolean held;

    RunningTransaction(
            TransactionTerm term,
            TransactionChannel channel,
            long id,
            Statements statements,
            int timeoutMs) {
        this.term = term;
        this.channel = channel;
        this.id = id;
        this.statements = statements;
        this.used = new UsedObjects(statements);
        this.timeoutMs = timeoutMs;
        this.sinceNanos = term.shard().nanoTime();
    }

    boolean hasSeveralAcks() {
        return size.acks() > 1;
    }

    void take(TransactionCall call) {
        TxRequest header = call.header();
        List<ControlGroup> targets = targets(header);
        Failure refusal = judge(header, targets);
        int first = statements.size();
        if (refusal == null) {
            targets.forEach(target ->
                    statements.add(target.id().value(), target.kind() == ControlGroupKind.SPC));
            refusal = size.add(call, statements.participants().size());
        }
        if (refusal != null) {
            doom(refusal);
            channel.refuse(call, refusal);
            return;
        }
        requests.add(new Unanswered(call.reply(), header, first, targets, term.shard().nanoTime()));
        send(call, first);
        proceed();
    }

    /** Returns the participant of each statement, without the ones that do not exist. */
    private List<ControlGroup> targets(TxRequest header) {
        MetadataView view = term.metadata();
        List<ControlGroup> targets = new ArrayList<>(2);
        header.getBatchesList()
                .forEach(batch -> addTarget(targets, view, batch.getGroup(), ControlGroupKind.SPC));
        header.getAcksList()
                .forEach(ack -> addTarget(targets, view, ack.getGroup(), ControlGroupKind.SCC));
        return targets;
    }

    private static void addTarget(
            List<ControlGroup> targets, MetadataView view, long partition, ControlGroupKind kind) {
        ControlGroup named =
                partition < 1 ? null : view.controlGroup(new ControlGroupId(partition));
        ControlGroup target =
                named == null || named.kind() == kind
                        ? named
                        : view.controlGroup(kind, named.stream(), named.partition());
        if (target != null) {
            targets.add(target);
        }
    }

    private @Nullable Failure judge(TxRequest header, List<ControlGroup> targets) {
        Unanswered last = requests.peekLast();
        if (header.getSequence() != nextSequence++) {
            return Failures.of(ErrorCode.ROLLED_BACK, "an earlier request of it was refused");
        }
        if (header.getThen() == TxRequest.Then.UNRECOGNIZED
                || (last != null && last.header().getThen() == TxRequest.Then.COMMIT)) {
            return Failures.of(
                    ErrorCode.INVALID_REQUEST,
                    "the request is of an unknown kind, or follows the commit");
        }
        return targets.size() == header.getBatchesCount() + header.getAcksCount()
                ? null
                : Failures.of(ErrorCode.UNKNOWN_PARTITION, "one of its partitions does not exist");
    }

    private void send(TransactionCall call, int first) {
        int number = first;
        TxRequest.Then then = call.header().getThen();
        boolean commits = then == TxRequest.Then.COMMIT;
        int soleNode = commits ? term.soleNode() : 0;
        boolean sharesStore = term.soleNode() != 0 && (commits || size.bytes() <= UNSYNCED_BYTES);
        for (TransactionCall.CheckedBatch batch : call.batches()) {
            IntentAnswer answer =
                    new IntentAnswer(number, then == TxRequest.Then.TELL, sharesStore);
            term.services()
                    .post()
                    .publish(
                            statements.group(number++),
                            new ProduceCall(
                                    batch.info(),
                                    batch.payload(),
                                    AckLevel.MAJORITY,
                                    STATEMENT_TIMEOUT_MS,
                                    answer,
                                    call.release()));
        }
        for (TxAck ack : call.header().getAcksList()) {
            used.add(ack);
            ByteString messages = ack.getMessages().toByteString();
            term.outbox()
                    .to(statements.group(number), messages.size())
                    .addLocks(
                            TxLock.newBuilder()
                                    .setId(id)
                                    .setStatement(number++)
                                    .setConsumerGroup(ack.getConsumerGroupId())
                                    .setMessages(messages)
                                    .setSoleNode(soleNode));
        }
    }

    private final class IntentAnswer implements ProduceAnswer {
        private final int number;
        private final boolean wantsOffset;
        private final boolean sharesStore;

        private IntentAnswer(int number, boolean wantsOffset, boolean sharesStore) {
            this.number = number;
            this.wantsOffset = wantsOffset;
            this.sharesStore = sharesStore;
        }

        @Override
        public boolean wantsOffset() {
            return wantsOffset;
        }

        @Override
        public boolean sharesStore() {
            return sharesStore;
        }

        @Override
        public void admitted(long baseOffset) {
            term.shard().execute(() -> answered(number, baseOffset, false));
        }

        @Override
        public void acked(long baseOffset, long partitionTerm, boolean duplicate) {
            term.shard()
                    .runSoon(() -> {
                        if (duplicate) {
                            statements.duplicate(number);
                        }
                        answered(number, baseOffset, true);
                    });
        }

        @Override
        public void failed(Failure failure) {
            term.shard().execute(() -> doom(failure));
        }
    }

    void lockAnswered(long group, TxLockAnswer answer) {
        int number = answer.getStatement();
        if (number < 0 || number >= statements.size() || statements.group(number) != group) {
            return;
        }
        if (answer.getFailure().isEmpty()) {
            answered(number, Statements.NO_OFFSET, true);
            return;
        }
        try {
            doom(Failure.parseFrom(answer.getFailure()));
        } catch (InvalidProtocolBufferException e) {
            doom(Failures.of(ErrorCode.INTERNAL, term.nameOf(group) + " sent a malformed failure"));
        }
    }

    private void answered(int number, long offset, boolean held) {
        if (!open) {
            return;
        }
        if (statements.answered(number, offset, held)) {
            proceed();
        } else {
            doom(
                    Failures.of(
                            ErrorCode.LEADER_CHANGED,
                            "a batch got two offsets in " + term.nameOf(statements.group(number))));
        }
    }

    private void proceed() {
        while (open && !held && !requests.isEmpty()) {
            Unanswered request = requests.element();
            TxRequest.Then then = request.header().getThen();
            if ((then == TxRequest.Then.TELL ? statements.placed() : statements.held())
                    < request.end()) {
                return;
            }
            if (then == TxRequest.Then.COMMIT) {
                decide();
            } else {
                requests.remove().reply().answer(response(request));
            }
        }
    }

    void holdEnded() {
        if (open && held) {
            decide();
        }
    }

    private void decide() {
        if (!held && ageMs() >= timeoutMs) {
            expire();
        } else if (term.gate().isHeld()) {
            held = true;
        } else if (term.machine().decide(id, term.metadata().version())) {
            open = false;
        } else {
            doom(
                    Failures.of(
                            ErrorCode.LEADER_CHANGED,
                            "its batches reached a partition out of order"));
        }
    }

    private TxResponse response(Unanswered request) {
        TxResponse.Builder response = TxResponse.newBuilder();
        for (int i = 0; i < request.header().getBatchesCount(); i++) {
            response.addBaseOffsets(statements.offset(request.first() + i));
            if (statements.isDuplicate(request.first() + i)) {
                response.addDuplicates(i);
            }
        }
        return response.build();
    }

    /** Rolls back if the time is over, or if an awaited answer will not come. */
    void tick(MetadataView view) {
        Unanswered oldest = requests.peek();
        if (open && !held && ageMs() >= timeoutMs) {
            expire();
        } else if (open && oldest != null && statements.held() < oldest.end()) {
            int number = statements.held();
            ControlGroup asked =
                    number < oldest.first() ? null : oldest.targets().get(number - oldest.first());
            ControlGroup now = view.controlGroup(new ControlGroupId(statements.group(number)));
            // The batch for a dormant partition may have gone to its stand-in.
            if (now == null
                    || (asked != null
                            && !asked.isDormant()
                            && !asked.leader().equals(now.leader()))) {
                doom(
                        Failures.of(
                                ErrorCode.LEADER_CHANGED,
                                "the leader of "
                                        + term.nameOf(statements.group(number))
                                        + " has changed"));
            } else if (millisSince(oldest.sinceNanos()) > STATEMENT_TIMEOUT_MS) {
                doom(
                        Failures.of(
                                ErrorCode.TIMEOUT,
                                term.nameOf(statements.group(number)) + " did not answer"));
            }
        }
    }

    private void expire() {
        term.rollBack(
                id,
                Ending.REVOKED,
                Failures.of(
                        ErrorCode.TRANSACTION_EXPIRED,
                        "its time limit of " + timeoutMs + " ms is over"));
    }

    private void doom(Failure cause) {
        if (open) {
            term.rollBack(id, Ending.WITHDRAWN, cause);
        }
    }

    void committed() {
        channel.committed(id);
        Unanswered commit = requests.poll();
        term.services()
                .traffic()
                .transactionCommitted(
                        size.records(),
                        size.bytes(),
                        size.acks(),
                        term.shard().nanoTime()
                                - (commit == null ? sinceNanos : commit.sinceNanos()));
        if (commit != null) {
            channel.respondAfterTurn(commit.reply(), response(commit));
        }
    }

    void rolledBack(Failure cause) {
        open = false;
        channel.rolledBack(id, cause);
        failRequests(cause);
    }

    void failRequests(Failure failure) {
        requests.forEach(request -> request.reply().fail(failure));
        requests.clear();
    }

    long id() {
        return id;
    }

    boolean isOpen() {
        return open;
    }

    long ageMs() {
        return millisSince(sinceNanos);
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(term.shard().nanoTime() - nanos);
    }

    Caller owner() {
        return channel.caller();
    }

    UsedObjects used() {
        return used;
    }

    String client() {
        return channel.caller().name() + "@" + channel.caller().address();
    }

    Statements statements() {
        return statements;
    }

    TransactionSize size() {
        return size;
    }
}
