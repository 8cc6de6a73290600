package io.hadron.core.pipeline;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The stored form of a pipeline's specification, in the metadata and in the logs of partitions. */
public final class PipelineSpecCodec {
    private static final int VERSION = 1;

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

    static void write(ByteWriter out, PipelineSpec spec) {
        out.writeByte(VERSION);
        out.writeText(spec.input().value());
        Lists.write(out, spec.triggers(), out::writeText);
        out.writeNumber(spec.maxParallel());
        out.writeFlag(spec.ordering() == Ordering.KEY);
        out.writeText(spec.start().toString());
        out.writeNumber(spec.history());
        ObjectName deadLetter = spec.deadLetter();
        out.writeText(deadLetter == null ? "" : deadLetter.value());
        Lists.write(out, spec.stages(), stage -> write(out, stage));
    }

    private static void write(ByteWriter out, StageSpec stage) {
        out.writeText(stage.name());
        Lists.write(out, stage.after(), out::writeText);
        Lists.write(out, stage.dependencies(), needed -> out.writeText(needed.toString()));
        Lists.write(
                out,
                stage.outputs(),
                output -> {
                    out.writeText(output.name());
                    out.writeText(output.stream().toString());
                });
        out.writeNumber(stage.timeout().toMillis());
        out.writeNumber(stage.maxAttempts());
        out.writeNumber(stage.backoff().from().toMillis());
        out.writeNumber(stage.backoff().to().toMillis());
    }

    static PipelineSpec read(ByteReader in) {
        if (in.readByte() != VERSION) {
            throw new MalformedConsumerDataException("a pipeline of a newer version");
        }
        try {
            return new PipelineSpec(
                    new ObjectName(in.readText()),
                    Lists.read(in, in::readText),
                    in.readInt(),
                    in.readFlag() ? Ordering.KEY : Ordering.NONE,
                    StartPosition.parse(in.readText()),
                    in.readInt(),
                    optionalName(in.readText()),
                    Lists.read(in, () -> readStage(in)));
        } catch (IllegalArgumentException e) {
            throw new MalformedConsumerDataException("an invalid pipeline: " + e.getMessage());
        }
    }

    private static @Nullable ObjectName optionalName(String text) {
        return text.isEmpty() ? null : new ObjectName(text);
    }

    private static StageSpec readStage(ByteReader in) {
        return new StageSpec(
                in.readText(),
                Lists.read(in, in::readText),
                Lists.read(in, () -> StageSpec.Dependency.parse(in.readText())),
                Lists.read(
                        in,
                        () ->
                                new StageSpec.Output(
                                        in.readText(), QualifiedName.parse(in.readText()))),
                Duration.ofMillis(in.readNumber()),
                in.readInt(),
                new Backoff(
                        Duration.ofMillis(in.readNumber()), Duration.ofMillis(in.readNumber())));
    }
}
