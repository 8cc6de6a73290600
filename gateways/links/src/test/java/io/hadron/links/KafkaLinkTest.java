package io.hadron.links;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls.Probe;
import io.hadron.fixtures.kafka.RealKafka;
import io.hadron.launch.LocalPorts;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links from one real broker. */
@Tag("slow")
class KafkaLinkTest {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = " pä\"ss\\;";
    private static final String TLS = HOST + ":" + LocalPorts.free();
    private static final String SASL = HOST + ":" + LocalPorts.free();
    private static final String SASL_TLS = HOST + ":" + LocalPorts.free();

    @TempDir static Path folder;
    private static CertificateFolder certs;
    private static RealKafka broker;
    private static Site site;
    private static KafkaSide kafka;
    private static KafkaSide hadron;

    @BeforeAll
    static void start() throws Exception {
        certs = new CertificateFolder(folder.resolve("certs"));
        certs.create(List.of(HOST), List.of("us"));
        String modules = ".sasl.jaas.config=org.apache.kafka.common.security.";
        broker =
                RealKafka.start(
                        folder.resolve("kafka"),
                        "broker.session.timeout.ms=600000",
                        "auto.create.topics.enable=true",
                        "connections.max.reauth.ms=10000",
                        "log.cleaner.backoff.ms=100",
                        "listeners=SSL://"
                                + TLS
                                + ",SASL_PLAINTEXT://"
                                + SASL
                                + ",SASL_SSL://"
                                + SASL_TLS,
                        "ssl.client.auth=required",
                        "ssl.keystore.type=PEM",
                        "ssl.keystore.key=" + Files.readString(certs.nodeKey(HOST)),
                        "ssl.keystore.certificate.chain="
                                + Files.readString(certs.nodeCertificate(HOST)),
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + certs.authority(),
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users=User:ANONYMOUS",
                        "listener.name.sasl_ssl.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512",
                        "listener.name.sasl_plaintext.sasl.enabled.mechanisms=SCRAM-SHA-256",
                        "listener.name.sasl_ssl.plain"
                                + modules
                                + "plain.PlainLoginModule required user_app=\" p\\344\\\"ss\\\\;\";",
                        "listener.name.sasl_ssl.scram-sha-512"
                                + modules
                                + "scram.ScramLoginModule required;",
                        "listener.name.sasl_plaintext.scram-sha-256"
                                + modules
                                + "scram.ScramLoginModule required;");
        site = new Site(1, "kafka.enabled=true");
        kafka = new KafkaSide(broker.brokers());
        hadron = new KafkaSide(HOST + ":" + site.node(1).kafkaPort());
        for (var kind : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            kafka.admin
                    .alterUserScramCredentials(
                            List.of(
                                    new UserScramCredentialUpsertion(
                                            "app", new ScramCredentialInfo(kind, 4096), PASSWORD)))
                    .all()
                    .get();
        }
        allowReading("open");
        kafka.create("open", 1);
        kafka.send("open", 0, "none", "a");
        credentials("right", PASSWORD);
        credentials("wrong", "\"guess\"");
        Files.delete(credentials("untrusting", PASSWORD).resolve("ca.pem"));
        Path own = credentials("certified", PASSWORD);
        Files.copy(certs.clientCertificate("us"), own.resolve("client.pem"));
        Files.copy(certs.clientKey("us"), own.resolve("client.key"));
    }

    @AfterAll
    static void stop() {
        hadron.close();
        kafka.close();
        site.close();
        broker.close();
    }

