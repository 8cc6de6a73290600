package io.hadron.simulation.broker;

import com.google.protobuf.ByteString;
import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.pipeline.ReportedOutput;
import io.hadron.control.pipeline.WorkerChannel;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.simulation.sabotage.WorkflowSabotage;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A connection of a worker, a producer or an operator to the input of the pipeline. */
public final class PipelineLink {
    private static final int TIMEOUT_MS = 1_500;
    private final Broker broker;
    private final long group;
    private final ChannelLink link;
    private final SimRecords records = new SimRecords();

    // The remaining fields belong to the broker's side.
    private @Nullable PipelineTerm term;
    private @Nullable WorkerChannel worker;

    /**
     * @param tasks gets the pushes of a worker's channel
     */
    public PipelineLink(Broker broker, long group, Dice dice, ChannelLink.Listener tasks) {
        this.broker = broker;
        this.group = group;
        this.link = new ChannelLink(broker, group, dice, tasks);
    }

    public boolean isUsable() {
        return link.isUsable();
    }

    public void cut() {
        link.cut();
    }

    private @Nullable PipelineTerm leader() {
        ConsumerController consumers = broker.partitions().consumersOf(group);
        return consumers == null ? null : consumers.pipelines();
    }

    /** Runs an action at the leader of the pipelines. Any other process ends the connection. */
    private void atLeader(Consumer<PipelineTerm> action) {
        link.call(() -> {
            PipelineTerm found = leader();
            if (found == null) {
                link.refuse();
            } else {
                action.accept(found);
            }
        });
    }

    /** Publishes events once, without asking for the outcome. */
    public void publish(List<String> values) {
        publish(values, () -> {});
    }

    public void publish(List<String> values, Runnable acknowledged) {
        long number = link.expect((_, _) -> acknowledged.run());
        link.call(() -> {
            StreamController partition = broker.partitions().partition(group);
            if (partition == null) {
                link.refuse();
                return;
            }
            long now = broker.life().clockMs();
            Payload payload = broker.buffers().own(records.encode(values, ProducerStamp.NONE, now));
            ProduceAnswer answer =
                    new ProduceAnswer() {
                        @Override
                        public void acked(long baseOffset, long term, boolean duplicate) {
                            link.tell(number, ProduceResponse.getDefaultInstance(), List.of());
                        }

                        @Override
                        public void failed(Failure failure) {
                            link.refuse();
                        }
                    };
            partition.produce(
                    new ProduceCall(
                            BatchInfo.plain(values.size(), payload.size(), now),
                            payload,
                            AckLevel.MAJORITY,
                            TIMEOUT_MS,
                            answer,
                            payload::release));
        });
    }

    /** Opens the channel of a worker. */
    public void open(StageOpenRequest request) {
        open(request, () -> {});
    }

    /**
     * @param dropped runs if the connection is lost while its leader goes on
     */
    public void open(StageOpenRequest request, Runnable dropped) {
        atLeader(leader -> {
            term = leader;
            worker = leader.open(link.claim(() -> leave(dropped)), request);
        });
    }

    private void leave(Runnable dropped) {
        if (term != null && worker != null) {
            if (term.equals(leader())) {
                dropped.run();
            }
            term.close(worker, true);
        }
    }

    /** Sends one report, or none as a sign of life, with the values of its outputs. */
    public void report(
            TaskReportRequest request, List<String> values, ChannelLink.Listener answer) {
        Reply<TaskReportResponse> reply =
                link.reply(link.expect(answer), CrashPoint.BEFORE_SETTLED);
        link.call(() -> {
            PipelineTerm leader = term;
            WorkerChannel from = worker;
            if (leader == null || from == null) {
                link.refuse();
                return;
            }
            List<ReportedOutput> outputs =
                    values.stream().map(value -> new ReportedOutput(output(value), null)).toList();
            leader.report(
                    from, request, outputs, broker.pipelineSabotage().reported(outputs, reply));
        });
    }

    public void instances(InstancesRequest request, Consumer<InstancesResponse> answer) {
        long number =
                link.expect((header, _) -> {
                    if (header instanceof InstancesResponse response) {
                        answer.accept(response);
                    }
                });
        atLeader(leader -> leader.operations().instances(request, link.reply(number)));
    }

    private ByteBuffer output(String value) {
        return records.encode(List.of(value), ProducerStamp.NONE, broker.life().clockMs());
    }

    /** Sends an order with the values of the outputs that it gives to a stage. */
    public void order(
            PipelineOrderRequest request,
            List<String> values,
            Consumer<PipelineOrderResponse> answer) {
        PipelineOrderRequest.Builder whole = request.toBuilder();
        values.forEach(value -> whole.addRecords(ByteString.copyFrom(output(value))));
        order(whole.build(), answer);
    }

    /** Sends an order, with its name in place of the operator's. Only a success is answered. */
    public void order(PipelineOrderRequest request, Consumer<PipelineOrderResponse> answer) {
        long number =
                link.expect((header, _) -> {
                    if (header instanceof PipelineOrderResponse response) {
                        answer.accept(response);
                    }
                });
        atLeader(leader ->
                leader.operations()
                        .order(
                                WorkflowSabotage.order(broker.bug(), request),
                                request.getOrder().name(),
                                link.reply(number)));
    }
}
