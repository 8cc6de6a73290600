package io.hadron.bench.memory;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.HadronLauncher;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.launch.Jvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Measures the direct memory of a {@link SmallSender}. */
public final class ClientMemory {
    private static final long LIMIT_SECONDS = 180;
    static final String STREAM = "small";
    private static final String DOCUMENT =
            """
            kind: Stream
            metadata: {name: %s}
            spec: {partitions: 6, replicas: 1}
            """
                    .formatted(STREAM);

    private ClientMemory() {}

    /** Starts a node in the empty directory, and returns the client's bytes. */
    public static double directBytes(Path script, Path dir) {
        try (Broker broker = new HadronLauncher(script, "", 1).start(dir, true)) {
            createStream(broker.url());
            return runSender(dir, broker.url(), STREAM);
        }
    }

    static void createStream(String url) {
        try (HadronClient client = HadronClient.connect(url)) {
            client.admin().apply(ChangeSet.of("small.yaml", DOCUMENT));
        }
    }

    static long runSender(Path dir, String... arguments) {
        List<String> command = Jvm.command(Jvm.frugalFlags(), SmallSender.class, arguments);
        try (Child sender = Child.start(command, Map.of(), dir.resolve("sender.log"))) {
            sender.limit(LIMIT_SECONDS);
            String bytes = sender.line();
            if (bytes == null) {
                throw sender.failed("printed no figure");
            }
            sender.succeed();
            return Long.parseLong(bytes);
        }
    }
}