    private static void allowReading(String topic) throws Exception {
        kafka.admin
                .createAcls(
                        List.of(
                                new AclBinding(
                                        new ResourcePattern(
                                                ResourceType.TOPIC, topic, PatternType.LITERAL),
                                        new AccessControlEntry(
                                                "User:*",
                                                "*",
                                                AclOperation.READ,
                                                AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private static Path credentials(String name, String password) throws IOException {
        Path own = Files.createDirectories(site.folder.resolve("links").resolve(name));
        Files.writeString(own.resolve("username"), "\ufeffapp \n\n");
        Files.writeString(own.resolve("password"), password + "\r\n", UTF_16);
        Files.write(own.resolve("ca.pem"), Files.readAllBytes(certs.authority()));
        return own;
    }

    /** Each topic has a link of its name. */
    private static void mirror(String topic) {
        connect(topic);
        site.apply("Stream", topic, "mirror: {link: " + topic + ", kafkaGroups: true}");
    }

    private static void connect(String link) {
        site.link(link, "kafka://" + kafka.brokers);
    }

    private static void disconnect(String link) {
        site.link(link, "kafka://" + SASL);
        site.awaitState(link, "unreachable", "kafka.mechanism");
    }

    private static void assertCopied(String topic, int partition, int records) {
        site.awaitCaughtUp(topic);
        Site.until(() ->
                hadron.offset(topic, OffsetSpec.earliest())
                        == kafka.offset(topic, OffsetSpec.earliest()));
        assertThat(hadron.read(topic, partition))
                .isEqualTo(kafka.read(topic, partition))
                .hasSize(1 + records);
        assertThat(site.status(topic, Probe.LAST_SEEN)).allMatch(row -> row.unprovenAt() == 0);
    }

    @Test
    void allCodecsKeepOffsetsAndTimesWhileTheTopicGrows() throws Exception {
        kafka.create("codecs", 1, "message.timestamp.type=LogAppendTime");
        mirror("codecs");
        assertCopied("codecs", 0, 0);
        site.apply("Stream", "twin", "mirror: {link: codecs, topic: codecs, recordsOnly: true}");
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            kafka.send("codecs", 0, codec, "a", codec);
        }
        assertCopied("codecs", 0, 10);
        disconnect("codecs");
        kafka.admin.createPartitions(Map.of("codecs", NewPartitions.increaseTo(2))).all().get();
        kafka.send("codecs", 1, "none", "late");
        connect("codecs");
        assertCopied("codecs", 1, 1);
        site.awaitCaughtUp("twin");
        assertThat(hadron.read("twin", 0)).isEqualTo(kafka.read("codecs", 0));
    }

    @Test
    void noLimitOfNewWritesStopsACopy() throws Exception {
        kafka.create(
                "odd",
                1,
                "max.message.bytes=20000000",
                "message.timestamp.after.max.ms=" + Long.MAX_VALUE,
                "retention.ms=-1");
        long now = System.currentTimeMillis();
        Compression high = Compression.zstd().level(20).build();
        Header[] headers =
                Collections.nCopies(20_000, new RecordHeader("h", null)).toArray(Header[]::new);
        List<ByteBuffer> batches =
                List.of(
                        batch(Compression.NONE, new SimpleRecord(now, null, new byte[1], headers)),
                        batch(Compression.NONE, new SimpleRecord(Long.MAX_VALUE, new byte[1])),
                        changed(bytes ->
                                bytes.putLong(RecordBatchLayout.BASE_TIMESTAMP, -86_400_000)),
                        changed(bytes ->
                                bytes.put(RecordBatchLayout.ATTRIBUTES, (byte) 0x20)
                                        .put(RecordBatchLayout.RECORDS + 1, (byte) 1)),
                        batch(Compression.NONE, new SimpleRecord(now, new byte[9 << 20])),
                        batch(high, new SimpleRecord(now, new byte[17 << 20])),
                        batch(high, new SimpleRecord(now, new byte[7])));
        batches.forEach(batch -> kafka.sendRaw("odd", batch));
        // This mirror's own rules would reject each of these records.
        connect("odd");
        site.apply(
                "Stream",
                "odd",
                "mirror: {link: odd, recordsOnly: true}, retention: {compact: true}");
        site.awaitRows("odd", row -> row.end() == batches.size());
        assertThat(hadron.read("odd", 0).equals(kafka.read("odd", 0))).isTrue();
        assertThat(site.read("odd", batches.size())).hasSameSizeAs(batches);
        assertGoesOn("odd", batches.size());
    }

    @Test
    void aBatchOfOverAMillionRecordsIsCopiedInParts() {
        kafka.create("many", 1, "max.message.bytes=20000000");
        int count = CopiedBatches.MOST_RECORDS + 2;
        var record = new SimpleRecord(System.currentTimeMillis(), new byte[0]);
        kafka.sendRaw(
                "many",
                batch(
                        Compression.lz4().build(),
                        Collections.nCopies(count, record).toArray(SimpleRecord[]::new)));
        mirror("many");
        site.awaitRows("many", row -> row.end() == count);
        try (var reader = site.client().reader("many").from(StartAt.offset(count - 3L)).open()) {
            for (long offset = count - 3L; offset < count; offset++) {
                assertThat(Objects.requireNonNull(reader.poll(Site.PATIENCE)).offset())
                        .isEqualTo(offset);
            }
        }
        assertGoesOn("many", count);
    }

    /** A new connection compares the mirror's last batch with Kafka's. */
    private static void assertGoesOn(String topic, long end) {
        disconnect(topic);
        kafka.send(topic, 0, "none", "later");
        connect(topic);
        assertThat(site.awaitRows(topic, row -> row.end() == end + 1).unprovenAt()).isZero();
    }

    private static ByteBuffer batch(Compression compression, SimpleRecord... records) {
        return MemoryRecords.withRecords(compression, records).buffer();
    }

    private static ByteBuffer changed(Consumer<ByteBuffer> change) {
        ByteBuffer batch =
                batch(Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        change.accept(batch);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(RecordBatchLayout.ATTRIBUTES));
        return batch.putInt(RecordBatchLayout.CRC, (int) crc.getValue());
    }

    @Test
    void theMirrorStartsWhereKafkaDoesAndCountsWhatItMissed() {
        kafka.create("cut", 1);
        kafka.send("cut", 0, "zstd", "a", "b", "c", "d");
        kafka.deleteBefore("cut", 2);
        mirror("cut");
        assertCopied("cut", 0, 2);
        disconnect("cut");
        connect("cut");
        assertCopied("cut", 0, 2);
        kafka.deleteBefore("cut", 3);
        assertCopied("cut", 0, 1);
        disconnect("cut");
        kafka.send("cut", 0, "none", "e", "f", "g");
        kafka.deleteBefore("cut", 6);
        connect("cut");
        assertCopied("cut", 0, 1);
        site.awaitRows("cut", row -> row.lostOffsets() == 2);

        kafka.commit("late", "cut", new OffsetAndMetadata(1, "note"));
        kafka.commit("astray", "cut", new OffsetAndMetadata(5_000));
        Site.eventually(() ->
                site.status("cut", Probe.SOURCE_AND_PROGRESS)
                        .getFirst()
                        .warnings()
                        .toString()
                        .contains("astray has an offset beyond"));
        Site.until(() ->
                hadron.committed("late", "cut")
                        .equals(Optional.of(new OffsetAndMetadata(1, "note"))));
    }

    @Test
    void anOpenTransactionHoldsBackRecordsAndOffsets() throws Exception {
        kafka.create("orders", 1);
        try (var producer =
                kafka.producer("transactional.id=shop", "transaction.timeout.ms=900000")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "open")).get();
            kafka.commit("billing", "orders", new OffsetAndMetadata(1, Optional.of(0), "note"));
            kafka.commit("eager", "orders", new OffsetAndMetadata(3));
            mirror("orders");
            site.awaitRows("orders", row -> row.end() == 2 && row.sourceEnd() == 3);
            Site.eventually(() -> problemOf("orders").isEmpty());
            assertThat(hadron.committed("billing", "orders"))
                    .contains(new OffsetAndMetadata(1, "note"));
            assertThat(hadron.committed("eager", "orders")).contains(new OffsetAndMetadata(2));

            try (var billing =
                    new KafkaConsumer<>(
                            Map.<String, Object>of(
                                    "bootstrap.servers", kafka.brokers, "group.id", "billing"),
                            new StringDeserializer(),
                            new StringDeserializer())) {
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(2)),
                        billing.groupMetadata());
            }
            Site.eventually(() ->
                    problemOf("orders").contains("billing has offsets in an open transaction"));
            producer.commitTransaction();
        }
        kafka.admin.deleteConsumerGroups(List.of("eager")).all().get();
        assertCopied("orders", 0, 1);
        assertThat(hadron.committed("billing", "orders")).contains(new OffsetAndMetadata(2));
        assertThat(
                        hadron.admin
                                .listConsumerGroupOffsets("eager")
                                .partitionsToOffsetAndMetadata()
                                .get())
                .isEmpty();
    }

