package io.hadron.control.pipeline;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TenantSpec;
import io.hadron.core.pipeline.decide.CallInput;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.model.StartContext;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.CallHeader;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.RedriveAddress;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The records between a caller and its child. Part of the stored format.
 *
 * <p>The {@link CallHeader} is {@code addressee/kind/sender/partition/offset}, and a caller adds
 * {@code /stage/item/id/tenant/renewals}. A call has the key, the value and the headers of the
 * child's event. Its type is moved aside, so that readers who get addressed records do not take it
 * for that event. The value of an answer is its {@link NoticeBody}, followed by the records of the
 * results.
 */
final class CallRecords {
    private static final String ANSWER = "ANSWER";
    private static final String OWN_TYPE = "hadron-call-type";

    /** The headers that concern the record which a call is a copy of. */
    private static final Set<String> DROPPED =
            Set.of(
                    CallHeader.NAME,
                    OWN_TYPE,
                    ReservedHeaders.DELIVER_AT,
                    RedriveAddress.HEADER,
                    WorkIds.HEADER);

    private final String[] parts;

    /**
     * @param header a value from {@link CallHeader#read}
     */
    CallRecords(String header) {
        this.parts = header.split("/", -1);
    }

    /**
     * @param event null, like the task, unless the call {@link NoticeBody.Call#starts}
     */
    static ByteBuffer request(
            NoticeBody.Call call,
            String sender,
            int partition,
            long offset,
            @Nullable StageRun task,
            @Nullable RecordView event,
            long nowMs) {
        List<RecordHeader> headers = new ArrayList<>();
        for (RecordHeader header : event == null ? List.<RecordHeader>of() : event.headers()) {
            if (!DROPPED.contains(header.key())) {
                headers.add(
                        header.key().equals(ReservedHeaders.TYPE)
                                ? new RecordHeader(OWN_TYPE, header.value())
                                : header);
            }
        }
        headers.add(
                Events.header(
                        ReservedHeaders.TYPE, event == null ? "hadron.cancel" : "hadron.call"));
        headers.add(
                header(
                        call.callee(),
                        call.request(),
                        sender,
                        partition,
                        offset,
                        call.stage(),
                        call.item(),
                        call.id(),
                        task == null ? 0 : task.instance.tenant(),
                        task == null ? "" : task.childRenewals().text()));
        return BatchBuilder.single(
                nowMs,
                event == null ? null : event.copyKey(),
                event == null ? null : event.copyValue(),
                headers);
    }

    static ByteBuffer answer(
            NoticeBody.Answer answer,
            String sender,
            int partition,
            long offset,
            List<ByteBuffer> results,
            long nowMs) {
        ByteWriter out = new ByteWriter();
        NoticeBody.write(out, answer);
        ListCodec.write(out, results, record -> CopyItem.writeBytes(out, record));
        return BatchBuilder.single(
                nowMs,
                null,
                out.toBytes(),
                List.of(
                        Events.header(ReservedHeaders.TYPE, "hadron.answer"),
                        header(answer.caller().pipeline(), ANSWER, sender, partition, offset)));
    }

    private static RecordHeader header(Object... parts) {
        return Events.header(
                CallHeader.NAME,
                Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining("/")));
    }

    private boolean is(NoticeBody.Request request) {
        return parts[1].equals(request.name());
    }

    /** Tells whether the record brings the event of a child. Otherwise it is an {@link #input}. */
    boolean starts() {
        return is(NoticeBody.Request.START) || is(NoticeBody.Request.REMIND);
    }

    private CallAddress caller() {
        return new CallAddress(
                parts[2].intern(),
                Integer.parseInt(parts[3]),
                Long.parseLong(parts[4]),
                parts[5].intern(),
                Integer.parseInt(parts[6]),
                Long.parseLong(parts[7]));
    }

    /** Returns the event as the caller has had it. */
    Events.Found event(RecordView record, PipelineView view) {
        List<RecordHeader> headers =
                record.headers().stream()
                        .filter(header ->
                                !header.key().equals(CallHeader.NAME)
                                        && !header.key().equals(ReservedHeaders.TYPE))
                        .map(header ->
                                header.key().equals(OWN_TYPE)
                                        ? new RecordHeader(ReservedHeaders.TYPE, header.value())
                                        : header)
                        .toList();
        Events.Found found =
                Objects.requireNonNull(Events.of(record, headers, view.findsByKey(), _ -> true));
        TenantSpec tenants = view.graph().spec().tenants();
        long own = Events.tenant(record, tenants);
        // An output lacks the headers of the caller's event, and an item of a list its key too.
        var context =
                new StartContext(
                        own != 0 || tenants == null ? own : Long.parseLong(parts[8]),
                        caller(),
                        is(NoticeBody.Request.REMIND),
                        new KeyRenewals(parts[9]));
        return new Events.Found(found.event().with(context), found.bytes());
    }

    /**
     * @param inOrder see {@link CallInput.Cancel}
     */
    CallInput input(ObjectId pipeline, RecordView record, boolean inOrder) {
        if (!parts[1].equals(ANSWER)) {
            return new CallInput.Cancel(
                    pipeline, caller(), is(NoticeBody.Request.COMPENSATE), inOrder);
        }
        ByteReader in = new ByteReader(Objects.requireNonNull(record.value()));
        NoticeBody.Answer answer = (NoticeBody.Answer) NoticeBody.read(in);
        if (inOrder && CallReminders.announcesLoss(answer)) {
            return CallReminders.afterLoss(pipeline, parts[2], record.offset());
        }
        return new CallInput.Answer(
                pipeline,
                answer,
                parts[2],
                Integer.parseInt(parts[3]),
                Long.parseLong(parts[4]),
                ListCodec.read(in, () -> CopyItem.readBytes(in)));
    }
}
