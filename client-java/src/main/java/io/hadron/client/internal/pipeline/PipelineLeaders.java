package io.hadron.client.internal.pipeline;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Calls the leaders of a pipeline's partitions. The methods that return a future run on the event
 * loop.
 */
final class PipelineLeaders {
    /**
     * Partitions that are asked at the same time. A node limits the open requests of a connection.
     */
    static final int AT_ONCE = 128;

    private final Lane lane;

    PipelineLeaders(Lane lane) {
        this.lane = lane;
    }

    CompletableFuture<PipelineFigures> figures(
            PipelineHead pipeline, int partition, Duration patience) {
        StreamName input = StreamName.parse(pipeline.getInput());
        return lane.retrying(
                "asking " + input + "/" + partition,
                patience,
                () ->
                        lane.route(input, partition)
                                .thenCompose(to ->
                                        Calls.send(
                                                to.connection(),
                                                Method.PIPELINE_FIGURES,
                                                PipelineCalls.at(pipeline, to.group()),
                                                PipelineFigures.parser(),
                                                patience))
                                .whenComplete((answer, error) -> {
                                    if (error != null) {
                                        lane.doubt(input, partition, Calls.errorOf(error));
                                    }
                                }));
    }

    CompletableFuture<InstancesResponse> instances(
            PipelineHead pipeline, int partition, InstancesRequest request) {
        return lane.callLeader(
                new Lane.LeaderCall<>(
                        Method.PIPELINE_INSTANCES,
                        StreamName.parse(pipeline.getInput()),
                        partition,
                        InstancesResponse.parser()),
                group -> request.toBuilder().setAt(PipelineCalls.at(pipeline, group)).build());
    }

    /** Gives an order to all partitions, and returns the sum of their answers. */
    PipelineOrderResponse orderAll(PipelineHead pipeline, PipelineOrderRequest request) {
        PipelineOrderResponse.Builder sum = PipelineOrderResponse.newBuilder();
        eachPartition(pipeline, partition -> orderPages(pipeline, partition, request, sum));
        return sum.build();
    }

    private CompletableFuture<?> orderPages(
            PipelineHead pipeline,
            int partition,
            PipelineOrderRequest request,
            PipelineOrderResponse.Builder sum) {
        return order(pipeline, partition, request)
                .thenCompose(page -> {
                    sum.setChanged(sum.getChanged() + page.getChanged());
                    sum.setUnfit(sum.getUnfit() + page.getUnfit());
                    if (sum.getUnfitReason().isEmpty()) {
                        sum.setUnfitReason(page.getUnfitReason());
                    }
                    return page.hasNext()
                            ? orderPages(
                                    pipeline,
                                    partition,
                                    request.toBuilder().setOffset(page.getNext()).build(),
                                    sum)
                            : CompletableFuture.completedFuture(null);
                });
    }

    CompletableFuture<PipelineOrderResponse> order(
            PipelineHead pipeline, int partition, PipelineOrderRequest request) {
        return lane.callLeader(
                        new Lane.LeaderCall<>(
                                Method.PIPELINE_ORDER,
                                StreamName.parse(pipeline.getInput()),
                                partition,
                                PipelineOrderResponse.parser()),
                        group ->
                                request.toBuilder()
                                        .setAt(PipelineCalls.at(pipeline, group))
                                        .build())
                .exceptionallyCompose(failure -> {
                    HadronException refusal = explained(Calls.errorOf(failure));
                    if (request.getOrder() != PipelineOrder.ORDER_COMPENSATE
                            || refusal.code() != ErrorCode.NOT_AVAILABLE_YET) {
                        throw refusal;
                    }
                    // A cluster without workflows has nothing to compensate.
                    return order(
                            pipeline,
                            partition,
                            request.toBuilder().setOrder(PipelineOrder.ORDER_CANCEL).build());
                });
    }

    /** An older node refuses the orders that it does not know as malformed. */
    static HadronException explained(HadronException refusal) {
        if (refusal.why() != FailureCause.UNKNOWN_ORDER) {
            return refusal;
        }
        return HadronException.of(tooOld("carry out this order"), refusal);
    }

    static Fault tooOld(String action) {
        return Fault.of(ErrorCode.NOT_AVAILABLE_YET, "the node's version cannot " + action)
                .withAdvice("Upgrade all nodes, then run: hadron cluster upgrade");
    }

    /** Runs a call for each partition on the event loop, and waits for all. */
    void eachPartition(PipelineHead pipeline, IntFunction<CompletableFuture<?>> call) {
        for (int first = 0; first < pipeline.getPartitions(); first += AT_ONCE) {
            IntStream some =
                    IntStream.range(first, Math.min(pipeline.getPartitions(), first + AT_ONCE));
            await(() ->
                    CompletableFuture.allOf(
                            some.mapToObj(call).toArray(CompletableFuture<?>[]::new)));
        }
    }

    <T> T await(Supplier<CompletableFuture<T>> action) {
        lane.refuseOnClientThread("a call about pipelines");
        return Calls.await(
                CompletableFuture.supplyAsync(action, lane.loop()).thenCompose(result -> result));
    }
}
