package io.hadron.kafkaclients;

import static org.junit.jupiter.api.Assumptions.abort;

import io.hadron.fixtures.os.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A client library with its program for {@link ClientTrial}. Each factory skips the test if its
 * client is not installed.
 *
 * @param promise of the producer
 * @param copies whether the library can commit offsets in a transaction
 * @param protocol of its groups: {@code classic}, or {@code consumer} for KIP-848
 */
record Client(
        List<String> command,
        List<String> codecs,
        Promise promise,
        boolean copies,
        String protocol) {
    static final Path PROGRAMS = Path.of("programs").toAbsolutePath();
    static final String CLASSIC = "classic";
    static final String KIP_848 = "consumer";
    static final String DEBIAN_PYTHON = "/usr/bin/python3";
    static final String CONDA_PYTHON =
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache")
                    + "/hadron/kafka-python/bin/python";

    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final String GO_PATH = "/usr/share/gocode";

    static Client java(String version, String protocol) throws IOException, InterruptedException {
        List<String> command = JavaProgram.of("client", version).command("JavaClient", protocol);
        return new Client(command, CODECS, Promise.EXACTLY_ONCE, true, protocol);
    }

    static Client librdkafka(String python, String protocol) throws InterruptedException {
        need("confluent-kafka", python, "-c", "import confluent_kafka");
        List<String> command = List.of(python, PROGRAMS + "/python/with_librdkafka.py", protocol);
        return new Client(command, CODECS, Promise.EXACTLY_ONCE, true, protocol);
    }

    static Client kafkaPython(String python) throws InterruptedException {
        String probe =
                "import kafka, lz4, snappy, zstandard; print(*kafka.KafkaProducer.DEFAULT_CONFIG)";
        boolean transactions =
                need("kafka-python with its codecs", python, "-c", probe)
                        .contains("transactional_id");
        List<String> command = List.of(python, PROGRAMS + "/python/with_kafka_python.py");
        return new Client(
                command,
                CODECS,
                transactions ? Promise.EXACTLY_ONCE : Promise.AT_LEAST_ONCE,
                transactions,
                CLASSIC);
    }

    static Client kcat() throws InterruptedException {
        need("kcat", "kcat", "-V");
        return new Client(
                List.of(PROGRAMS + "/kcat"), CODECS, Promise.EXACTLY_ONCE, false, CLASSIC);
    }

    static Client kafkaJs() throws InterruptedException {
        need("KafkaJS", "node", PROGRAMS + "/kafkajs/node_modules/kafkajs");
        return new Client(
                List.of("node", PROGRAMS + "/kafkajs/client.js"),
                List.of("none", "gzip"),
                Promise.EXACTLY_ONCE,
                true,
                CLASSIC);
    }

    static Client sarama() throws IOException, InterruptedException {
        need("Go", "go", "version");
        need("Sarama", "test", "-d", GO_PATH + "/src/github.com/Shopify/sarama");
        String program = Path.of("target", "programs", "sarama").toAbsolutePath().toString();
        Commands.run(
                "env",
                "GO111MODULE=off",
                "GOPATH=" + GO_PATH,
                "go",
                "build",
                "-o",
                program,
                PROGRAMS + "/sarama/client.go");
        // This version sends zstd in a Produce that is too old for it.
        return new Client(
                List.of(program), CODECS.subList(0, 4), Promise.AT_LEAST_ONCE, false, CLASSIC);
    }

    /** Returns the output of a command, or skips the test if the command fails. */
    static String need(String what, String... probe) throws InterruptedException {
        try {
            return Commands.run(probe);
        } catch (IOException e) {
            return abort("needs " + what + ": run tests/kafka-clients/install");
        }
    }

    String codec(int partition) {
        return codecs.get(partition % codecs.size());
    }
}
