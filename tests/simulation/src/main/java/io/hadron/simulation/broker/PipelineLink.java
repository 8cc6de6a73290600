package io.hadron.simulation.broker;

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

    /** Runs an action at the leader of the pipelines. Any other process ends the connection. */
    private void atLeader(Consumer<PipelineTerm> action) {
        link.call(() -> {
            ConsumerController consumers = broker.partitions().consumersOf(group);
            PipelineTerm found = consumers == null ? null : consumers.pipelines();
            if (found == null) {
                link.refuse();
            } else {
                action.accept(found);
            }
        });
    }

    /** Publishes events once, without asking for the outcome. */
    public void publish(List<String> values) {
        long number = link.expect((_, _) -> {});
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
        atLeader(leader -> {
            term = leader;
            worker = leader.open(link.claim(this::leave), request);
        });
    }

    private void leave() {
        if (term != null && worker != null) {
            term.close(worker);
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
                    values.stream()
                            .map(value ->
                                    new ReportedOutput(
                                            records.encode(
                                                    List.of(value),
                                                    ProducerStamp.NONE,
                                                    broker.life().clockMs()),
                                            null))
                            .toList();
            broker.pipelineSabotage()
                    .report(outputs, () -> leader.report(from, request, outputs, reply));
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
