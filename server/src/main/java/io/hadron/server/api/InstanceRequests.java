package io.hadron.server.api;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Reply;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.batch.SingleRecordBatches;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.SystemStreamCreator;
import io.hadron.server.gateway.GatewayAccess;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the questions and orders of operators about pipelines, and redacts the answers. */
record InstanceRequests(
        PipelineRequests pipelines, PartitionLookup lookup, ProducerBatchChecks checks) {
    void figures(Call<PipelineAt, PipelineFigures> call) throws RequestFailure {
        PipelineAt at = call.request();
        Reply<PipelineFigures> reply =
                Reply.of(
                        figures -> call.reply().answer(call.shown().of(figures, at.getGroup())),
                        call.reply()::fail);
        pipelines.figures(at, reply);
    }

    void instances(Call<InstancesRequest, InstancesResponse> call) throws RequestFailure {
        InstancesRequest request = call.request();
        long input = request.getAt().getGroup();
        Reply<InstancesResponse> reply =
                Reply.of(
                        rows -> call.reply().answer(call.shown().of(rows, input)),
                        call.reply()::fail);
        pipelines.ask(request.getAt(), reply, operations -> operations.instances(request, reply));
    }

    void order(Call<PipelineOrderRequest, PipelineOrderResponse> call) throws RequestFailure {
        PipelineOrderRequest request = call.request();
        checkLevel(request.getOrder());
        checkRecords(request);
        var _ = lookup.partition(request.getAt().getGroup()); // an order wakes the partition
        Reply<PipelineOrderResponse> reply = call.reply();
        String who = operator(call.caller()) + " at " + call.caller().host();
        pipelines.ask(
                request.getAt(),
                reply,
                operations -> {
                    // Only the leader knows the streams of the revision that the instance has.
                    Failure refusal =
                            refusalToWrite(call.guard(), request, operations.targets(request));
                    if (refusal == null) {
                        operations.order(request, who, reply);
                    } else {
                        reply.fail(refusal);
                    }
                });
    }

    private void checkLevel(PipelineOrder order) throws RequestFailure {
        MetadataView view = lookup.metadata().get();
        switch (order) {
            case ORDER_RETRY_LATEST, ORDER_RERUN_LATEST ->
                    SystemStreamCreator.requireLevel(
                            view, "orders with --latest", FeatureLevel.WORKFLOWS);
            case ORDER_RESOLVE, ORDER_REDRIVE ->
                    SystemStreamCreator.requireLevel(
                            view, "resolving and reopening instances", FeatureLevel.OUTCOMES);
            case ORDER_RETRY,
                    ORDER_CANCEL,
                    ORDER_COMPENSATE,
                    ORDER_RERUN,
                    ORDER_PAUSE,
                    ORDER_RESUME,
                    ORDER_MISSING,
                    UNRECOGNIZED -> {}
        }
    }

    private void checkRecords(PipelineOrderRequest request) throws RequestFailure {
        if (request.getRecordsCount() != request.getResult().getOutputsCount()
                || (request.hasResult() && request.getAllParked())) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "a result is for one instance, and has one record for each output");
        }
        for (ByteString record : request.getRecordsList()) {
            ByteBuffer batch =
                    SingleRecordBatches.split(ByteBuffer.wrap(record.toByteArray()), 1).getFirst();
            Failure flaw = checks.flawOfSingle(batch, PipelineLimits.RECORD_BYTES);
            if (flaw != null) {
                throw new RequestFailure(
                        flaw.toBuilder()
                                .setAdvice(
                                        "Resolve with outputs of up to 1 MiB, or retry the stage and let its worker give them.")
                                .build());
            }
        }
    }

    private static @Nullable Failure refusalToWrite(
            Guard guard, PipelineOrderRequest request, List<QualifiedName> streams) {
        return streams.isEmpty()
                ? null
                : guard.refusal(
                        Needs.each(
                                        streams,
                                        stream -> Needs.stream(Right.PUBLISH, stream.toString()))
                                .or(
                                        new Needs.OnStage(
                                                request.getAt().getPipeline(),
                                                request.getStage())));
    }

    /** All users of the HTTP API share one client name, so their identity stands in for it. */
    private static String operator(Caller caller) {
        boolean signedIn = !caller.identity().name().isEmpty();
        return signedIn && caller.name().equals(GatewayAccess.CLIENT_NAME)
                ? caller.identity().id()
                : caller.name();
    }
}
