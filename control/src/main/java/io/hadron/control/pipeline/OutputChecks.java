package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.stream.CompactedWrites;
import io.hadron.control.stream.MirrorWrites;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Names;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry.Piece;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.KeyHash;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskReport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the outputs of one task, and chooses their partitions. Shard thread only. */
record OutputChecks(PipelineWriter writer, PipelinesView.Held held, TaskReport report) {
    /** Publishers count up to this many bytes for each encoded byte of a record. */
    private static final int MOST_COUNTED = 5;

    /** An output cannot be accepted. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        final ErrorCode code;

        /** The same result may be accepted later. */
        final boolean passing;

        private final String advice;

        Refused(ErrorCode code, String message) {
            this(code, message, code.advice());
        }

        Refused(ErrorCode code, String message, String advice) {
            this(code, message, advice, false);
        }

        Refused(ErrorCode code, String message, String advice, boolean passing) {
            super(message, null, false, false);
            this.code = code;
            this.advice = advice;
            this.passing = passing;
        }

        Failure failure() {
            return Failures.builder(code, String.valueOf(getMessage())).setAdvice(advice).build();
        }
    }

    /** Checks all outputs of the report, and puts them into the declared order. */
    DefiniteTaskResult.Done result(List<ReportedOutput> outputs) throws Refused {
        int absent = absent();
        List<StageSpec.Output> declared = held.spec().outputs();
        List<Piece> pieces = new ArrayList<>(outputs.size());
        List<ByteBuffer> bytes = new ArrayList<>(outputs.size());
        KeyInheritance keys = new KeyInheritance(writer, held);
        for (int position = 0; position < declared.size(); position++) {
            for (int i = 0; i < outputs.size(); i++) {
                if (report.getOutputs(i).getName().equals(declared.get(position).name())) {
                    ReportedOutput output = keys.apply(position, outputs.get(i));
                    TargetPartition target =
                            target(declared.get(position), report.getOutputs(i), output);
                    bytes.add(output.bytes());
                    pieces.add(new Piece(position, target, bytes.getLast().remaining()));
                }
            }
        }
        String excess = held.workflow() ? writer.view.excess(held, pieces) : null;
        if (excess != null) {
            throw new Refused(ErrorCode.OUTPUTS_MISMATCH, excess);
        }
        return new DefiniteTaskResult.Done(absent, pieces, bytes);
    }

    /**
     * Compares the names with the declared outputs. Returns one bit for each output that is absent.
     */
    private int absent() throws Refused {
        List<StageSpec.Output> declared = held.spec().outputs();
        int[] records = new int[declared.size()];
        for (TaskOutput output : report.getOutputsList()) {
            if (!isDropped(output.getName())) {
                records[position(output.getName())]++;
            }
        }
        int lists = 0;
        for (String name : report.getListsList()) {
            lists |= isDropped(name) ? 0 : 1 << position(name);
        }
        int absent = 0;
        for (int i = 0; i < records.length; i++) {
            StageSpec.Output output = declared.get(i);
            boolean list = (lists & (1 << i)) != 0;
            if (!list && records[i] == 0 && output.optional()) {
                absent |= 1 << i;
            } else if (!list && records[i] != 1) {
                throw mismatch();
            } else if (list != output.many()) {
                throw new Refused(
                        ErrorCode.OUTPUTS_MISMATCH,
                        "the output "
                                + output.name()
                                + (list
                                        ? " is one record, but got a list"
                                        : " is a list, but got one record"));
            }
        }
        return absent;
    }

    /** Returns the outputs of the report that only a newer revision declares. */
    List<String> dropped() {
        List<String> names = new ArrayList<>(0);
        for (TaskOutput output : report.getOutputsList()) {
            if (!names.contains(output.getName()) && isDropped(output.getName())) {
                names.add(output.getName());
            }
        }
        return names;
    }

    /** An operator's result has no token, and must fit as it is. */
    private boolean isDropped(String name) {
        return held.spec().outputIndex(name) < 0
                && report.getToken() != 0
                && writer.view.sparesHealthyWork()
                && writer.view.isDeclaredLater(held, name);
    }

    private int position(String name) throws Refused {
        int position = held.spec().outputIndex(name);
        if (position < 0) {
            throw mismatch();
        }
        return position;
    }

    private Refused mismatch() {
        List<String> lists =
                report.getListsList().stream().limit(StageSpec.MAX_OUTPUTS + 1L).toList();
        Stream<String> singles =
                report.getOutputsList().stream()
                        .map(TaskOutput::getName)
                        .filter(name -> !lists.contains(name));
        return new Refused(
                ErrorCode.OUTPUTS_MISMATCH,
                "the stage declares the outputs "
                        + held.spec().outputs().stream()
                                .map(output ->
                                        output.name() + (output.optional() ? " (optional)" : ""))
                                .toList()
                        + ", but got "
                        + Stream.concat(singles, lists.stream())
                                .limit(StageSpec.MAX_OUTPUTS + 1L)
                                .map(name ->
                                        Names.objectProblem(name) == null
                                                ? name
                                                : Names.quoted(name))
                                .toList());
    }

    /** Checks one record. Returns null for an output without a stream. */
    private @Nullable TargetPartition target(
            StageSpec.Output declared, TaskOutput head, ReportedOutput output) throws Refused {
        String what = "the output " + declared.name();
        refuse(what, output.flaw());
        if (declared.stream() == null) {
            // Released versions allow 1 MiB, whatever the input allows.
            checkSize(
                    what,
                    output,
                    Math.max(PipelineLimits.RECORD_BYTES, writer.partition.maxRecordBytes()),
                    "the input " + writer.partition.place().name());
            return null;
        }
        SchemaObject.StreamInfo stream = writer.metadata().stream(declared.stream());
        if (stream == null || stream.spec().dedupe() != null) {
            throw new Refused(
                    ErrorCode.UNKNOWN_STREAM,
                    what + " goes to " + declared.stream() + ", which was deleted");
        }
        refuse(what, MirrorWrites.refusal(stream.name(), stream.spec()));
        refuse(what, CompactedWrites.refusal(output.bytes(), stream.name(), stream.spec()));
        checkSize(what, output, stream.spec().maxRecordSize().bytes(), stream.name().toString());
        String untimely =
                OutputTimes.problemOf(
                        output.bytes(),
                        stream,
                        writer.metadata(),
                        writer.services.clock().wallMs());
        if (untimely != null) {
            throw new Refused(ErrorCode.INVALID_TIMESTAMP, what + ": " + untimely);
        }
        int partitions = stream.spec().partitions();
        if (head.hasPartition() && Integer.toUnsignedLong(head.getPartition()) >= partitions) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    what
                            + " names partition "
                            + Integer.toUnsignedString(head.getPartition())
                            + ", but "
                            + declared.stream()
                            + " has "
                            + partitions);
        }
        return new TargetPartition(
                stream.id(),
                head.hasPartition() ? head.getPartition() : partition(output.bytes(), partitions));
    }

    private static void refuse(String what, @Nullable Failure flaw) throws Refused {
        if (flaw != null) {
            throw new Refused(
                    Objects.requireNonNullElse(
                            ErrorCode.of(flaw.getCode()), ErrorCode.INVALID_BATCH),
                    what + ": " + flaw.getMessage(),
                    flaw.getAdvice());
        }
    }

    private int partition(ByteBuffer output, int partitions) {
        byte[] key = Events.record(output).copyKey();
        if (key != null) {
            return KeyHash.partition(key, partitions);
        }
        // Without any key, one input partition writes to one partition, so that its outputs share
        // batches.
        return held.keyHash() == InputEvent.NO_KEY
                ? writer.partition.place().index() % partitions
                : InputEvent.partition(held.keyHash(), partitions);
    }

    private void checkSize(String what, ReportedOutput output, long limit, String stream)
            throws Refused {
        int stored = output.bytes().remaining();
        if (stored <= Math.min(limit, PipelineLimits.RECORD_BYTES) / MOST_COUNTED) {
            return;
        }
        long size = Events.size(output.bytes());
        String has = what + " has " + size + " bytes, ";
        if (size > limit) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    has + limit + " are allowed",
                    "Return a smaller output, or raise the maxRecordSize of " + stream + ".");
        }
        if (!writer.large.areAllowed()
                && (size > PipelineLimits.RECORD_BYTES || stored > PipelineLimits.SMALL_BYTES)) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    has
                            + PipelineLimits.RECORD_BYTES
                            + " are allowed below feature level "
                            + FeatureLevel.OUTCOMES,
                    "Raise the level with: hadron cluster upgrade");
        }
        String lack = stored > PipelineLimits.SMALL_BYTES ? writer.large.lackOfHeap(stored) : null;
        if (lack != null) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    what + ": " + lack,
                    "If the stage is parked by then, retry it.",
                    true);
        }
    }
}
