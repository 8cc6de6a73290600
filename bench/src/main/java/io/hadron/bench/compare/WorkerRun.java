package io.hadron.bench.compare;

import io.hadron.bench.load.BenchDocument;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The node and the results of one part of {@code bench workers}. Each part has a namespace of its
 * own.
 *
 * @param dir the workers' {@code --files}, which also holds their logs
 */
record WorkerRun(
        Path script, Path dir, Broker node, HadronClient client, int rounds, Findings findings) {
    String namespace() {
        return String.valueOf(dir.getFileName());
    }

    Child worker(String name, int slots) throws IOException {
        Child worker =
                Child.start(
                        List.of(
                                script.toString(),
                                "worker",
                                "run",
                                "--name",
                                name,
                                "-n",
                                namespace(),
                                "--slots",
                                Integer.toString(slots),
                                "--files",
                                dir.toString(),
                                "--plugin",
                                TickSource.writeJar(dir.resolve(name + ".jar")).toString()),
                        Map.of("HADRON_URL", node.url()),
                        dir.resolve(name + ".log"));
        if (!("ready " + name).equals(worker.line())) {
            throw worker.failed("did not print 'ready'");
        }
        return worker;
    }

    void apply(String kind, String name, String spec) {
        client.admin().apply(BenchDocument.of(kind, name, spec).withNamespace(namespace()));
    }

    void delete(String kind, String name) {
        client.admin().delete(List.of(new ObjectRef(kind, namespace(), name)), true);
    }

    /** Creates a source and a stream of one name, and reads the stream. */
    Reader source(String name, String spec) {
        apply("Stream", name, "partitions: 1");
        Reader reader = client.reader(namespace() + "/" + name).from(StartAt.first()).open();
        apply("Connector", name, "output: " + name + ", " + spec);
        return reader;
    }

    static Message next(Reader reader) {
        return Objects.requireNonNull(
                reader.poll(Duration.ofMinutes(1)), "no record has arrived for a minute");
    }
}
