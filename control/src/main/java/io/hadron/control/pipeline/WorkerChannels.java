package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Reply;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The channels of all workers of one partition, for one term. Shard thread only. */
final class WorkerChannels {
    private final PipelineWriter writer;
    private final TaskReports reports;
    private final Map<ConnectedWorker, WorkerChannel> channels = new LinkedHashMap<>();

    WorkerChannels(PipelineWriter writer, TaskReports reports) {
        this.writer = writer;
        this.reports = reports;
    }

    boolean isEmpty() {
        return channels.isEmpty();
    }

    /** Opens a channel to a pipeline that takes workers. Returns null if its stage is refused. */
    @Nullable WorkerChannel open(Feed<StageOpened, TaskPush> feed, StageOpenRequest request) {
        RevisionGraph graph =
                Objects.requireNonNull(
                                writer.view.pipeline(new ObjectId(request.getAt().getPipeline())))
                        .graph();
        int stage = graph.spec().stageIndex(request.getStage());
        if (!request.getLists() && stage >= 0 && TaskPushes.needsLists(graph, graph.stage(stage))) {
            feed.end(TaskPushes.tooOld(graph.stage(stage)));
            return null;
        }
        PipelineInput join =
                new PipelineInput.WorkerJoined(
                        new ObjectId(request.getAt().getPipeline()),
                        request.getStage(),
                        request.getWorker(),
                        request.getWindow(),
                        !request.getKeys());
        if (!(writer.step(join) instanceof PipelineOutcome.Joined(ConnectedWorker worker))) {
            feed.end(
                    Failures.of(
                            ErrorCode.UNKNOWN_STAGE,
                            "no instance on "
                                    + writer.partition.place()
                                    + " has the stage "
                                    + Names.quoted(request.getStage())));
            return null;
        }
        if (request.getPulls()) {
            writer.step(new PipelineInput.WorkerDemands(worker, 0));
        }
        WorkerChannel opened = new WorkerChannel(worker, feed, writer, request.getLists());
        channels.put(worker, opened);
        StageOpened.Builder answer =
                StageOpened.newBuilder()
                        .setPulls(request.getPulls())
                        .setResumes(writer.view.isSafeguarded());
        if (!writer.change(
                () -> answer.addAllResumed(reports.resume(worker, request.getResumeList())))) {
            return opened; // the end of the term ends the channel
        }
        if (answer.getResumedCount() == 0) {
            feed.opened(answer.build());
        } else {
            // A result that is applied may not be committed yet. Tasks follow this answer.
            writer.afterCommit(
                    () -> {
                        if (!opened.isClosed()) {
                            feed.opened(answer.build());
                        }
                    },
                    () -> {});
        }
        return opened;
    }

    void report(
            WorkerChannel from,
            TaskReportRequest request,
            List<ReportedOutput> bytes,
            Reply<TaskReportResponse> reply) {
        if (writer.needsOwnThread()) {
            writer.shard.execute(() -> report(from, request, bytes, reply));
        } else if (!from.reports.offer(request, bytes, all -> take(from, request, all, reply))) {
            reply.fail(Failures.of(ErrorCode.OVERLOADED, "the worker's reports wait for the disk"));
        }
    }

    private void take(
            WorkerChannel from,
            TaskReportRequest request,
            List<ReportedOutput> bytes,
            Reply<TaskReportResponse> reply) {
        if (from.isClosed()) {
            reply.fail(Failures.of(ErrorCode.UNKNOWN_CHANNEL, "the worker's channel has ended"));
        } else if (!writer.change(() -> reports.take(from, request, bytes, reply))) {
            reply.fail(PipelineTerm.lost(writer));
        }
    }

    /** Sends tasks whose inputs are committed. */
    void send(List<AssignedTask> tasks) {
        Set<WorkerChannel> receivers = new LinkedHashSet<>();
        for (AssignedTask task : tasks) {
            WorkerChannel channel = channels.get(task.worker());
            if (channel != null
                    && !channel.knowsLists
                    && TaskPushes.needsLists(task.graph(), task.spec())) {
                close(channel, false);
                channel.feed.end(TaskPushes.tooOld(task.spec()));
            } else if (channel != null) {
                channel.add(task);
                receivers.add(channel);
            }
        }
        receivers.forEach(WorkerChannel::send);
    }

    void sendQueued() {
        channels.values().forEach(WorkerChannel::send);
    }

    void close(WorkerChannel channel, boolean lost) {
        channel.close();
        if (channels.remove(channel.worker) != null) {
            boolean _ =
                    writer.change(
                            () -> writer.step(new PipelineInput.WorkerLeft(channel.worker, lost)));
        }
    }

    /** Ends the channels of a deleted pipeline. */
    void dismiss(ObjectId id, String name) {
        Failure deleted =
                Failures.of(ErrorCode.UNKNOWN_PIPELINE, "the pipeline " + name + " was deleted");
        for (WorkerChannel channel : List.copyOf(channels.values())) {
            if (channel.worker.pipeline().equals(id)) {
                close(channel, false);
                channel.feed.end(deleted);
            }
        }
    }

    void end(Failure why) {
        for (WorkerChannel channel : channels.values()) {
            channel.close();
            channel.feed.end(why);
        }
        channels.clear();
    }
}
