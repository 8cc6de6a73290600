package io.hadron.kafkaclients;

import static io.hadron.kafkaclients.SecuredMove.place;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients with certificates move under load. Kafka's own authorizer says what each of them may do.
 */
@Tag("slow")
class CertificateMoveTest {
    private static final List<String> TOPICS =
            List.of("orders", "invoices", "app-state", "app-secret", "shop..stock", "news");
    private static final List<String> IDS = List.of("billing", "app-1", "team a/b");
    private static final List<String> CLIENTS =
            List.of("shop", "billing", "app", "monitor", "guest");

    private static final String ACLS =
"""
CN=link,ALLOW,TOPIC,*,READ DESCRIBE_CONFIGS
CN=link,ALLOW,GROUP,*,DESCRIBE
CN=link,ALLOW,TRANSACTIONAL_ID,*,DESCRIBE
CN=link,ALLOW,CLUSTER,kafka-cluster,DESCRIBE DESCRIBE_CONFIGS
CN=shop,ALLOW,TOPIC,orders,WRITE CREATE
CN=shop,ALLOW,TOPIC,sh*,READ
CN=shop,ALLOW,TRANSACTIONAL_ID,billing,WRITE
CN=billing,ALLOW,TOPIC,orders,READ
CN=billing,ALLOW,TOPIC,invoices,WRITE
CN=billing,ALLOW,GROUP,billing,READ
CN=billing,ALLOW,GROUP,team a/b,READ
CN=app,ALLOW,TOPIC,app-*,ALL
CN=app,DENY,TOPIC,app-secret,READ
CN=app,ALLOW,TRANSACTIONAL_ID,app-*,WRITE
MONITOR,ALLOW,TOPIC,*,DESCRIBE
MONITOR,ALLOW,GROUP,*,DESCRIBE
MONITOR,ALLOW,GROUP,app-*,ALL
CN=shop,DENY,TOPIC,news,ALL
*,ALLOW,TOPIC,news,READ\
""";

    private final Map<String, Map<String, Object>> clients = new TreeMap<>();

    @Test
    void eachMayDoWhatItCouldAndNoMore(@TempDir Path home) throws Exception {
        try (SecuredMove move = new SecuredMove(home)) {
            move.start("RULE:^CN=(mon.*)$/$1/U,DEFAULT");
            move.source
                    .createAcls(ACLS.lines().flatMap(CertificateMoveTest::acls).toList())
                    .all()
                    .get();
            for (String topic : TOPICS) {
                move.topic(topic, 1);
            }
            move.certified("link");
            for (String name : CLIENTS) {
                clients.put(name, move.certified(name));
            }
            move.commit("warm", "orders", 0);
            Set<String> before = permissions();
            assertThat(before)
                    .contains(
                            "app reads app-state", "shop transacts as billing", "guest reads news")
                    .doesNotContain("app reads app-secret", "billing transacts as billing");

            List<String> sent = new CopyOnWriteArrayList<>();
            List<String> billed = new ArrayList<>();
            Files.writeString(
                    home.resolve("old.yaml"),
                    "{kind: Link, metadata: {name: old}, spec: {url: 'kafka+tls://"
                            + move.certifiedKafka
                            + "', credentials: link}}");
            try (var shop = new KafkaProducer<String, String>(clients.get("shop"));
                    Feed load = new Feed(step -> send(shop, sent))) {
                bill(billed, 10);
                move.run(0, "apply old.yaml");
                move.run(0, "link mirror old * --groups");
                assertThat(move.run(0, "link roles old > roles.yaml").err())
                        .contains(
                                "User:CN=app deny READ on TOPIC app-secret",
                                "User:CN=shop allow CREATE on TOPIC orders",
                                "super.users");
                assertThat(move.get("/links/old/roles"))
                        .isEqualTo(move.run(0, "link roles old -o json").json());
                move.run(0, "apply roles.yaml");
                bill(billed, billed.size() + 10);
                send(shop, sent);
                load.stop();
            }
            move.run(0, "wait Link/old --for caught-up");
            move.run(0, "link promote old");
            // The guide withdraws the producers' ACLs, and repeats the command for the next
            // application.
            move.source
                    .deleteAcls(
                            acls("CN=shop,ALLOW,TOPIC,orders,WRITE")
                                    .map(AclBinding::toFilter)
                                    .toList())
                    .all()
                    .get();
            move.topic("later", 0);
            assertThat(move.run(0, "link roles old > roles.yaml").err())
                    .contains("differs from the ACLs of today");
            move.run(0, "apply roles.yaml");

            for (Map<String, Object> client : clients.values()) {
                client.put("bootstrap.servers", move.ready.kafka());
                client.put("ssl.truststore.location", move.exported("HADRON_CA"));
            }
            try (var shop = new KafkaProducer<String, String>(clients.get("shop"))) {
                send(shop, sent);
            }
            bill(billed, sent.size());
            assertThat(billed).containsExactlyElementsOf(sent);
            assertThat(permissions()).containsExactlyInAnyOrderElementsOf(before);
        }
    }

