package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.CallSpec;
import io.hadron.core.model.EndRules;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartLimit;
import io.hadron.core.model.TenantSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of the fields for loops, calls, limits, tenants and ends. Each begins with a flag
 * that tells whether it is present.
 */
final class LoopSpecCodec {
    private LoopSpecCodec() {}

    static void write(ByteWriter out, PipelineSpec spec) {
        EndRules end = spec.end();
        ListCodec.write(out, end.returns(), output -> out.writeText(output.toString()));
        EndRules.Events events = end.events();
        out.writeFlag(events != null);
        if (events != null) {
            out.writeText(events.stream().value());
            ListCodec.write(out, events.states(), out::writeText);
        }
        PipelineSpecCodec.writeTime(out, end.historyTime());
        PipelineSpecCodec.writeTime(out, end.timeout());
        TenantSpec tenants = spec.tenants();
        out.writeFlag(tenants != null);
        if (tenants != null) {
            out.writeText(Objects.toString(tenants.header(), ""));
            out.writeNumber(tenants.maxParallel());
        }
    }

    static EndRules readEnd(ByteReader in) {
        return new EndRules(
                ListCodec.read(in, () -> StageSpec.Dependency.parse(in.readText())),
                in.readFlag()
                        ? new EndRules.Events(
                                new ObjectName(in.readText()), ListCodec.read(in, in::readText))
                        : null,
                PipelineSpecCodec.readTime(in),
                PipelineSpecCodec.readTime(in));
    }

    static @Nullable TenantSpec readTenants(ByteReader in) {
        if (!in.readFlag()) {
            return null;
        }
        String header = in.readText();
        return new TenantSpec(header.isEmpty() ? null : header, in.readInt());
    }

    static void write(ByteWriter out, StageSpec stage) {
        RepeatSpec repeat = stage.repeat();
        out.writeFlag(repeat != null);
        if (repeat != null) {
            out.writeText(repeat.with());
            out.writeText(repeat.from());
            out.writeNumber(repeat.max());
            out.writeFlag(repeat.latest());
        }
        CallSpec call = stage.call();
        out.writeFlag(call != null);
        if (call != null) {
            out.writeText(call.pipeline().value());
            out.writeText(Objects.toString(call.with(), ""));
        }
        StartLimit limit = stage.limit();
        out.writeFlag(limit != null);
        if (limit != null) {
            PipelineLogCodec.numbers(out, limit.rate(), limit.per().toMillis(), limit.inFlight());
        }
        List<String> undoes = stage.undoes();
        out.writeFlag(undoes != null);
        if (undoes != null) {
            ListCodec.write(out, undoes, out::writeText);
        }
    }

    static @Nullable RepeatSpec readRepeat(ByteReader in) {
        return in.readFlag()
                ? new RepeatSpec(in.readText(), in.readText(), in.readInt(), in.readFlag())
                : null;
    }

    static @Nullable CallSpec readCall(ByteReader in) {
        if (!in.readFlag()) {
            return null;
        }
        ObjectName pipeline = new ObjectName(in.readText());
        String with = in.readText();
        return new CallSpec(pipeline, with.isEmpty() ? null : StageSpec.Dependency.parse(with));
    }

    static @Nullable StartLimit readLimit(ByteReader in) {
        return in.readFlag()
                ? new StartLimit(in.readInt(), Duration.ofMillis(in.readNumber()), in.readInt())
                : null;
    }

    static @Nullable List<String> readUndoes(ByteReader in) {
        return in.readFlag() ? ListCodec.read(in, in::readText) : null;
    }
}
