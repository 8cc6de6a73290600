package io.hadron.harness.lines;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.fixtures.worker.WorkerProcess;
import io.hadron.harness.cluster.Cluster;
import io.hadron.plugin.Factory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Worker processes with the {@link Witness}, their journals and their gate. */
public final class Crew implements AutoCloseable {
    private final Cluster cluster;
    private final Path folder;
    private final Path jar;
    private final List<WorkerProcess> workers = new ArrayList<>();
    private int started;

    /** The folder becomes the workers' {@code --files}. */
    public Crew(Cluster cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        jar = folder.resolve("witness.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/services/" + Factory.class.getName()));
            out.write(Witness.class.getName().getBytes(UTF_8));
            for (Class<?> type : Witness.class.getNestMembers()) {
                String entry = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(entry));
                try (InputStream in =
                        Objects.requireNonNull(type.getResourceAsStream("/" + entry))) {
                    in.transferTo(out);
                }
            }
        }
    }

    /** Starts workers until this many run, and waits for them. */
    public void fill(int count) throws IOException, InterruptedException {
        while (workers.size() < count) {
            String name = "worker-" + ++started;
            Files.createFile(folder.resolve(name + Witness.BEGUN));
            Files.createFile(folder.resolve(name + Witness.HELD));
            workers.add(
                    new WorkerProcess(
                            name,
                            folder,
                            variables(name),
                            "--files",
                            folder.toString(),
                            "--plugin",
                            jar.toString(),
                            "--end-with-input"));
            // The proxies must know the process before its first connection.
            cluster.network().client(workers.getLast().pid());
        }
        for (WorkerProcess worker : workers) {
            worker.awaitReady();
        }
    }

    private Map<String, String> variables(String name) {
        var variables = new HashMap<>(cluster.clientVariables());
        variables.put(Witness.WORKER_VARIABLE, name);
        return variables;
    }

    /** Returns the workers that were not killed. */
    public List<WorkerProcess> workers() {
        return List.copyOf(workers);
    }

    public void kill(WorkerProcess worker) {
        worker.kill();
        workers.remove(worker);
    }

    /** Steers the files to one worker, which reads from them and waits for {@link #release}. */
    public void hold(WorkerProcess worker, List<String> files) throws IOException {
        Path draft =
                Files.writeString(
                        folder.resolve("next-gate"),
                        worker.name() + "\n" + String.join("\n", files));
        Files.move(draft, folder.resolve(Witness.GATE), StandardCopyOption.ATOMIC_MOVE);
    }

    public void release() throws IOException {
        Files.delete(folder.resolve(Witness.GATE));
    }

    /** Returns all reads of a worker, the oldest first. */
    public List<Read> begun(WorkerProcess worker) {
        return journal(worker.name() + Witness.BEGUN);
    }

    /** Returns the reads that have waited at the gate. */
    public List<Read> held(WorkerProcess worker) {
        return journal(worker.name() + Witness.HELD);
    }

    private List<Read> journal(String name) {
        try {
            String text = Files.readString(folder.resolve(name));
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" "))
                    .map(words -> new Read(words[0], words[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        workers.forEach(WorkerProcess::kill);
    }
}
