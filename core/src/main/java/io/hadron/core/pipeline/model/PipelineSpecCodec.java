package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EndRules;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineChoices;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The stored form of a pipeline's specification, in the metadata and in the logs of partitions. */
public final class PipelineSpecCodec {
    private static final int VERSION = 1;

    /** The version of a specification that {@linkplain PipelineSpec#isWorkflow needs} it. */
    private static final int WORKFLOW = 2;

    /** The version of a specification that {@linkplain PipelineSpec#needsOutcomes needs} it. */
    private static final int OUTCOMES = 3;

    /** The version of a specification in which a stage has {@code retry.within}. */
    private static final int WITHIN = 4;

    /** The version of a specification that {@linkplain PipelineSpec#needsLoops needs} it. */
    private static final int LOOPS = 5;

    /** The version of a specification that {@linkplain PipelineSpec#needsChoices needs} it. */
    private static final int CHOICES = 6;

    private PipelineSpecCodec() {}

    public static byte[] encode(PipelineSpec spec) {
        ByteWriter out = new ByteWriter();
        write(out, spec);
        return out.toBytes();
    }

    /** Reads a specification, or throws {@link MalformedConsumerDataException}. */
    public static PipelineSpec decode(ByteBuffer bytes) {
        return read(new ByteReader(bytes));
    }

    public static void write(ByteWriter out, PipelineSpec spec) {
        int version = version(spec);
        out.writeByte(version);
        out.writeText(spec.input().value());
        ListCodec.write(out, spec.triggers(), out::writeText);
        out.writeNumber(spec.maxParallel());
        out.writeFlag(spec.ordering() == Ordering.KEY);
        out.writeText(spec.start().toString());
        out.writeNumber(spec.history());
        ObjectName deadLetter = spec.deadLetter();
        out.writeText(deadLetter == null ? "" : deadLetter.value());
        ListCodec.write(out, spec.stages(), stage -> write(out, stage, version));
        if (version >= WORKFLOW) {
            out.writeFlag(spec.unique());
        }
        if (version >= OUTCOMES) {
            ListCodec.write(out, spec.events().cancelOn(), out::writeText);
            writeTime(out, spec.events().earlyEvents());
            writeTime(out, spec.events().dedupe());
        }
        if (version >= CHOICES) {
            out.writeFlag(Duration.ZERO.equals(spec.events().dedupe()));
        }
        if (version >= LOOPS) {
            LoopSpecCodec.write(out, spec);
        }
        if (version >= CHOICES) {
            out.writeFlag(spec.choices().unordered());
            out.writeFlag(spec.choices().omitsStart());
        }
    }

    /** Returns the oldest version that can hold the specification. */
    private static int version(PipelineSpec spec) {
        if (spec.needsChoices()) {
            return CHOICES;
        }
        if (spec.needsLoops()) {
            return LOOPS;
        }
        if (spec.stages().stream().anyMatch(StageSpec::hasOwnWithin)) {
            return WITHIN;
        }
        return spec.needsOutcomes() ? OUTCOMES : spec.isWorkflow() ? WORKFLOW : VERSION;
    }

    static void writeTime(ByteWriter out, @Nullable Duration time) {
        out.writeNumber(time == null ? 0 : time.toMillis());
    }

    static @Nullable Duration readTime(ByteReader in) {
        long ms = in.readNumber();
        return ms == 0 ? null : Duration.ofMillis(ms);
    }

    private static void write(ByteWriter out, StageSpec stage, int version) {
        boolean workflow = version >= WORKFLOW;
        out.writeText(stage.name());
        ListCodec.write(out, stage.after(), out::writeText);
        ListCodec.write(out, stage.dependencies(), needed -> out.writeText(needed.toString()));
        ListCodec.write(
                out,
                stage.outputs(),
                output -> {
                    out.writeText(output.name());
                    out.writeText(Objects.toString(output.stream(), ""));
                    if (workflow) {
                        out.writeFlag(output.optional());
                        out.writeFlag(output.many());
                    }
                });
        out.writeNumber(stage.timeout().toMillis());
        out.writeNumber(stage.maxAttempts());
        out.writeNumber(stage.backoff().from().toMillis());
        out.writeNumber(stage.backoff().to().toMillis());
        if (workflow) {
            writeFlow(out, stage, version);
        }
        if (version >= WITHIN) {
            writeTime(out, stage.within());
        }
        if (version >= LOOPS) {
            LoopSpecCodec.write(out, stage);
        }
    }

