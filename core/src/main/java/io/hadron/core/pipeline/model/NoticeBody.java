package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import java.util.List;

/**
 * A message from an instance to another pipeline, or to the stream of its {@code events}. Part of
 * the stored format.
 */
public sealed interface NoticeBody {
    /** The request of a caller to its child. Stored by position. */
    enum Request {
        START,
        REMIND,
        COMPENSATE,
        CANCEL
    }

    List<Request> REQUESTS =
            List.of(Request.START, Request.REMIND, Request.COMPENSATE, Request.CANCEL);

    /**
     * To a child. To start or remind it, the notice has its event as payload.
     *
     * @param partition of the child's input; -1 = not chosen yet
     */
    record Call(Request request, String callee, int partition, String stage, int item, long id)
            implements NoticeBody {
        public boolean starts() {
            return request == Request.START || request == Request.REMIND;
        }
    }

    /** To a caller. The payloads are the records of the results. */
    record Answer(
            CallAddress caller,
            CallVerdict verdict,
            String reason,
            List<Result> results,
            KeyRenewals renewals)
            implements NoticeBody {
        /** Creates an answer that has no results, and reports no undone work. */
        public Answer(CallAddress caller, CallVerdict verdict, String reason) {
            this(caller, verdict, reason, List.of(), KeyRenewals.NONE);
        }
    }

    /**
     * An end, or a change to parked. The payloads are the instance's event, and then the records of
     * the results.
     *
     * @param state one of {@code EndRules.STATES}
     * @param stage that has failed; empty = none
     */
    record End(
            String state,
            long revision,
            int run,
            long startedMs,
            long atMs,
            String stage,
            String reason,
            List<Result> results)
            implements NoticeBody {}

    /**
     * An output of {@code returns}.
     *
     * @param records -1 = it is absent
     */
    record Result(String stage, String output, boolean list, int records) {}

    static void write(ByteWriter out, NoticeBody body) {
        switch (body) {
            case Call call -> {
                PipelineLogCodec.numbers(out, 0, REQUESTS.indexOf(call.request));
                out.writeText(call.callee);
                out.writeSigned(call.partition);
                out.writeText(call.stage);
                out.writeSigned(call.item);
                out.writeSigned(call.id);
            }
            case Answer answer -> {
                out.writeNumber(1);
                answer.caller.write(out);
                out.writeNumber(CallVerdict.ALL.indexOf(answer.verdict));
                out.writeText(answer.reason);
                write(out, answer.results);
                answer.renewals.write(out);
            }
            case End end -> {
                out.writeNumber(2);
                out.writeText(end.state);
                PipelineLogCodec.numbers(out, end.revision, end.run, end.startedMs, end.atMs);
                out.writeText(end.stage);
                out.writeText(end.reason);
                write(out, end.results);
            }
        }
    }

    static NoticeBody read(ByteReader in) {
        int kind = in.readInt();
        return switch (kind) {
            case 0 ->
                    new Call(
                            EntryEnums.read(in, REQUESTS),
                            in.readText(),
                            (int) in.readSigned(),
                            in.readText(),
                            (int) in.readSigned(),
                            in.readSigned());
            case 1 ->
                    new Answer(
                            CallAddress.read(in),
                            EntryEnums.read(in, CallVerdict.ALL),
                            in.readText(),
                            results(in),
                            KeyRenewals.read(in));
            case 2 ->
                    new End(
                            in.readText(),
                            in.readNumber(),
                            in.readInt(),
                            in.readNumber(),
                            in.readNumber(),
                            in.readText(),
                            in.readText(),
                            results(in));
            default ->
                    throw new MalformedConsumerDataException(
                            "unknown notice of pipelines: " + kind);
        };
    }

    private static void write(ByteWriter out, List<Result> results) {
        ListCodec.write(
                out,
                results,
                result -> {
                    out.writeText(result.stage);
                    out.writeText(result.output);
                    out.writeFlag(result.list);
                    out.writeSigned(result.records);
                });
    }

    private static List<Result> results(ByteReader in) {
        return ListCodec.read(
                in,
                () ->
                        new Result(
                                in.readText(),
                                in.readText(),
                                in.readFlag(),
                                (int) in.readSigned()));
    }
}