    @Test
    void aGroupThatKafkaDeletesUnseenLosesItsCopiedOffsets() throws Exception {
        kafka.create("swept", 1);
        kafka.create("beside", 1);
        kafka.send("swept", 0, "none", "a");
        var one = new OffsetAndMetadata(1);
        var zero = new OffsetAndMetadata(0);
        List.of("dropped", "halved", "staying").forEach(id -> kafka.commit(id, "swept", one));
        mirror("swept");
        mirror("beside");
        site.awaitCaughtUp("swept");
        site.awaitCaughtUp("beside");
        Site.until(() -> hadron.committed("dropped", "swept").equals(Optional.of(one)));
        hadron.commit("trial", "swept", one);
        hadron.commit("halved", "beside", zero);

        // A changed link forgets the groups, like a node that restarts.
        disconnect("swept");
        kafka.admin.deleteConsumerGroups(List.of("dropped", "halved")).all().get();
        connect("swept");
        Site.until(() -> hadron.committed("dropped", "swept").isEmpty());
        site.awaitCaughtUp("swept");
        Site.until(() -> hadron.committed("halved", "swept").isEmpty());
        assertThat(hadron.committed("halved", "beside")).contains(zero);
        assertThat(hadron.committed("staying", "swept")).contains(one);
        assertThat(hadron.committed("trial", "swept")).contains(one);
    }

    private static String problemOf(String topic) {
        return site.status(topic, Probe.SOURCE_AND_PROGRESS).getFirst().problem();
    }

