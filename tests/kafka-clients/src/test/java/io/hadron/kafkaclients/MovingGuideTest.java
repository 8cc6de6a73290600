package io.hadron.kafkaclients;

import static io.hadron.kafkaclients.SecuredMove.place;
import static io.hadron.kafkaclients.SecuredMove.write;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/guide/moving-from-kafka.md, and tries its promises. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MovingGuideTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");
    private static SecuredMove move;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        move = new SecuredMove(home);
        move.start();
        move.user("old");
        move.allow("old", ResourceType.TOPIC, "*", READ, DESCRIBE_CONFIGS);
        move.allow("old", ResourceType.GROUP, "*", DESCRIBE);
        move.allow("old", ResourceType.TRANSACTIONAL_ID, "*", DESCRIBE);
        move.allow("old", ResourceType.CLUSTER, "kafka-cluster", DESCRIBE, DESCRIBE_CONFIGS);
    }

    @AfterAll
    static void stop() {
        move.close();
    }

    /** Runs first, since the guide takes all topics. */
    @Test
    @Order(1)
    void aServiceGoesOnWhereItStopped() throws Exception {
        move.user("billing");
        move.allow("billing", ResourceType.TOPIC, "orders", READ);
        move.allow("billing", ResourceType.GROUP, "billing", READ);
        move.allow("billing", ResourceType.TOPIC, "invoices", AclOperation.WRITE);
        var rate = new ClientQuotaAlteration.Op("consumer_byte_rate", 10_485_760.0);
        var user = new ClientQuotaEntity(Map.of("user", "billing"));
        move.source
                .alterClientQuotas(List.of(new ClientQuotaAlteration(user, List.of(rate))))
                .all()
                .get();
        move.topic("orders", 3);
        move.topic("invoices", 2, "max.message.bytes=3000000");
        move.topic("_schemas", 1, "cleanup.policy=compact");
        move.topic(
                "shop..unused",
                0,
                "max.message.bytes=5000",
                "message.timestamp.type=LogAppendTime");
        move.commit("billing", "orders", 2);

        String page = Files.readString(Path.of("../../docs/guide/moving-from-kafka.md"));
        // The last section is an option of step 4.
        int fifthStep = page.indexOf("## 5.");
        int renaming = page.indexOf("### Rename a topic");
        Map<String, Object> billing =
                play(
                        page.substring(0, fifthStep)
                                + page.substring(renaming)
                                + page.substring(fifthStep, renaming));

        try (var consumer = new KafkaConsumer<String, String>(billing)) {
            assertThat(firstOffset(consumer, "orders")).isEqualTo(2);
        }
        assertThat(write(billing, "invoices")).isEqualTo(2);
        assertThat(write(move.atHadron(), "shop..unused")).isZero();
        assertThat(write(move.atHadron(), "old-orders")).isEqualTo(3);
        assertThat(move.run(0, "get Stream/orders -o yaml").out()).contains("time: 7d");
        try (Admin hadron = Admin.create(move.atHadron())) {
            for (String topic : List.of("orders", "invoices", "_schemas", "shop..unused")) {
                assertThat(configs(hadron, topic)).as(topic).isEqualTo(configs(move.source, topic));
            }
        }
    }

    @Test
    void theDryRunNamesAllAtOnceAndChangesNothing() throws Exception {
        move.topic("dry..b", 0);
        move.topic("default..dry", 0);
        move.topic("dry-taken", 0);
        move.topic("dry-zipped", 0, "compression.type=gzip");
        move.topic("wet", 0);
        move.commit("half", "dry-zipped", 0);
        move.commit("half", "wet", 0);
        move.source.alterShareGroupOffsets("queue", Map.of(place("dry-zipped"), 0L)).all().get();
        move.run(0, "stream create dry-taken");
        move.link("dry", "old");

        assertThat(omissions(move.run(4, "link mirror dry *dry* --records-only --dry-run -o json")))
                .contains(
                        "name dry..b []",
                        "name default..dry []",
                        "name dry-taken []",
                        "config compression.type=gzip [dry-zipped]",
                        "group half [wet]",
                        "group half [dry-zipped]",
                        "group queue [dry-zipped]",
                        "broker headers []",
                        "broker timestamps []",
                        "broker group.share.delivery.count.limit=5 []",
                        "broker compressed batches []",
                        "broker auto.create.topics.enable=false []")
                .noneMatch(line -> line.startsWith("unchecked"));
        move.run(4, "link mirror dry *dry*");
        move.run(3, "link mirror dry absent");
        move.run(2, "link mirror dry wet --groups --records-only");
        assertThat(move.run(0, "link status dry -o json").json()).isEmpty();
    }

    @Test
    @Tag("campaign")
    void whatTheLinkMayNotReadIsNamed() throws Exception {
        move.user("narrow");
        move.allow("narrow", ResourceType.TOPIC, "open", READ, DESCRIBE_CONFIGS);
        move.allow("narrow", ResourceType.TOPIC, "no-configs", READ);
        move.allow("narrow", ResourceType.TOPIC, "no-records", DESCRIBE, DESCRIBE_CONFIGS);
        for (String topic : List.of("open", "no-configs", "no-records")) {
            move.topic(topic, 0);
        }
        move.link("narrow", "narrow");

        CliRun plan = move.run(0, "link mirror narrow * --groups --dry-run -o json");
        assertThat(plan.json().at("/summary/create").asInt()).isOne();
        assertThat(omissions(plan))
                .contains(
                        "topic no-configs []",
                        "topic no-records []",
                        "unchecked groups []",
                        "unchecked ACLs []",
                        "unchecked quotas []");
    }

    @Test
    void aPromotionWaitsForTransactionsAndMembers() throws Exception {
        move.topic("busy", 2);
        move.commit("reader", "busy", 1);
        mirror("busy", "busy");
        try (var producer =
                new KafkaProducer<String, String>(
                        move.atKafka("transactional.id=payer", "transaction.timeout.ms=900000"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("busy", "late")).get();
            assertThat(move.run(4, "link promote busy").err())
                    .contains("the transaction of payer is open in busy/0 from offset 2");
            producer.commitTransaction();
        }
        patiently()
                .until(() ->
                        move.source
                                        .describeTransactions(List.of("payer"))
                                        .description("payer")
                                        .get()
                                        .state()
                                == TransactionState.COMPLETE_COMMIT);
        move.run(0, "wait Link/busy --for caught-up");
        try (var member =
                new KafkaConsumer<String, String>(
                        move.atKafka("group.id=reader", "enable.auto.commit=false"))) {
            assertThat(firstOffset(member, "busy")).isOne();
            assertThat(move.run(4, "link promote busy").err())
                    .contains("reader still has 1 member", "Stop the group reader");
        }
        move.commit("reader", "busy", 2);
        move.run(0, "link promote busy");

        try (var member = new KafkaConsumer<String, String>(move.atHadron("group.id=reader"))) {
            assertThat(firstOffset(member, "busy")).isEqualTo(2);
        }
        assertThat(write(move.atHadron(), "busy")).isEqualTo(4);
    }

    @Test
    void aForgottenProducerIsNamedUntilItsTopicIsDeleted() throws Exception {
        move.topic("nightly", 1);
        mirror("night", "nightly");
        move.run(0, "link promote night");
        write(move.atHadron(), "nightly");
        assertThat(move.run(0, "link promote night").err()).doesNotContain("warning");

        write(move.atKafka(), "nightly");
        String stray = "default/nightly lacks: offsets 1 to 1 of partition 0";
        assertThat(move.run(0, "link promote night").err()).contains(stray);
        eventually(() -> assertThat(move.run(0, "link status night").err()).contains(stray));
        eventually(() -> assertThat(move.run("doctor -o json").out()).contains(stray));

        move.source.deleteTopics(List.of("nightly")).all().get();
        eventually(
                () -> assertThat(move.run(0, "link status night").err()).doesNotContain("warning"));
    }

    @Test
    @Tag("campaign")
    void aGroupMovesTopicByTopic() throws Exception {
        move.topic("two..a", 3);
        move.topic("two..b", 3);
        move.commit("both", "two..a", 1);
        move.commit("both", "two..b", 1);
        mirror("two", "two..*");
        assertThat(move.run(0, "link promote two two..a").err())
                .contains("the group both also uses two..b, still mirrored");
        assertThat(move.run(0, "link mirror two two..* --groups --allow-data-loss --yes").err())
                .contains("Skipped two..a");
        assertThat(write(move.atHadron(), "two..a")).isEqualTo(3);

        var longer =
                new AlterConfigOp(
                        new ConfigEntry("retention.ms", "2592000000"), AlterConfigOp.OpType.SET);
        move.source
                .incrementalAlterConfigs(Map.of(resource("two..b"), List.of(longer)))
                .all()
                .get();
        eventually(() ->
                assertThat(move.run(0, "link status two").err())
                        .contains("retention.time is 7d here, but 30d at the source"));

        try (var early = new KafkaConsumer<String, String>(move.atHadron("group.id=both"))) {
            assertThat(firstOffset(early, "two..a")).isOne();
            early.commitSync();
            move.commit("both", "two..b", 2);
            assertThat(move.run(4, "link promote two").out()).contains("has members");
        }
        move.run(0, "link promote two");
        try (var later = new KafkaConsumer<String, String>(move.atHadron("group.id=both"))) {
            assertThat(firstOffset(later, "two..b")).isEqualTo(2);
        }

        move.run(0, "link mirror two two..a --groups --allow-data-loss --yes");
        move.run(0, "wait Link/two --for caught-up");
        assertThat(move.run(0, "link status two -o json").json().at("/0/end").asLong())
                .isEqualTo(3);
    }

    @Test
    @Tag("campaign")
    void aStreamsJobDoesNotMoveWithoutItsState() throws Exception {
        move.topic("clicks", 1);
        move.commit("counter", "clicks", 1);
        move.topic("views", 1);
        move.commit("counter-v2", "views", 1);
        move.topic("counter-v2-sums-changelog", 1, "cleanup.policy=compact");
        mirror("job", "clicks");
        move.topic("counter-sums-changelog", 1, "cleanup.policy=compact");

        assertThat(move.run(4, "link promote job").err())
                .contains("counter would lose its state", "hadron link mirror job clicks");
        mirror("job", "clicks");
        assertThat(move.run(0, "link promote job -o json").json().path("streams")).hasSize(2);
    }

    @Test
    @Tag("campaign")
    void equalEndsAreNotEnough() throws Exception {
        move.topic("kept", 3);
        move.topic("kept-for-ever", 0, "retention.ms=-1");
        move.commit("tried", "kept", 1);
        mirror("kept", "kept*");
        try (var client = Admin.create(move.atHadron())) {
            client.alterConsumerGroupOffsets(
                            "tried", Map.of(place("kept"), new OffsetAndMetadata(3)))
                    .all()
                    .get();
            CliRun refusal = move.run(4, "link promote kept -o table");
            assertThat(refusal.out()).contains("skipped").doesNotContain("MAY REPEAT");
            assertThat(refusal.err())
                    .contains("tried is at 1 in Kafka's kept/0, but at 3 here", "--delete-offsets");
            client.deleteConsumerGroupOffsets("tried", Set.of(place("kept"))).all().get();
        }
        move.run(0, "link promote kept --dry-run");

        move.trim("kept", 1);
        assertThat(move.run(4, "link promote kept").err())
                .contains(
                        "has deleted the offsets 0 to 0",
                        "delete Stream/default/kept --allow-data-loss");
        move.run(0, "delete Stream/default/kept --allow-data-loss");
        mirror("kept", "kept");
        move.run(0, "link promote kept");
        try (var member = new KafkaConsumer<String, String>(move.atHadron("group.id=tried"))) {
            assertThat(firstOffset(member, "kept")).isOne();
        }
    }

    private static void mirror(String link, String pattern) throws Exception {
        move.link(link, "old");
        move.run(0, "link mirror " + link + " " + pattern + " --groups");
        move.run(0, "wait Link/" + link + " --for caught-up");
    }

    /** Returns the settings that the page gives to its service. */
    private static Map<String, Object> play(String page) throws Exception {
        Properties given = new Properties();
        String said = "";
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            String text = block.group(2);
            switch (block.group(1)) {
                case "yaml" ->
                        Files.writeString(
                                move.home.resolve(text.substring(2, text.indexOf('\n'))),
                                text.replace("k1:9093,k2:9093", move.securedKafka));
                case "sh" -> {
                    for (String line : text.lines().toList()) {
                        // The fixture adds its own timeout.
                        said = move.run(0, line.replaceAll("hadron |'| --timeout 1h", "")).err();
                    }
                }
                case "properties" ->
                        given.load(
                                new StringReader(
                                        text.replace("hadron.example.org:9092", move.ready.kafka())
                                                .replace("$HADRON_CA", move.exported("HADRON_CA"))
                                                .replace(
                                                        "$TOKEN",
                                                        Files.readString(
                                                                        move.home.resolve(
                                                                                "billing.token"))
                                                                .strip())));
                default -> assertThat(said.lines()).containsSubsequence(text.lines().toList());
            }
        }
        Map<String, Object> settings = SecuredMove.settings("", "group.id=billing");
        given.forEach((name, value) -> settings.put((String) name, value));
        return settings;
    }

    private static long firstOffset(KafkaConsumer<String, String> consumer, String topic) {
        consumer.subscribe(List.of(topic));
        return patiently()
                .until(
                        () -> consumer.poll(Duration.ofMillis(100)).records(place(topic)),
                        records -> !records.isEmpty())
                .getFirst()
                .offset();
    }

    private static List<String> configs(Admin admin, String topic) throws Exception {
        Config all =
                admin.describeConfigs(List.of(resource(topic))).all().get().get(resource(topic));
        List<String> inForce = List.of("cleanup.policy", "retention.ms", "max.message.bytes");
        return all.entries().stream()
                .filter(entry ->
                        inForce.contains(entry.name())
                                || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(entry -> entry.name() + "=" + entry.value())
                .sorted()
                .toList();
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static List<String> omissions(CliRun plan) {
        return plan.json()
                .path("omissions")
                .valueStream()
                .map(each ->
                        (each.path("kind") + " " + each.path("name") + " " + each.path("topics"))
                                .replace("\"", ""))
                .toList();
    }

    /** Looks seldom, since each command makes a TLS connection. */
    private static void eventually(ThrowingRunnable assertion) {
        patiently().pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }

    private static ConditionFactory patiently() {
        return Awaitility.await()
                .atMost(Scene.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread();
    }
}
