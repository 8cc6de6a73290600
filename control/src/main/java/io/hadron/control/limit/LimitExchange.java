package io.hadron.control.limit;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.DeadlineClock;
import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.limit.LimitAsk;
import io.hadron.core.limit.LimitGrant;
import io.hadron.core.limit.LimitGranter;
import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StartLimit;
import io.hadron.proto.wire.peer.LimitMessage;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the permits of one leader's groups or stages. On the first partition it also grants
 * them. It lives for one term. Shard thread only.
 */
public final class LimitExchange {
    private final ReadablePartition partition;
    private final DeadlineClock clock;
    private final ReplicaLog log;
    private final SortedMap<LimitKey, LimitShare> shares;
    private final SortedMap<LimitKey, LimitGranter> granters = new TreeMap<>();

    /** The limits that askers have named. The metadata have only a pipeline's newest revision. */
    private final SortedMap<LimitKey, StartLimit> named = new TreeMap<>();

    private final MachineDeadline deadline;

    /**
     * @param log of the consumer controller
     * @param queueTurn runs when asks or grants are due
     */
    public LimitExchange(
            ReadablePartition partition,
            DeadlineClock clock,
            ReplicaLog log,
            SortedMap<LimitKey, LimitShare> shares,
            Runnable queueTurn) {
        this.partition = partition;
        this.clock = clock;
        this.log = log;
        this.shares = shares;
        this.deadline = MachineDeadline.pacing(partition.shard(), clock, queueTurn);
    }

    /** The caller must have a turn afterwards. */
    public void received(LimitMessage message) {
        LimitKey key = new LimitKey(new ObjectId(message.getObject()), message.getStage());
        LimitShare share = shares.get(key);
        if (!message.hasGranted()) {
            if (message.getPerMs() > 0) {
                named.put(
                        key,
                        new StartLimit(
                                message.getRate(),
                                Duration.ofMillis(message.getPerMs()),
                                message.getInFlight()));
            }
            granters.computeIfAbsent(key, _ -> new LimitGranter(log.term(), nowMs()))
                    .asked(
                            message.getPartition(),
                            message.getAskerTerm(),
                            new LimitAsk(
                                    message.getGranterTerm(),
                                    message.getNumber(),
                                    message.getSentMs(),
                                    message.getWanted(),
                                    message.getHolding(),
                                    message.getReceived(),
                                    message.getReturned()),
                            nowMs());
        } else if (share != null && message.getAskerTerm() == log.term()) {
            share.granted(
                    new LimitGrant(
                            message.getPartition(),
                            message.getAskerTerm(),
                            message.getGranterTerm(),
                            message.getNumber(),
                            message.getSentMs(),
                            message.getGranted()),
                    nowMs());
        }
    }

    public void beginTurn() {
        if (!shares.isEmpty()) {
            shares.values().forEach(share -> share.expire(nowMs()));
        }
    }

    /**
     * Sends the asks and grants that are due. Returns the time of the next turn, or {@link
     * Long#MAX_VALUE}.
     */
    public long endTurn() {
        long nextMs =
                shares.isEmpty() && granters.isEmpty() ? Long.MAX_VALUE : Math.min(ask(), grant());
        deadline.set(nextMs);
        return nextMs;
    }

    public void endTerm() {
        deadline.set(Long.MAX_VALUE);
    }

    private long ask() {
        ControlGroup granter = controller(0);
        if (granter == null) {
            return Long.MAX_VALUE;
        }
        long nextMs = Long.MAX_VALUE;
        for (Map.Entry<LimitKey, LimitShare> share : shares.entrySet()) {
            LimitAsk ask = share.getValue().ask(granter.term(), nowMs());
            if (ask != null) {
                send(
                        0,
                        share.getKey(),
                        naming(share.getValue().limit())
                                .setPartition(partition.place().index())
                                .setAskerTerm(log.term())
                                .setGranterTerm(ask.granterTerm())
                                .setNumber(ask.number())
                                .setSentMs(ask.sentMs())
                                .setWanted(ask.wanted())
                                .setHolding(ask.holding())
                                .setReceived(ask.received())
                                .setReturned(ask.returned()));
            }
            nextMs = Math.min(nextMs, share.getValue().nextMs());
        }
        return nextMs;
    }

