package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.client.admin.InstanceRecord;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstanceStage;
import io.hadron.proto.wire.InstanceValue;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.proto.wire.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** The calls about one instance. They wait for their answers. */
record InstanceCalls(Lane lane, PipelineLeaders leaders, PipelineHead pipeline, InstanceName name) {
    /** A leader holds each look for this time, and answers at once when the instance ends. */
    private static final long FIRST_LOOK_MS = 20;

    private static final long LONGEST_LOOK_MS = 250;

    /** A node limits the open requests of a connection, and waits must leave room for work. */
    private static final Semaphore WAITS = new Semaphore(256);

    private InstancesResponse ask(InstancesRequest.Builder request) {
        return leaders.await(() ->
                leaders.instances(
                        pipeline,
                        name.partition(),
                        request.setFrom(name.offset()).setExact(true).build()));
    }

    private InstancesResponse require(InstancesRequest.Builder request) {
        InstancesResponse answer = ask(request);
        if (answer.getInstancesCount() == 0) {
            throw name.unknown(pipeline);
        }
        return answer;
    }

    InstanceOverview overview() {
        return PipelinesFromWire.overview(name.partition(), require(InstancesRequest.newBuilder()));
    }

    List<InstanceRecord> values() {
        return read(askValues());
    }

    private List<InstanceValue> askValues() {
        InstancesResponse answer = require(InstancesRequest.newBuilder().setValues(true));
        if (answer.getValuesCount() == 0) {
            throw HadronException.of(PipelineLeaders.tooOld("show the values of an instance"));
        }
        return answer.getValuesList();
    }

    private List<InstanceRecord> read(List<InstanceValue> values) {
        try (ValueReader reader =
                new ValueReader(
                        lane,
                        pipeline.getName() + "/" + name.partition() + "/" + name.offset(),
                        values)) {
            return reader.read();
        }
    }

    /**
     * @param outputs the leader also waits for the outputs, and sends them if they are small
     */
    Optional<AwaitedInstance> awaitEnd(
            Duration time, Predicate<InstanceInfo> enough, boolean outputs) {
        long endNanos =
                System.nanoTime()
                        + Math.min(TimeUnit.NANOSECONDS.convert(time), Long.MAX_VALUE / 2);
        for (long pauseMs = FIRST_LOOK_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_LOOK_MS)) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime() + 999_999);
            InstancesResponse answer = look(Math.max(0, Math.min(pauseMs, leftMs)), outputs);
            Optional<InstanceInfo> info =
                    PipelinesFromWire.instances(name.partition(), answer).stream().findFirst();
            // An older node does not tell whether it has read the event.
            if (info.isEmpty() && answer.hasUnread() && !answer.getUnread()) {
                throw name.unknown(pipeline);
            }
            if (info.filter(found -> found.ended() != null || enough.test(found)).isPresent()
                    || System.nanoTime() - endNanos >= 0
                    || Thread.currentThread().isInterrupted()) {
                return info.map(
                        found -> new AwaitedInstance(found, wanted -> outputs(answer, wanted)));
            }
            if (!answer.getWaited()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
            }
        }
    }

    private InstancesResponse look(long waitMs, boolean outputs) {
        if (!WAITS.tryAcquire()) {
            return ask(InstancesRequest.newBuilder());
        }
        try {
            return ask(
                    InstancesRequest.newBuilder()
                            .setWaitMs((int) Math.min(waitMs, lane.requestTimeout().toMillis() / 2))
                            .setOutputs(outputs));
        } finally {
            WAITS.release();
        }
    }

    private List<InstanceRecord> outputs(InstancesResponse last, Predicate<String> wanted) {
        boolean placed =
                last.getValuesList().stream()
                        .allMatch(value -> value.getStream().isEmpty() || value.getOffset() != -1);
        List<InstanceValue> values =
                last.getOutputs() && placed ? last.getValuesList() : askValues();
        return read(
                values.stream()
                        .filter(value ->
                                !value.getName().equals(InstanceRecord.ROOT)
                                        && wanted.test(value.getName()))
                        .toList());
    }

    PipelineOrderResponse order(PipelineOrderRequest.Builder request) {
        return leaders.await(() ->
                leaders.order(
                        pipeline, name.partition(), request.setOffset(name.offset()).build()));
    }

    /** Returns false if the instance has ended meanwhile. */
    boolean orderUnlessEnded(PipelineOrderRequest.Builder request) {
        try {
            order(request);
            return true;
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_INSTANCE && e.code() != ErrorCode.INSTANCE_STATE) {
                throw e;
            }
            return false;
        }
    }

    void redrive() {
        order(
                PipelineOrderRequest.newBuilder()
                        .setOrder(PipelineOrder.ORDER_REDRIVE)
                        .setRun(name.run() > 0 ? name.run() : overview().details().info().run()));
    }

    /**
     * @param index of the item; -1 = none
     */
    boolean resolve(String stage, int index, StageOutcome outcome) {
        InstancesResponse answer = require(InstancesRequest.newBuilder().setShapeOf(stage));
        InstanceRow row = answer.getInstances(0);
        List<String> stages = row.getStagesList().stream().map(InstanceStage::getName).toList();
        if (!stages.contains(stage)) {
            throw Failures.of(
                    ErrorCode.UNKNOWN_STAGE,
                    pipeline.getName()
                            + " "
                            + name
                            + " has no stage "
                            + stage
                            + "; it has "
                            + String.join(", ", stages));
        }
        if (!answer.hasShape()) {
            throw HadronException.of(PipelineLeaders.tooOld("resolve a stage"));
        }
        Welcome node = leaders.await(() -> lane.anyNode().thenApply(Connection::welcome));
        InstanceName run =
                name.run() > 0
                        ? name
                        : new InstanceName(name.partition(), name.offset(), row.getRun());
        ResolvedTask task = new ResolvedTask(pipeline.getName(), run, stage, index, answer);
        OutputRecords records = new OutputRecords(lane, pipeline.getId(), node.getClusterId());
        return order(task.order(outcome, records, node.getMaxBatchBytes())).getChanged() > 0;
    }
}
