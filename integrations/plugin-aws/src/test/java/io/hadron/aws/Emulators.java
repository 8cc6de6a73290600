package io.hadron.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.fixtures.os.Commands;
import io.hadron.pluginfixtures.FakeContext;
import io.hadron.pluginfixtures.LocalWorkers;
import io.hadron.testkit.LocalHadron;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Starts each emulator at its first use. It ends with its standard input, and so with this process.
 */
final class Emulators {
    private static final String MOTO =
            """
            import logging, os, sys
            from moto.server import ThreadedMotoServer
            logging.disable(logging.INFO)
            server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
            server.start()
            print("http://%s:%d" % server.get_host_and_port(), flush=True)
            sys.stdin.read()
            os._exit(0)
            """;
    private static final Map<String, String> ADDRESSES = new ConcurrentHashMap<>();
    private static final AtomicInteger NAMES = new AtomicInteger();

    private Emulators() {}

    static String moto() {
        String folder = System.getenv("HADRON_TEST_MOTO");
        assumeTrue(
                folder != null,
                "HADRON_TEST_MOTO must name the folder of moto_server and its python");
        return ADDRESSES.computeIfAbsent("moto", _ -> start(folder + "/python", "-c", MOTO));
    }

    static String kinesalite() {
        assumeTrue(
                Commands.exists("node")
                        && Files.exists(Path.of("../../tests/emulators/node_modules/kinesalite")),
                "needs Node.js, and: npm ci --prefix tests/emulators");
        return ADDRESSES.computeIfAbsent(
                "kinesalite", _ -> start("node", "../../tests/emulators/kinesis.js"));
    }

    static FakeContext context(String endpoint, String setting, String value) {
        FakeContext context = new FakeContext(endpoint, setting, value);
        context.account.put("region", "us-east-1");
        context.secrets.putAll(Map.of("accessKey", "dummy", "secretKey", "dummy"));
        return context;
    }

    static String newName() {
        return "test" + NAMES.incrementAndGet();
    }

    /** Applies the guide's Account with this endpoint, and saves its dummy keys. */
    static void applyAccount(LocalHadron hadron, String endpoint, Path secrets) throws IOException {
        String account =
                LocalWorkers.example("accessKey")
                        .replace("region: eu-west-1", "region: us-east-1\n  endpoint: " + endpoint);
        assertThat(account).contains(endpoint).doesNotContain("ambient");
        hadron.applyYaml(account);
        Files.writeString(secrets.resolve("aws-access"), "dummy");
        Files.writeString(secrets.resolve("aws-secret"), "dummy");
    }

    private static String start(String... command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(
                        Map.of(
                                "AWS_EC2_METADATA_DISABLED",
                                "true",
                                "MOTO_S3_DEFAULT_MAX_KEYS",
                                "2",
                                "NODE_NO_WARNINGS",
                                "1"));
        try {
            Process process = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return Objects.requireNonNull(
                    process.inputReader().readLine(), "the emulator has not started");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
