package io.hadron.core.pipeline.state;

import static io.hadron.core.pipeline.model.PipelineLogCodec.numbers;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.EntryEnums;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.StageRun.ChildCall;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The bytes of an instance of a workflow, in snapshots and in a {@link PackedInstance}. */
final class WorkflowCodec {
    // The flags of an instance.
    private static final int CANCELLING = 1;
    private static final int HAS_CONTEXT = 2;

    private WorkflowCodec() {}

    static void writeMarks(ByteWriter out, StageRun run) {
        out.writeNumber(run.marks);
        if (run.state == StageRun.State.TAKEN) {
            out.writeNumber(run.extraSeconds);
        }
    }

    static void readMarks(ByteReader in, StageRun run) {
        run.marks = (char) in.readInt();
        run.extraSeconds = run.state == StageRun.State.TAKEN ? in.readInt() : 0;
    }

    /** Writes an instance. The owner of the bytes decides how texts and payloads are named. */
    record Writer(
            ByteWriter out,
            Consumer<String> texts,
            Consumer<PayloadRef> blobs,
            boolean withOutcomes) {
        void flow(WorkflowState flow) {
            out.writeSigned(flow.keyCheck);
            out.writeByte(
                    (flow.cancelling ? CANCELLING : 0) | (flow.context == null ? 0 : HAS_CONTEXT));
            if (flow.context != null) {
                flow.context.write(out, blobs);
            }
            mailbox(flow.mailbox);
        }

        /** Begins with 0 = none, 1 = a mailbox, or 2 = one with marks, from feature level 13 on. */
        void mailbox(@Nullable EventMailbox mailbox) {
            out.writeNumber(mailbox == null ? 0 : mailbox.marks.length == 0 ? 1 : 2);
            if (mailbox != null) {
                out.writeNumber(mailbox.lastOffset);
                ListCodec.write(out, mailbox.mail, this::mail);
                if (mailbox.marks.length > 0) {
                    numbers(
                            out,
                            mailbox.cancelAtMs == WorkflowState.NEVER ? 0 : mailbox.cancelAtMs,
                            mailbox.marks.length);
                    Arrays.stream(mailbox.marks).forEach(out::writeSigned);
                }
            }
        }

        private void mail(EventMailbox.Mail mail) {
            blobs.accept(mail.blob);
            numbers(out, mail.dueMs, mail.truncated ? 1 : 0, mail.matches, mail.takenBy);
        }

        /**
         * Writes the runs and the timeline. A stage begins with 0 = no run, 1 = one run, or 2 + its
         * items.
         */
        void progress(PipelineInstance instance) {
            for (StageRun run : instance.runs) {
                out.writeNumber(
                        run == null
                                ? 0
                                : run instanceof FanOutStageRun ? 2L + run.tasks().size() : 1);
                if (run != null) {
                    run(run);
                }
                if (run instanceof FanOutStageRun) {
                    run.tasks().forEach(this::run);
                }
            }
            timeline(instance, true);
        }

        /** Outside workflows, the lines in a snapshot have no items. */
        void timeline(PipelineInstance instance, boolean items) {
            out.writeNumber(instance.notes.length);
            for (TimelineNote note : instance.notes) {
                out.writeSigned(note.atMs() - instance.startedMs);
                numbers(
                        out,
                        SnapshotEnums.KINDS.indexOf(note.kind()),
                        note.stage() + 1L,
                        note.attempt(),
                        note.tookMs());
                texts.accept(note.who());
                texts.accept(note.text());
                if (items) {
                    out.writeNumber(note.item() + 1L);
                }
            }
        }

        private void run(StageRun run) {
            numbers(out, SnapshotEnums.STATES.indexOf(run.state), run.attempts, run.number);
            texts.accept(run.worker);
            if (withOutcomes) {
                writeMarks(out, run);
            }
            if (run.spec().call() != null) {
                ChildCall.write(out, run.child);
            }
            if (run.state != StageRun.State.DONE) {
                out.writeSigned(run.sinceMs - run.instance.startedMs);
                out.writeNumber(run.dueMs);
            }
            if (!run.hasResult()) {
                return;
            }
            numbers(out, run.absent, run.results().length);
            for (StageRun.Result result : run.results()) {
                numbers(out, result.output, result.partition);
                out.writeSigned(result.offset);
                if (withOutcomes) {
                    out.writeFlag(result.kept != null);
                }
                if (result.kept != null) {
                    blobs.accept(result.kept);
                }
            }
        }
    }

