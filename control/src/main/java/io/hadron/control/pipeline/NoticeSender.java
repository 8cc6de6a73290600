package io.hadron.control.pipeline;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.decide.CallInput;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.KeyHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes records of the notices of one pipeline, in their order, and logs them as outputs. Shard
 * thread only.
 */
final class NoticeSender {
    private static final int MOST_NOTICES = 256;
    private static final int MOST_BYTES = 1 << 20;
    private static final long RETRY_MS = 1_000;

    /** Room in a record for the headers that the broker adds. */
    private static final int HEADER_BYTES = 2 << 10;

    private final ObjectId id;
    private final PipelineWriter writer;
    private boolean busy;
    private @Nullable String problem;

    NoticeSender(ObjectId id, PipelineWriter writer) {
        this.id = id;
        this.writer = writer;
    }

    @Nullable String problem() {
        return problem;
    }

    void run(PipelineView view) {
        // A notice only refers to its payloads, whereas its record would be a further copy.
        if (!busy
                && view.pipeline.notices.size() > 0
                && !view.hasBlockedReports()
                && !writer.pace.waits()) {
            busy = true;
            int count = view.pipeline.notices.size();
            writer.hurry();
            writer.afterCommit(() -> load(count), () -> {});
        }
    }

    /** Reads the payloads of the oldest notices, which are committed by now. */
    private void load(int count) {
        PipelineView view = writer.view.pipeline(id);
        if (view == null) {
            return;
        }
        List<InstanceNotice> notices = new ArrayList<>();
        List<PayloadRef> blobs = new ArrayList<>();
        long bytes = 0;
        for (InstanceNotice notice : view.pipeline.notices.all()) {
            List<PayloadRef> needed = needed(notice);
            if (notices.size() == Math.min(count, MOST_NOTICES) || bytes >= MOST_BYTES) {
                break;
            }
            notices.add(notice);
            blobs.addAll(needed);
            bytes += needed.stream().mapToLong(Outlines::bytes).sum();
        }

        Outlines.load(
                writer.payloads,
                blobs,
                0,
                outlines ->
                        writer.change(() -> {
                            if (outlines.size() == blobs.size()) {
                                send(
                                        notices,
                                        outlines.stream().map(Outlines.Outline::record).toList());
                            } else {
                                retryLater();
                            }
                        }));
    }

    /**
     * An event leaves out results that are too large. It still needs the key of the instance's
     * event.
     */
    private static List<PayloadRef> needed(InstanceNotice notice) {
        List<PayloadRef> blobs = notice.blobs();
        return notice.body() instanceof NoticeBody.End
                        && blobs.stream().skip(1).mapToLong(PayloadRef::size).sum()
                                > PipelineLimits.RETURNED_BYTES
                ? blobs.subList(0, 1)
                : blobs;
    }

    private void retryLater() {
        problem =
                "calls, answers and the events of ends wait, because the log of "
                        + writer.partition.place()
                        + " cannot be read. See: hadron cluster status";
        writer.later(RETRY_MS, () -> busy = false);
    }

    private void send(List<InstanceNotice> notices, List<ByteBuffer> records) {
        busy = false;
        problem = null;
        PipelineView view = writer.view.pipeline(id);
        if (view == null) {
            return;
        }
        int first = 0;
        for (InstanceNotice notice : notices) {
            List<ByteBuffer> own = records.subList(first, first + needed(notice).size());
            first += own.size();
            writer.step(
                    switch (notice.body()) {
                        case NoticeBody.Call call -> call(view, notice, call, own);
                        case NoticeBody.Answer answer -> answer(view, notice, answer, own);
                        case NoticeBody.End _ -> event(view, notice, own);
                    });
            writer.limit();
        }
        writer.shard.execute(writer::queueFlush);
    }