    private static Stream<AclBinding> acls(String line) {
        String[] parts = line.split(",", -1);
        boolean prefix = parts[3].length() > 1 && parts[3].endsWith("*");
        var resource =
                new ResourcePattern(
                        ResourceType.valueOf(parts[2]),
                        prefix ? parts[3].replace("*", "") : parts[3],
                        prefix ? PatternType.PREFIXED : PatternType.LITERAL);
        return Stream.of(parts[4].split(" ", -1))
                .map(operation ->
                        new AclBinding(
                                resource,
                                new AccessControlEntry(
                                        "User:" + parts[0],
                                        "*",
                                        AclOperation.valueOf(operation),
                                        AclPermissionType.valueOf(parts[1]))));
    }

    private static synchronized void send(KafkaProducer<String, String> producer, List<String> sent)
            throws Exception {
        String order = "order " + sent.size();
        producer.send(new ProducerRecord<>("orders", order)).get();
        sent.add(order);
    }

    /** Runs the group until it has got this many orders in all. */
    private void bill(List<String> billed, int count) {
        try (var member =
                new KafkaConsumer<String, String>(
                        with(
                                clients.get("billing"),
                                Map.of("group.id", "billing", "auto.offset.reset", "earliest")))) {
            member.subscribe(List.of("orders"));
            Awaitility.await()
                    .atMost(Scene.PATIENCE)
                    .pollInSameThread()
                    .until(() -> {
                        member.poll(Duration.ofMillis(100))
                                .forEach(record -> {
                                    if (record.value().startsWith("order")) {
                                        billed.add(record.value());
                                    }
                                });
                        return billed.size() >= count;
                    });
            member.commitSync();
        }
    }

    /** Tries each action as each client, and returns those that pass the authorization. */
    private Set<String> permissions() throws Exception {
        Set<String> allowed = new TreeSet<>();
        for (var client : clients.entrySet()) {
            Map<String, Callable<?>> actions = new TreeMap<>();
            var writer = with(client.getValue(), Map.of("enable.idempotence", "false"));
            var reader = with(client.getValue(), Map.of("fetch.max.wait.ms", "10"));
            try (Admin admin = Admin.create(client.getValue());
                    var consumer = new KafkaConsumer<String, String>(reader);
                    var producer = new KafkaProducer<String, String>(writer)) {
                for (String topic : TOPICS) {
                    var record = new ProducerRecord<>(topic, "key", "value");
                    actions.put("writes " + topic, () -> producer.send(record).get());
                    addActionsOnTopic(actions, admin, consumer, topic);
                }
                for (String id : IDS) {
                    actions.put(
                            "sees the group " + id,
                            () ->
                                    admin.listConsumerGroupOffsets(id)
                                            .partitionsToOffsetAndMetadata()
                                            .get());
                    actions.put(
                            "commits as " + id,
                            () ->
                                    admin.alterConsumerGroupOffsets(
                                                    id,
                                                    Map.of(place("news"), new OffsetAndMetadata(0)))
                                            .all()
                                            .get());
                    actions.put(
                            "transacts as " + id,
                            () -> admin.fenceProducers(List.of(id)).all().get());
                    actions.put(
                            "deletes the group " + id + "x",
                            () -> admin.deleteConsumerGroups(List.of(id + "x")).all().get());
                }
                for (var action : actions.entrySet()) {
                    if (isAuthorized(action.getValue())) {
                        allowed.add(client.getKey() + " " + action.getKey());
                    }
                }
            }
        }
        return allowed;
    }

    private static void addActionsOnTopic(
            Map<String, Callable<?>> actions,
            Admin admin,
            KafkaConsumer<String, String> consumer,
            String topic) {
        var longer =
                new AlterConfigOp(
                        new ConfigEntry("retention.ms", "999999999"), AlterConfigOp.OpType.SET);
        actions.put("reads " + topic, () -> read(consumer, topic));
        actions.put(
                "sees " + topic, () -> admin.describeTopics(List.of(topic)).allTopicNames().get());
        actions.put(
                "trims " + topic,
                () ->
                        admin.deleteRecords(Map.of(place(topic), RecordsToDelete.beforeOffset(0)))
                                .all()
                                .get());
        actions.put(
                "creates " + topic + "2",
                () ->
                        admin.createTopics(
                                        List.of(new NewTopic(topic + "2", 1, (short) 1)),
                                        new CreateTopicsOptions().validateOnly(true))
                                .all()
                                .get());
        actions.put(
                "alters " + topic,
                () ->
                        admin.incrementalAlterConfigs(
                                        Map.of(
                                                new ConfigResource(
                                                        ConfigResource.Type.TOPIC, topic),
                                                List.of(longer)),
                                        new AlterConfigsOptions().validateOnly(true))
                                .all()
                                .get());
    }

    private static Object read(KafkaConsumer<String, String> consumer, String topic) {
        consumer.assign(List.of(place(topic)));
        consumer.seek(place(topic), 0);
        while (true) {
            try {
                return consumer.poll(Scene.PATIENCE).records(place(topic)).getFirst();
            } catch (TopicAuthorizationException e) {
                // A late refusal may concern the previous topic of this consumer.
                if (e.unauthorizedTopics().contains(topic)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isAuthorized(Callable<?> action) throws Exception {
        try {
            action.call();
            return true;
        } catch (ExecutionException | AuthorizationException e) {
            if (e instanceof AuthorizationException
                    || e.getCause() instanceof AuthorizationException) {
                return false;
            }
            assertThat(e).hasCauseInstanceOf(GroupIdNotFoundException.class);
            return true;
        }
    }

    private static Map<String, Object> with(
            Map<String, Object> settings, Map<String, String> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }
}
