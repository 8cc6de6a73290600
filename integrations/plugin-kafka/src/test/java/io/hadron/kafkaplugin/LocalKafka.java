package io.hadron.kafkaplugin;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.fixtures.os.Commands;
import io.hadron.launch.LocalPorts;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

/**
 * A real broker in this process, on loopback ports: plain, with SASL over TLS, and with client
 * certificates.
 */
final class LocalKafka implements AutoCloseable {
    static final String PLAIN_PASSWORD = "a\" b=\"\\c;";
    static final String SCRAM_PASSWORD = "dummy-scram";

    private static final String SETTINGS =
            """
            node.id=1
            process.roles=broker,controller
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
            auto.create.topics.enable=false
            broker.heartbeat.interval.ms=200
            broker.session.timeout.ms=600000
            log.index.size.max.bytes=65536
            controlled.shutdown.enable=false
            log.cleaner.dedupe.buffer.size=2097152
            log.retention.ms=-1
            num.network.threads=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
            ssl.client.auth=required
            ssl.keystore.type=PEM
            ssl.truststore.type=PEM
            """;

    final String plain = address();
    final String sasl = address();
    final String tls = address();
    final String certificate;
    final String key;
    private final KafkaRaftServer server;

    LocalKafka(Path folder) throws Exception {
        assumeTrue(Commands.exists("openssl"), "needs OpenSSL");
        Commands.run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=test",
                "-addext",
                "subjectAltName=IP:127.0.0.1",
                "-keyout",
                folder + "/key",
                "-out",
                folder + "/cert");
        certificate = Files.readString(folder.resolve("cert"));
        key = Files.readString(folder.resolve("key"));
        String data = folder + "/data";
        String controller = address();
        String modules = "org.apache.kafka.common.security.";
        Properties settings = new Properties();
        settings.load(new StringReader(SETTINGS));
        settings.setProperty("log.dirs", data);
        settings.setProperty(
                "listeners",
                "PLAINTEXT://"
                        + plain
                        + ",SASL_SSL://"
                        + sasl
                        + ",SSL://"
                        + tls
                        + ",CONTROLLER://"
                        + controller);
        settings.setProperty("controller.quorum.voters", "1@" + controller);
        settings.setProperty("ssl.keystore.key", key);
        settings.setProperty("ssl.keystore.certificate.chain", certificate);
        settings.setProperty("ssl.truststore.certificates", certificate);
        settings.setProperty(
                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                modules + "plain.PlainLoginModule required user_app=\"a\\\" b=\\\"\\\\c;\";");
        settings.setProperty(
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
                modules + "scram.ScramLoginModule required;");
        new Formatter()
                .setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setNodeId(1)
                .setClusterId(Uuid.randomUuid().toString())
                .addDirectory(data)
                .setMetadataLogDirectory(data)
                .setControllerListenerName("CONTROLLER")
                .setScramArguments(
                        List.of("SCRAM-SHA-512=[name=app,password=" + SCRAM_PASSWORD + "]"))
                .run();
        server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
        server.startup();
    }

    private static String address() {
        return "127.0.0.1:" + LocalPorts.free();
    }

    @Override
    public void close() {
        server.shutdown();
        server.awaitShutdown();
    }
}