    /** Reads what a {@link Writer} has written. */
    record Reader(
            ByteReader in,
            Supplier<String> texts,
            Supplier<PayloadRef> blobs,
            boolean withOutcomes) {
        WorkflowState flow() {
            WorkflowState flow = new WorkflowState(in.readSigned());
            int flags = in.readByte();
            flow.cancelling = (flags & CANCELLING) != 0;
            flow.context = (flags & HAS_CONTEXT) == 0 ? null : InstanceContext.read(in, blobs);
            flow.mailbox = mailbox();
            return flow;
        }

        @Nullable EventMailbox mailbox() {
            int form = in.readInt();
            if (form == 0) {
                return null;
            }
            EventMailbox mailbox = new EventMailbox();
            mailbox.lastOffset = in.readNumber();
            ListCodec.each(in, () -> mailbox.mail.add(mail()));
            if (form > 1) {
                long cancelAtMs = in.readNumber();
                mailbox.cancelAtMs = cancelAtMs == 0 ? WorkflowState.NEVER : cancelAtMs;
                mailbox.marks = new long[in.readCount(1)];
                Arrays.setAll(mailbox.marks, _ -> in.readSigned());
            }
            return mailbox;
        }

        private EventMailbox.Mail mail() {
            EventMailbox.Mail mail =
                    new EventMailbox.Mail(
                            blobs.get(), in.readNumber(), in.readFlag(), in.readInt());
            mail.takenBy = in.readInt();
            return mail;
        }

        void progress(PipelineInstance instance) {
            instance.runs = new StageRun[instance.graph.size()];
            for (int stage = 0; stage < instance.runs.length; stage++) {
                int form = in.readCount(1);
                if (form > 0) {
                    StageRun run =
                            form == 1
                                    ? new StageRun(instance, stage, 0)
                                    : new FanOutStageRun(instance, stage, 0, form - 2);
                    instance.runs[stage] = run;
                    run(run);
                    if (run instanceof FanOutStageRun) {
                        run.tasks().forEach(this::run);
                    }
                }
            }
            timeline(instance, true);
        }

        void timeline(PipelineInstance instance, boolean items) {
            int count = in.readCount(1);
            instance.notes = count == 0 ? PipelineInstance.NO_NOTES : new TimelineNote[count];
            Arrays.setAll(instance.notes, _ -> note(instance.startedMs, items));
        }

        private TimelineNote note(long startedMs, boolean items) {
            return new TimelineNote(
                    startedMs + in.readSigned(),
                    EntryEnums.read(in, SnapshotEnums.KINDS),
                    in.readInt() - 1,
                    in.readInt(),
                    in.readNumber(),
                    texts.get(),
                    texts.get(),
                    items ? in.readInt() - 1 : PipelineEntry.Ref.NO_ITEM);
        }

        private void run(StageRun run) {
            run.state = EntryEnums.read(in, SnapshotEnums.STATES);
            run.attempts = in.readInt();
            run.number = in.readInt();
            run.worker = texts.get();
            if (withOutcomes) {
                readMarks(in, run);
            }
            run.child = run.spec().call() == null ? null : ChildCall.read(in);
            if (run.state != StageRun.State.DONE) {
                run.sinceMs = run.instance.startedMs + in.readSigned();
                run.dueMs = in.readNumber();
            }
            if (!run.hasResult()) {
                return;
            }
            run.absent = (char) in.readInt();
            StageRun.Result[] results = new StageRun.Result[in.readCount(1)];
            Arrays.setAll(results, _ -> result(run));
            run.results = results.length == 0 ? null : results;
        }

        private StageRun.Result result(StageRun run) {
            StageRun.Result result = new StageRun.Result();
            result.output = in.readInt();
            result.partition = in.readInt();
            result.offset = in.readSigned();
            boolean kept =
                    withOutcomes
                            ? in.readFlag()
                            : run.instance.graph.keeps(run.stage, result.output);
            result.kept = kept ? blobs.get() : null;
            return result;
        }
    }
}