    @Test
    void aMissedTombstoneMakesTheMirrorStale() {
        kafka.create(
                "table",
                1,
                "cleanup.policy=compact",
                "segment.ms=1",
                "delete.retention.ms=1",
                "min.cleanable.dirty.ratio=0");
        kafka.send("table", 0, "none", "gone");
        mirror("table");
        assertCopied("table", 0, 1);
        disconnect("table");
        try (var producer = kafka.producer()) {
            producer.send(new ProducerRecord<>("table", "gone", null));
            Site.eventually(() -> {
                producer.send(new ProducerRecord<>("table", "other", "")).get();
                return kafka.read("table", 0).stream().noneMatch(line -> line.contains("gone"));
            });
        }
        connect("table");
        assertThat(site.awaitState("table", "stale", "delete.retention.ms").end()).isOne();
    }

    @Test
    void aMissingTopicIsNotCreatedAndARecreatedOneStopsTheCopy() throws Exception {
        mirror("again");
        site.awaitState("again", "refused", "Kafka has no topic again");
        kafka.create("again", 1);
        kafka.send("again", 0, "none", "a");
        assertCopied("again", 0, 1);
        disconnect("again");
        kafka.admin.deleteTopics(List.of("again")).all().get();
        kafka.create("again", 1);
        kafka.send("again", 0, "none", "a", "b");
        connect("again");
        assertThat(site.awaitState("again", "source-gone", "created anew").end()).isOne();
    }

    private static void secure(String link, String url, String credentials, String mechanism) {
        site.apply(
                "Link",
                link,
                "url: '"
                        + url
                        + "'"
                        + (credentials.isEmpty() ? "" : ", credentials: " + credentials)
                        + (mechanism.isEmpty() ? "" : ", kafka: {mechanism: " + mechanism + "}"));
    }

    @Test
    void eachWayOfSigningInCopiesWithTheRightToRead() {
        secure("plain", "kafka+tls://" + SASL_TLS, "right", "PLAIN");
        secure("scram512", "kafka+tls://" + SASL_TLS, "right", "SCRAM-SHA-512");
        secure("scram256", "kafka://" + SASL, "right", "SCRAM-SHA-256");
        secure("mutual", "kafka+tls://" + TLS, "certified", "");
        List<String> links = List.of("plain", "scram512", "scram256", "mutual");
        links.forEach(link ->
                site.apply(
                        "Stream",
                        link,
                        "mirror: {link: " + link + ", topic: open, recordsOnly: true}"));
        for (String link : links) {
            site.awaitRows(link, row -> row.end() == 1);
            assertThat(ClientTools.of(site.admin()).links().kafkaNames(link)).contains("open");
            assertThat(ClientTools.of(site.admin()).links().sourceEnds(link, List.of("open")))
                    .isEqualTo(Map.of("open", List.of(1L)));
        }
    }

    @Test
    void aMendedPasswordAndANewRightNeedNoRestart() throws Exception {
        kafka.create("secret", 1);
        credentials("mended", "old");
        secure("mended", "kafka://" + SASL, "mended", "SCRAM-SHA-256");
        site.apply("Stream", "secret", "mirror: {link: mended, recordsOnly: true}");
        site.awaitState("secret", "refused", "username and password");
        credentials("mended", PASSWORD);
        site.awaitState("secret", "refused", "the right Read");
        allowReading("secret");
        site.awaitCaughtUp("secret");
    }

    @Test
    void aFailedConnectionNamesItsCause() {
        assertCause("kafka://" + TLS, "", "", "needs kafka+tls://");
        assertCause("kafka+tls://" + kafka.brokers, "", "", "needs kafka://");
        assertCause("kafka+tls://" + TLS, "right", "", "client.pem");
        assertCause("kafka+tls://" + SASL_TLS, "untrusting", "PLAIN", "ca.pem");
        assertCause("kafka+tls://" + SASL_TLS, "untrusting", "", "need kafka.mechanism");
        assertCause("kafka+tls://" + SASL_TLS, "wrong", "PLAIN", "quotes count");
        assertCause("kafka://" + SASL, "right", "SCRAM-SHA-512", "but SCRAM-SHA-256");
        assertCause("kafka://" + SASL, "absent", "SCRAM-SHA-256", "absent/username");
        assertCause("kafka://" + kafka.brokers, "right", "SCRAM-SHA-256", "takes no SASL");
    }

    private static void assertCause(
            String url, String credentials, String mechanism, String cause) {
        secure("faulty", url, credentials, mechanism);
        site.apply("Stream", "faulty", "mirror: {link: faulty, topic: open, recordsOnly: true}");
        assertThat(site.awaitRows("faulty", row -> row.problem().contains(cause)).problem())
                .doesNotContain("guess", PASSWORD);
        site.delete("faulty");
    }
}