    private CallInput call(
            PipelineView view,
            InstanceNotice notice,
            NoticeBody.Call call,
            List<ByteBuffer> event) {
        StageRun task =
                call.starts()
                        ? view.pipeline.calls.caller(
                                notice.offset(), call.stage(), call.item(), call.id())
                        : null;
        if (call.starts() && (task == null || !task.isCalling())) {
            return new CallInput.Drop(id);
        }
        StreamInfo input = inputOf(view, call.callee());
        if (input == null) {
            return refuse(view, notice, call, "does not exist any more");
        }
        long most =
                Math.min(PipelineLimits.RECORD_BYTES, input.spec().maxRecordSize().bytes())
                        - HEADER_BYTES;
        if (call.starts() && notice.blobs().getFirst().size() > most) {
            return refuse(
                    view,
                    notice,
                    call,
                    "cannot get an event of "
                            + notice.blobs().getFirst().size()
                            + " bytes, "
                            + Math.max(0, most)
                            + " are allowed; pass a smaller output in 'with'");
        }
        ByteBuffer record =
                CallRecords.request(
                        call,
                        name(view).name().value(),
                        ownPartition(),
                        notice.offset(),
                        task,
                        call.starts() ? Events.record(event.getFirst()) : null,
                        wallMs());
        int partitions = input.spec().partitions();
        int partition =
                call.partition() >= 0
                        ? call.partition() % partitions
                        : partition(record, Math.floorMod(call.id(), partitions), partitions);
        return new CallInput.Send(
                id, new TargetPartition(input.id(), partition), input.name(), record);
    }

    /** Answers in place of the child. One that was called before may have done its work. */
    private CallInput refuse(
            PipelineView view, InstanceNotice notice, NoticeBody.Call call, String reason) {
        var caller =
                new CallAddress(
                        name(view).name().value(),
                        ownPartition(),
                        notice.offset(),
                        call.stage(),
                        call.item(),
                        call.id());
        CallVerdict verdict =
                call.request() == NoticeBody.Request.START
                        ? CallVerdict.FAILED
                        : CallVerdict.UNKNOWN;
        writer.step(
                new CallInput.Answer(
                        id,
                        new NoticeBody.Answer(caller, verdict, reason),
                        call.callee(),
                        0,
                        -1,
                        List.of()));
        return new CallInput.Drop(id);
    }

    private CallInput answer(
            PipelineView view,
            InstanceNotice notice,
            NoticeBody.Answer answer,
            List<ByteBuffer> results) {
        StreamInfo input = inputOf(view, answer.caller().pipeline());
        if (input == null || answer.caller().partition() >= input.spec().partitions()) {
            return new CallInput.Drop(id);
        }
        return new CallInput.Send(
                id,
                new TargetPartition(input.id(), answer.caller().partition()),
                input.name(),
                CallRecords.answer(
                        answer,
                        name(view).name().value(),
                        ownPartition(),
                        notice.offset(),
                        results,
                        wallMs()));
    }

    private CallInput event(PipelineView view, InstanceNotice notice, List<ByteBuffer> records) {
        EndRules.Events events = view.graph().spec().end().events();
        StreamInfo stream =
                events == null
                        ? null
                        : writer.metadata().stream(name(view).sibling(events.stream()));
        if (stream == null) {
            return new CallInput.Drop(id);
        }
        String instance = ownPartition() + "/" + notice.offset();
        boolean compacted = stream.spec().retention().compact();
        List<ByteBuffer> results =
                records.size() == notice.blobs().size() ? records.subList(1, records.size()) : null;
        ByteBuffer record =
                EndEvents.of(name(view), instance, notice, records.getFirst(), results, compacted);
        if (record.remaining()
                > Math.min(PipelineLimits.RECORD_BYTES, stream.spec().maxRecordSize().bytes())
                        - HEADER_BYTES) {
            record =
                    EndEvents.of(name(view), instance, notice, records.getFirst(), null, compacted);
        }
        int partitions = stream.spec().partitions();
        return new CallInput.Send(
                id,
                new TargetPartition(
                        stream.id(), partition(record, ownPartition() % partitions, partitions)),
                stream.name(),
                record);
    }

    private static int partition(ByteBuffer record, int withoutKey, int partitions) {
        byte[] key = Events.record(record).copyKey();
        return key == null ? withoutKey : KeyHash.partition(key, partitions);
    }

    private @Nullable StreamInfo inputOf(PipelineView view, String pipeline) {
        SchemaObject.PipelineInfo info =
                writer.metadata().pipeline(name(view).sibling(new ObjectName(pipeline)));
        return info == null ? null : writer.metadata().stream(info.streamId());
    }

    private static QualifiedName name(PipelineView view) {
        return QualifiedName.parse(view.name());
    }

    private int ownPartition() {
        return writer.partition.place().index();
    }

    private long wallMs() {
        return writer.services.clock().wallMs();
    }
}
