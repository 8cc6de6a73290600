package io.hadron.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The source {@code script}: as many shards as its setting {@code shards} says, read by a test's
 * code.
 */
record ScriptedSource(Consumer<Context> opening, Script script) implements SourceFactory {
    /** One read. The position counts the committed reads of the shard. */
    record Read(Context context, String shard, int position, Emitter out) {
        Read emit(String value) {
            out.emit(Event.record(shard, value));
            return this;
        }

        Next again() {
            return Next.again(
                    Integer.toString(position + 1).getBytes(UTF_8), Duration.ofMillis(10));
        }

        Next done() {
            return Next.done();
        }
    }

    @FunctionalInterface
    interface Script {
        Next run(Read read) throws Exception;
    }

    static ScriptedSource of(Script script) {
        return new ScriptedSource(_ -> {}, script);
    }

    @Override
    public String name() {
        return "script";
    }

    @Override
    public Source open(Context context) {
        opening.accept(context);
        return new Source() {
            @Override
            public void list(Splits found) {
                for (int i = 0; i < context.config().number("shards", 1); i++) {
                    found.add(Split.endless("s" + i));
                }
            }

            @Override
            public Next read(Split split, byte[] checkpoint, Emitter out) throws Exception {
                int position =
                        checkpoint.length == 0
                                ? 0
                                : Integer.parseInt(new String(checkpoint, UTF_8));
                return script.run(new Read(context, split.id(), position, out));
            }
        };
    }

    /** Applies a connector that writes to the stream {@code out}. */
    static void connect(Tenant tenant, String name, String more) {
        tenant.client().admin().createStream(tenant.name() + "/out");
        tenant.apply(
                "{kind: Connector, metadata: {name: %s}, spec: {source: script, output: out, %s}}"
                        .formatted(name, more));
    }
}
