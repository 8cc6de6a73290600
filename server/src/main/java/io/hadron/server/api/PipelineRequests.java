package io.hadron.server.api;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.pipeline.PipelineOperations;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.pipeline.ReportedOutput;
import io.hadron.control.pipeline.WorkerChannel;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Names;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineFindRequest;
import io.hadron.proto.wire.PipelineFindResponse;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.batch.SingleRecordBatches;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the requests of stage workers and of operators to the pipelines of a partition. */
final class PipelineRequests {
    private static final int MAX_NAME = 100;
    private static final int MAX_WINDOW = 4_096;
    private static final int MAX_RESUMED = 2 * MAX_WINDOW;

    private final PartitionLookup lookup;
    private final FreshMetadata fresh;
    private final ProducerBatchChecks checks;

    PipelineRequests(PartitionLookup lookup, FreshMetadata fresh, ProducerBatchChecks checks) {
        this.lookup = lookup;
        this.fresh = fresh;
        this.checks = checks;
    }

    // ------------------------------------------------------------------ workers

    void open(StageOpenRequest header, ClientChannel<StageOpened, TaskPush> feed)
            throws RequestFailure {
        if (header.getWorker().length() > MAX_NAME
                || header.getWindow() < 1
                || header.getWindow() > MAX_WINDOW
                || header.getResumeCount() > MAX_RESUMED) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a worker has a name of at most "
                            + MAX_NAME
                            + " characters, and holds 1 to "
                            + MAX_WINDOW
                            + " tasks");
        }
        var _ = lookup.partition(header.getAt().getGroup()); // a worker keeps the partition awake
        Member member = new Member(controller(header.getAt()));
        feed.attach(member);
        StageOpenRequest named =
                header.getWorker().isEmpty()
                        ? header.toBuilder().setWorker(feed.caller().name()).build()
                        : header;
        member.shard().execute(() -> member.open(feed, named));
    }

    private ConsumerController controller(PipelineAt at) throws RequestFailure {
        StreamController partition = lookup.consult(at.getGroup());
        ConsumerController consumers = lookup.partitions().consumersOf(at.getGroup());
        if (consumers == null) {
            throw new RequestFailure(
                    partition.isServing() ? starting(partition) : partition.notServing());
        }
        return consumers;
    }

    private static Failure starting(ReadablePartition partition) {
        return Failures.of(
                ErrorCode.UNAVAILABLE, "the pipelines of " + partition.place() + " are starting");
    }

    private static Failure notLeading(ConsumerController consumers) {
        return consumers.isLeading() ? starting(consumers.partition()) : consumers.notLeading();
    }

    /** A worker's channel as its connection sees it. Its fields belong to the shard. */
    private static final class Member implements Channels.Source {
        private final ConsumerController consumers;
        private @Nullable PipelineTerm term;
        private @Nullable WorkerChannel channel;

        private Member(ConsumerController consumers) {
            this.consumers = consumers;
        }

        Shard shard() {
            return consumers.partition().shard();
        }

        void open(Feed<StageOpened, TaskPush> feed, StageOpenRequest request) {
            term = consumers.pipelines();
            if (term == null) {
                feed.end(notLeading(consumers));
            } else {
                channel = term.open(feed, request);
            }
        }

        void report(
                TaskReportRequest request,
                List<ReportedOutput> outputs,
                Reply<TaskReportResponse> reply) {
            if (term == null || channel == null) {
                reply.fail(notLeading(consumers));
            } else {
                term.report(channel, request, outputs, reply);
            }
        }

        void reportLarge(
                TaskReportRequest request,
                List<ReportedOutput> outputs,
                Reply<TaskReportResponse> reply,
                int bytes,
                Runnable done) {
            WorkerChannel open = channel;
            if (open == null) {
                report(request, outputs, reply);
                done.run();
            } else {
                open.readKeys(
                        request,
                        outputs,
                        all -> open.reportLarge(bytes, () -> report(request, all, reply), done));
            }
        }

        @Override
        public void grant(Credit credit) {} // reports make room for tasks

        @Override
        public void close(boolean lost, Runnable then) {
            shard().execute(() -> {
                if (term != null && channel != null) {
                    term.close(channel, lost);
                }
                then.run();
            });
        }
    }

    /** Takes the request over, unless it throws. */
    void report(Call<TaskReportRequest, TaskReportResponse> call) throws RequestFailure {
        TaskReportRequest header = call.request();
        if (!(call.channels().get(header.getChannel()) instanceof Member member)) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_CHANNEL,
                    "this connection has no worker's channel " + header.getChannel());
        }
        if (header.getResumeCount() > MAX_RESUMED) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a request resumes at most " + MAX_RESUMED + " tasks");
        }
        int count = header.getReportsList().stream().mapToInt(TaskReport::getOutputsCount).sum();
        List<ReportedOutput> outputs = new ArrayList<>();
        Payload payload = call.input().payload();
        // Large outputs stay in their request, which counts towards limits.inbound while it waits.
        boolean large = payload.size() > PipelineLimits.SMALL_BYTES && hasLarge(payload, count);
        for (ByteBuffer bytes :
                SingleRecordBatches.split(
                        large ? payload.bytes() : SingleRecordBatches.copy(payload), count)) {
            outputs.add(new ReportedOutput(bytes, checks.flawOfOutput(bytes)));
        }
        Reply<TaskReportResponse> reply = call.reply();
        if (large) {
            Runnable done = call.input()::release;
            member.shard()
                    .execute(
                            () -> member.reportLarge(header, outputs, reply, payload.size(), done));
        } else {
            member.shard().executeHere(() -> member.report(header, outputs, reply));
            call.input().release();
        }
    }

    /**
     * Only large outputs may exceed limits.maxBatch, since small ones share one record of the log.
     */
    private boolean hasLarge(Payload payload, int count) throws RequestFailure {
        int small =
                SingleRecordBatches.split(payload.bytes(), count).stream()
                        .mapToInt(ByteBuffer::remaining)
                        .filter(size -> size <= PipelineLimits.SMALL_BYTES)
                        .sum();
        Failure refusal = checks.judgeLarge(small, PipelineLimits.RECORD_BYTES);
        if (refusal != null) {
            throw new RequestFailure(refusal);
        }
        return small < payload.size();
    }

    // ------------------------------------------------------------------ operators

    PipelineFindResponse find(PipelineFindRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        MetadataView view = fresh.fresh();
        PipelineFindResponse.Builder response = PipelineFindResponse.newBuilder();
        for (PipelineInfo pipeline : view.pipelines()) {
            SchemaObject.StreamInfo input = view.stream(pipeline.streamId());
            // The right comes first, or the time would tell whether a hidden name exists.
            if (input != null
                    && guard.shows(pipeline)
                    && matches(request.getNamespace(), pipeline.ref().namespace())
                    && matches(request.getName(), pipeline.ref().name())) {
                response.addPipelines(
                        PipelineHead.newBuilder()
                                .setId(pipeline.id().value())
                                .setName(pipeline.name().toString())
                                .setRevision(pipeline.meta().revision())
                                .setInput(input.name().toString())
                                .setPartitions(input.spec().partitions())
                                .addAllStages(
                                        pipeline.spec().stages().stream()
                                                .map(StageSpec::name)
                                                .toList())
                                .addAllWaits(waits(pipeline)));
            }
        }
        if (response.getPipelinesCount() == 0 && !request.getName().isEmpty()) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_PIPELINE,
                    "there is no pipeline "
                            + Names.quoted(request.getNamespace() + "/" + request.getName()));
        }
        return response.build();
    }

    private static List<String> waits(PipelineInfo pipeline) {
        return pipeline.spec().stages().stream()
                .filter(stage -> !stage.hasWorker())
                .map(StageSpec::name)
                .toList();
    }

    private static boolean matches(String wanted, String found) {
        return wanted.isEmpty() || wanted.equals(found);
    }

    /** A dormant partition answers without waking. */
    void figures(PipelineAt at, Reply<PipelineFigures> reply) throws RequestFailure {
        ConsumerController consumers = lookup.partitions().consumersOf(at.getGroup());
        if (consumers == null || !consumers.partition().dormancy().isStandIn()) {
            ask(at, reply, operations -> operations.figures(at, reply));
            return;
        }
        consumers
                .partition()
                .shard()
                .execute(() -> {
                    PipelineFigures figures =
                            consumers.standsIn() ? consumers.dormantPipelines().figures(at) : null;
                    if (figures == null) {
                        reply.fail(starting(consumers.partition()));
                    } else {
                        reply.answer(figures);
                    }
                });
    }

    void ask(PipelineAt at, Reply<?> reply, Consumer<PipelineOperations> question)
            throws RequestFailure {
        ConsumerController consumers = controller(at);
        consumers
                .partition()
                .shard()
                .execute(() -> {
                    PipelineTerm term = consumers.pipelines();
                    if (term == null) {
                        reply.fail(notLeading(consumers));
                    } else {
                        question.accept(term.operations());
                    }
                });
    }
}
