package io.hadron.control.transaction;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.HeapAccount.Use;
import io.hadron.control.shard.Shard;
import io.hadron.control.share.Shares;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.stream.TransactionOutbox;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Ending;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.transaction.TransactionEffect;
import io.hadron.core.transaction.TransactionEntry;
import io.hadron.core.transaction.TransactionMachine;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.TransactionLimits;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.proto.wire.TxEnded;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxDecision;
import io.hadron.proto.wire.peer.TxLockAnswer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the {@link TransactionMachine} of one term: carries out its effects, and feeds it messages
 * and time.
 */
final class TransactionTerm {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionTerm.class);
    private static final long TICK_MS = 100;

    /** The heap for an unfinished transaction, and for each of its statements. */
    private static final int TRANSACTION_BYTES = 600;

    private static final int STATEMENT_BYTES = 80;

    private final StreamController partition;
    private final StreamServices services;
    private final TransactionOutbox outbox;
    private final DecisionLog log;
    private final TransactionMachine machine;
    private final KafkaTerm kafka;
    private final CommitGate gate;
    private final Set<TransactionChannel> channels = new LinkedHashSet<>();

    /** The unfinished transactions that began in this term, oldest first. */
    private final Map<Long, RunningTransaction> running = new LinkedHashMap<>();

    /** The transactions whose clients wait for the outcome. */
    private final Shares shares = Shares.large(TransactionLimits.OPEN_PER_CONTROLLER);

    private final long sinceNanos;
    private long lastChannel;
    private long countedBytes;
    private boolean ticking;
    private boolean stopped;
    private volatile int openCount;
    private volatile long oldestMs;

    TransactionTerm(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.services = services;
        this.sinceNanos = partition.shard().nanoTime();
        this.outbox =
                new TransactionOutbox(partition.log().group(), partition.shard(), services.post());
        this.log = new DecisionLog(partition, services.clock(), this::committed);
        this.machine = new TransactionMachine(partition.transactions().decisions(), this::perform);
        this.kafka = new KafkaTerm(partition, services);
        this.gate = new CommitGate(this, partition.log().term());
        keepTicking();
    }

    private void perform(TransactionEffect effect) {
        switch (effect) {
            case TransactionEffect.LogEntry(TransactionEntry entry) -> {
                log.add(entry);
                if (entry instanceof TransactionEntry.Applied(long id)) {
                    running.remove(id);
                }
            }
            case TransactionEffect.Decide decide ->
                    outbox.to(decide.group(), Long.BYTES * decide.baseOffsets().size())
                            .addDecisions(
                                    TxDecision.newBuilder()
                                            .setId(decide.id())
                                            .setEnding(decide.ending().code())
                                            .setShared(isShared(decide.id()))
                                            .addAllBaseOffsets(decide.baseOffsets()));
        }
    }

    private boolean isShared(long id) {
        RunningTransaction transaction = running.get(id);
        return transaction != null && transaction.hasSeveralAcks();
    }

    private void committed(TransactionEntry entry) {
        RunningTransaction transaction =
                entry instanceof TransactionEntry.Committing decision
                        ? running.get(decision.id())
                        : null;
        machine.committed(entry);
        if (transaction != null) {
            transaction.committed();
        }
    }

    TransactionChannel open(Feed<TxLease, TxEnded> feed) {
        TransactionChannel channel = new TransactionChannel(this, feed, ++lastChannel);
        channels.add(channel);
        channel.lease(Reply.of(feed::opened, feed::end));
        return channel;
    }

    void closed(TransactionChannel channel) {
        channels.remove(channel);
    }

    @Nullable Caller ownerOfOpen(long id) {
        RunningTransaction transaction = running.get(id);
        if (transaction != null) {
            return transaction.isOpen() ? transaction.owner() : null;
        }
        OptionalLong holder = machine.leaseHolder(id);
        return holder.isEmpty()
                ? null
                : channels.stream()
                        .filter(channel -> channel.number() == holder.getAsLong())
                        .findAny()
                        .orElseThrow()
                        .caller();
    }

    void begun(RunningTransaction transaction) {
        running.put(transaction.id(), transaction);
        count(countedBytes + TRANSACTION_BYTES);
        keepTicking();
    }

    private void count(long bytes) {
        services.logs().reader().heap().add(Use.TRANSACTIONS, bytes - countedBytes);
        countedBytes = bytes;
    }

    boolean isHeapFull() {
        return partition.heap().isFullFor(Use.TRANSACTIONS);
    }

    /**
     * Rolls a transaction back unless its decision is made. Returns whether it had begun and was
     * open.
     */
    boolean rollBack(long id, Ending ending, Failure cause) {
        if (!machine.rollBack(id, ending)) {
            return false;
        }
        RunningTransaction transaction = Objects.requireNonNull(running.remove(id));
        if (ending == Ending.REVOKED) {
            LOG.info(
                    "transaction {} of {} is rolled back: {}",
                    TransactionIds.text(id),
                    transaction.client(),
                    cause.getMessage());
        }
        services.traffic().transactionRolledBack();
        transaction.rolledBack(
                cause.toBuilder().setOutcome(Outcome.DEFINITE).clearLeader().build());
        return true;
    }

    void received(TransactionMessage message) {
        long from = message.getFrom();
        if (message.hasKafka()) {
            kafka.received(from, message.getKafka());
        }
        for (TxLockAnswer answer : message.getLockAnswersList()) {
            RunningTransaction transaction = running.get(answer.getId());
            if (transaction != null) {
                transaction.lockAnswered(from, answer);
            }
        }
        message.getDoneList().forEach(id -> machine.done(id, from));
        message.getAskedList().forEach(id -> machine.asked(id, from));
        for (long id : message.getObstructingList()) {
            rollBack(
                    id,
                    Ending.REVOKED,
                    Failures.of(
                            ErrorCode.TRANSACTION_ABORTED,
                            "the retention of " + nameOf(from) + " has reached its records"));
        }
    }

    private void keepTicking() {
        if (!ticking && machine.unfinished() > 0) {
            ticking = true;
            shard().schedule(TICK_MS, this::tick);
        }
    }

    private void tick() {
        if (stopped) {
            return;
        }
        MetadataView view = metadata();
        machine.tick(view.version(), group -> view.controlGroup(new ControlGroupId(group)) != null);
        int open = 0;
        long oldest = 0;
        long bytes = 0;
        for (RunningTransaction transaction : List.copyOf(running.values())) {
            transaction.tick(view);
            bytes += TRANSACTION_BYTES + (long) STATEMENT_BYTES * transaction.statements().size();
            if (transaction.isOpen()) {
                open++;
                oldest = Math.max(oldest, transaction.ageMs());
            }
        }
        count(machine.unfinished() == 0 ? 0 : bytes); // no tick follows the last one
        openCount = open;
        oldestMs = oldest;
        ticking = false;
        keepTicking();
    }

    /**
     * Ends the term: open transactions are rolled back, and the outcome of deciding ones is
     * unknown.
     */
    void stop() {
        stopped = true;
        count(0);
        Failure failure = ended();
        List.copyOf(channels).forEach(channel -> channel.fail(failure));
        log.stop();
        kafka.stop(failure);
        gate.stop(failure);
    }

    /** The failure of requests that the end of the term has cut off. */
    Failure ended() {
        return Failures.builder(
                        ErrorCode.LEADER_CHANGED, "the transaction controller has got a new leader")
                .setOutcome(Outcome.UNKNOWN)
                .build();
    }

    /** Names a participant for people. */
    String nameOf(long group) {
        MetadataView view = metadata();
        ControlGroup known = view.controlGroup(new ControlGroupId(group));
        SchemaObject.StreamInfo stream = known == null ? null : view.stream(known.stream());
        if (known == null || stream == null) {
            return "a deleted stream";
        }
        return (known.kind() == ControlGroupKind.SCC ? "the groups of " : "")
                + stream.name()
                + "/"
                + known.partition();
    }

    /** Names a participant with its leader. */
    String awaited(long group) {
        MetadataView view = metadata();
        ControlGroup known = view.controlGroup(new ControlGroupId(group));
        NodeInfo leader =
                known == null || !known.isEstablished() ? null : view.node(known.leader());
        return nameOf(group)
                + (leader == null || !leader.isUp() ? ": no leader" : " on node " + leader.id());
    }

    Shares shares() {
        return shares;
    }

    CommitGate gate() {
        return gate;
    }

    KafkaTerm kafka() {
        return kafka;
    }

    TransactionMachine machine() {
        return machine;
    }

    DecisionLog log() {
        return log;
    }

    TransactionOutbox outbox() {
        return outbox;
    }

    Map<Long, RunningTransaction> running() {
        return running;
    }

    StreamServices services() {
        return services;
    }

    MetadataView metadata() {
        return services.post().metadata();
    }

    Shard shard() {
        return partition.shard();
    }

    long ageMs() {
        return TimeUnit.NANOSECONDS.toMillis(shard().nanoTime() - sinceNanos);
    }

    int openCount() {
        return openCount + kafka.figures().open();
    }

    long oldestMs() {
        return Math.max(oldestMs, kafka.figures().oldestMs());
    }

    /** This node if it has the only replica of the controller, otherwise 0. */
    int soleNode() {
        return partition.log().isAlone() ? partition.log().node().value() : 0;
    }
}