    private static LimitMessage.Builder naming(@Nullable StartLimit limit) {
        return limit == null
                ? LimitMessage.newBuilder()
                : LimitMessage.newBuilder()
                        .setRate(limit.rate())
                        .setPerMs(limit.per().toMillis())
                        .setInFlight(limit.inFlight());
    }

    private @Nullable StartLimit limitToGrant(MetadataView metadata, LimitKey key) {
        SchemaObject.PipelineInfo pipeline = metadata.pipeline(key.object());
        return pipeline != null && pipeline.spec().stageIndex(key.stage()) < 0
                ? named.get(key)
                : limitOf(metadata, key);
    }

    private long grant() {
        MetadataView metadata = partition.metadata();
        SchemaObject.StreamInfo stream = metadata.stream(partition.place().stream());
        long nextMs = Long.MAX_VALUE;
        for (Map.Entry<LimitKey, LimitGranter> granter : granters.entrySet()) {
            for (LimitGrant grant :
                    granter.getValue()
                            .run(
                                    limitToGrant(metadata, granter.getKey()),
                                    stream == null ? 1 : stream.spec().partitions(),
                                    nowMs())) {
                send(
                        grant.partition(),
                        granter.getKey(),
                        LimitMessage.newBuilder()
                                .setPartition(grant.partition())
                                .setAskerTerm(grant.askerTerm())
                                .setGranterTerm(grant.granterTerm())
                                .setNumber(grant.number())
                                .setSentMs(grant.sentMs())
                                .setGranted(grant.granted()));
            }
            nextMs = Math.min(nextMs, granter.getValue().nextMs());
        }
        return nextMs;
    }

    /** Returns null if the object is gone, or has no such limit. */
    public static @Nullable StartLimit limitOf(MetadataView metadata, LimitKey key) {
        if (key.stage().isEmpty()) {
            SchemaObject.GroupInfo group = metadata.group(key.object());
            return group == null ? null : group.spec().limit();
        }
        SchemaObject.PipelineInfo pipeline = metadata.pipeline(key.object());
        int stage = pipeline == null ? -1 : pipeline.spec().stageIndex(key.stage());
        return pipeline == null || stage < 0 ? null : pipeline.spec().stages().get(stage).limit();
    }

    /** Returns why the work of a pipeline or group gets no permits, or null. */
    public @Nullable String problem(ObjectId object) {
        for (Map.Entry<LimitKey, LimitShare> share : shares.entrySet()) {
            String stage = share.getKey().stage();
            if (share.getKey().object().equals(object) && share.getValue().isUnanswered(nowMs())) {
                return (stage.isEmpty() ? "messages" : "tasks of the stage " + stage)
                        + " wait for permits of their limit, because the leader of "
                        + partition.place().name()
                        + "/0, which grants them, does not answer. See: hadron cluster status";
            }
        }
        return null;
    }

    private @Nullable ControlGroup controller(int index) {
        return partition
                .metadata()
                .controlGroup(ControlGroupKind.SCC, partition.place().stream(), index);
    }

    private void send(int index, LimitKey key, LimitMessage.Builder message) {
        ControlGroup to = controller(index);
        if (to != null) {
            partition
                    .post()
                    .send(
                            TransactionMessage.newBuilder()
                                    .setTo(to.id().value())
                                    .setFrom(log.group())
                                    .setLimit(
                                            message.setObject(key.object().value())
                                                    .setStage(key.stage()))
                                    .build());
        }
    }

    private long nowMs() {
        return clock.millis();
    }
}