    private static void writeFlow(ByteWriter out, StageSpec stage, int version) {
        boolean outcomes = version >= OUTCOMES;
        StageSpec.Await await = stage.await();
        out.writeFlag(await != null);
        if (await != null) {
            ListCodec.write(out, await.types(), out::writeText);
            writeTime(out, await.timeout());
            if (outcomes) {
                out.writeFlag(await.continues());
            }
            if (version >= LOOPS) {
                out.writeFlag(await.queue());
            }
        }
        out.writeFlag(stage.each() != null);
        if (stage.each() != null) {
            out.writeText(stage.each().toString());
        }
        ListCodec.write(out, stage.onFailure(), out::writeText);
        if (outcomes) {
            ListCodec.write(out, stage.uses(), used -> out.writeText(used.toString()));
            out.writeFlag(stage.parksUnknown());
        }
        if (version >= CHOICES) {
            out.writeFlag(stage.onUnknown() == OnUnknown.FAIL);
        }
    }

    public static PipelineSpec read(ByteReader in) {
        int version = in.readByte();
        if (version < VERSION || version > CHOICES) {
            throw new MalformedConsumerDataException("a pipeline of a newer version");
        }
        try {
            return new PipelineSpec(
                    new ObjectName(in.readText()),
                    ListCodec.read(in, in::readText),
                    in.readInt(),
                    in.readFlag() ? Ordering.KEY : Ordering.NONE,
                    StartPosition.parse(in.readText()),
                    in.readInt(),
                    optionalName(in.readText()),
                    ListCodec.read(in, () -> readStage(in, version)),
                    version >= WORKFLOW && in.readFlag(),
                    version >= OUTCOMES ? readEvents(in, version) : EventRules.NONE,
                    version >= LOOPS ? LoopSpecCodec.readEnd(in) : EndRules.NONE,
                    version >= LOOPS ? LoopSpecCodec.readTenants(in) : null,
                    false,
                    version >= CHOICES
                            ? new PipelineChoices(in.readFlag(), in.readFlag())
                            : PipelineChoices.NONE);
        } catch (IllegalArgumentException e) {
            throw new MalformedConsumerDataException("an invalid pipeline: " + e.getMessage());
        }
    }

    private static EventRules readEvents(ByteReader in, int version) {
        List<String> cancelOn = ListCodec.read(in, in::readText);
        Duration earlyEvents = readTime(in);
        Duration dedupe = readTime(in);
        boolean dedupeIsOff = version >= CHOICES && in.readFlag();
        return new EventRules(cancelOn, earlyEvents, dedupeIsOff ? Duration.ZERO : dedupe);
    }

    private static OnUnknown readOnUnknown(ByteReader in, int version) {
        boolean parks = version >= OUTCOMES && in.readFlag();
        boolean fails = version >= CHOICES && in.readFlag();
        return parks ? OnUnknown.PARK : fails ? OnUnknown.FAIL : OnUnknown.DEFAULT;
    }

    private static @Nullable ObjectName optionalName(String text) {
        return text.isEmpty() ? null : new ObjectName(text);
    }

    private static StageSpec readStage(ByteReader in, int version) {
        boolean workflow = version >= WORKFLOW;
        boolean outcomes = version >= OUTCOMES;
        return new StageSpec(
                in.readText(),
                ListCodec.read(in, in::readText),
                ListCodec.read(in, () -> StageSpec.Dependency.parse(in.readText())),
                ListCodec.read(in, () -> readOutput(in, workflow)),
                Duration.ofMillis(in.readNumber()),
                in.readInt(),
                new Backoff(Duration.ofMillis(in.readNumber()), Duration.ofMillis(in.readNumber())),
                workflow && in.readFlag() ? readAwait(in, version) : null,
                workflow && in.readFlag() ? StageSpec.Dependency.parse(in.readText()) : null,
                workflow ? ListCodec.read(in, in::readText) : List.of(),
                outcomes
                        ? ListCodec.read(in, () -> StageSpec.Dependency.parse(in.readText()))
                        : List.of(),
                readOnUnknown(in, version),
                version >= WITHIN
                        ? Duration.ofMillis(in.readNumber())
                        : Postponement.DEFAULT_WITHIN,
                version >= LOOPS ? LoopSpecCodec.readRepeat(in) : null,
                version >= LOOPS ? LoopSpecCodec.readCall(in) : null,
                version >= LOOPS ? LoopSpecCodec.readLimit(in) : null,
                version >= LOOPS ? LoopSpecCodec.readUndoes(in) : null);
    }

    private static StageSpec.Output readOutput(ByteReader in, boolean workflow) {
        String name = in.readText();
        String stream = in.readText();
        return new StageSpec.Output(
                name,
                workflow && stream.isEmpty() ? null : QualifiedName.parse(stream),
                workflow && in.readFlag(),
                workflow && in.readFlag());
    }

    private static StageSpec.Await readAwait(ByteReader in, int version) {
        return new StageSpec.Await(
                ListCodec.read(in, in::readText),
                readTime(in),
                version >= OUTCOMES && in.readFlag(),
                version >= LOOPS && in.readFlag());
    }
}
