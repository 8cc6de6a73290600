package io.hadron.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Factory;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/**
 * The plugin of {@code bench workers}. Each turn emits one record: the number of the turn and the
 * worker's process id.
 */
public final class TickSource implements SourceFactory {
    @Override
    public String name() {
        return "ticks";
    }

    @Override
    public Source open(Context context) {
        return new Ticks(
                context.config().number("tasks", 1),
                context.config().number("turnMs", 0),
                ProcessHandle.current().pid());
    }

    record Ticks(long tasks, long turnMs, long pid) implements Source {
        @Override
        public void list(Splits found) {
            for (long task = 0; task < tasks; task++) {
                found.add(Split.endless("task-" + task));
            }
        }

        @Override
        public Next read(Split split, byte[] checkpoint, Emitter out) throws InterruptedException {
            if (turnMs > 0) {
                Thread.sleep(turnMs);
            }
            long turn = checkpoint.length == 0 ? 0 : Long.parseLong(new String(checkpoint, UTF_8));
            out.emit(Event.record(split.id(), turn + " " + pid));
            return Next.again(Long.toString(turn + 1).getBytes(UTF_8));
        }
    }

    static Path writeJar(Path file) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new JarEntry("META-INF/services/" + Factory.class.getName()));
            jar.write(TickSource.class.getName().getBytes(UTF_8));
            for (Class<?> type : TickSource.class.getNestMembers()) {
                String entry = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(entry));
                try (InputStream code =
                        Objects.requireNonNull(type.getResourceAsStream("/" + entry))) {
                    code.transferTo(jar);
                }
            }
        }
        return file;
    }
}
