package io.hadron.kafkaclients;

import static io.hadron.kafkaclients.SecuredMove.settings;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.fixtures.kafka.RealKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Streams job that counts exactly once, and a consumer group, move from three brokers of Kafka to
 * three nodes. A broker, two nodes and twice the job get SIGKILL, while records keep coming.
 */
@Tag("slow")
@Tag("campaign")
class MoveUnderLoadTest {
    private static final int KEYS_PER_STEP = 50;
    private static final String GROUP = "billing";

    private final AtomicInteger written = new AtomicInteger();
    private Scene scene;
    private RealKafka kafka;
    private Admin source;
    private JavaProgram streams;
    private Topic output;

    @Test
    void aJobAndAGroupRepeatAndSkipNothing(@TempDir Path folder) throws Exception {
        streams = JavaProgram.of("streams", "4.4.0");
        try (Cluster cluster = new Cluster("move-nodes");
                Scene opened = new Scene(cluster, "move")) {
            scene = opened;
            kafka =
                    scene.own(
                            RealKafka.start(
                                    folder,
                                    3,
                                    "default.replication.factor=3",
                                    "min.insync.replicas=2"));
            source = scene.own(Admin.create(settings(kafka.brokers())));
            List<Row> billed = new ArrayList<>(workOnKafka());
            Map<TopicPartition, Long> ends = promote();
            int moved = written.get();
            assertThat(billed.size())
                    .as("records that the group read in Kafka")
                    .isBetween(1, moved - 1);
            billed.addAll(workOnHadron());

            Promise.EXACTLY_ONCE.check(billed, written.get());
            checkCounts(output.readAll());
            billed.stream()
                    .filter(row -> row.key() >= moved)
                    .collect(Collectors.toMap(Row::place, Row::offset, Math::min))
                    .forEach((place, first) ->
                            assertThat(first)
                                    .as("the first new offset of %s", place)
                                    .isEqualTo(ends.get(place)));
            IO.println(moved + " records before the move, " + written + " in all");
        }
    }

    /** Ends with both readers behind, so that wrong offsets would repeat or skip records. */
    private List<Row> workOnKafka() throws Exception {
        source.createTopics(
                        List.of(
                                new NewTopic(scene.name, Scene.PARTITIONS, (short) 3),
                                new NewTopic(scene.copies, Scene.PARTITIONS, (short) 3)))
                .all()
                .get();
        Program job = job(kafka.brokers(), "state-1");
        Load load = new Load(kafka.brokers());
        Member member = new Member(kafka.brokers());
        scene.await(
                "the job's first commit",
                () ->
                        !source.listConsumerGroupOffsets(scene.name)
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .isEmpty());
        Path link =
                Files.writeString(
                        scene.folder.resolve("old.yaml"),
                        "{kind: Link, metadata: {name: old}, spec: {url: 'kafka://"
                                + kafka.brokers()
                                + "'}}");
        hadron(0, "apply", link.toString());
        hadron(0, "link", "mirror", "old", "*", "--groups");
        hadron(0, "wait", "Link/old", "--for", "caught-up");
        output = scene.follow(scene.copies);
        awaitProgress("the copy runs", member);
        hadron(4, "link", "promote", "old");

        int coordinator =
                source.describeConsumerGroups(List.of(scene.name))
                        .all()
                        .get()
                        .get(scene.name)
                        .coordinator()
                        .id();
        kafka.kill(coordinator);
        scene.killLeader(output);
        awaitProgress("a broker and a node are dead", member);
        job.kill();
        job = job(kafka.brokers(), "state-1");
        kafka.restart(coordinator);
        scene.cluster.heal();
        awaitProgress("all run again", member);

        List<Row> billed = member.finish();
        job.finish();
        load.finish();
        return billed;
    }

    /** Returns the ends of all partitions in Kafka. */
    private Map<TopicPartition, Long> promote() throws Exception {
        // The job does not leave its group, so the promotion is refused until its session ends.
        Awaitility.await()
                .atMost(Scene.PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> run("link", "promote", "old", "--dry-run"), plan -> plan.code() == 0);
        CliRun promotion = hadron(0, "link", "promote", "old", "-o", "json");
        assertThat(promotion.json().path("streams").toString())
                .contains("-changelog", "-repartition");
        assertThat(promotion.json().findValuesAsText("lostOffsets")).containsOnly("0");
        Map<TopicPartition, Long> ends = ends(source);
        assertThat(ends(scene.admin)).isEqualTo(ends);
        source.close();
        kafka.close();
        return ends;
    }

    private List<Row> workOnHadron() throws Exception {
        Program job = job(scene.brokers(), "state-1");
        Load load = new Load(scene.brokers());
        Member member = new Member(scene.brokers());
        awaitProgress("the clients have moved", member);
        scene.killLeader(output, scene.name);
        job.kill();
        // With an empty folder, the counts come from a changelog that began in Kafka.
        job = job(scene.brokers(), "state-2");
        awaitProgress("the job has restored its state", member);
        load.finish();
        awaitKeys(written.get(), member);
        job.finish();
        return member.finish();
    }

    private void awaitProgress(String step, Member member) {
        awaitKeys(written.get() + KEYS_PER_STEP, member);
        IO.println(step + ": " + written + " records");
    }

    private void awaitKeys(int count, Member member) {
        scene.await("the group at key " + count, () -> member.hasReached(count));
        output.awaitKeys(count);
    }

    private void checkCounts(List<Row> rows) {
        Promise.EXACTLY_ONCE.checkKeys(rows, written.get());
        for (List<Row> digit :
                rows.stream().collect(Collectors.groupingBy(row -> row.key() % 10)).values()) {
            assertThat(digit.stream().map(row -> Integer.valueOf(row.value())).sorted().toList())
                    .as("counts")
                    .isEqualTo(IntStream.rangeClosed(1, digit.size()).boxed().toList());
        }
    }

    private Program job(String brokers, String state) throws Exception {
        return scene.start(
                "job", streams.command("StreamsCount", brokers, scene.name, scene.copies), state);
    }

    private static Map<TopicPartition, Long> ends(Admin admin) throws Exception {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        for (String topic : admin.listTopics().names().get()) {
            IntStream.range(0, Scene.PARTITIONS)
                    .forEach(index ->
                            asked.put(new TopicPartition(topic, index), OffsetSpec.latest()));
        }
        return admin.listOffsets(asked).all().get().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, end -> end.getValue().offset()));
    }

    private CliRun hadron(int code, String... words) {
        CliRun run = run(words);
        assertThat(run.code()).as("%s%n%s%s", List.of(words), run.out(), run.err()).isEqualTo(code);
        return run;
    }

    private CliRun run(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--timeout", "2m"));
        return CliRun.at(scene.cluster.url()).run(all.toArray(String[]::new));
    }

    /** Writes the next keys to the partitions in turn. A failed write shows as a lost key. */
    private final class Load {
        private final KafkaProducer<String, String> producer;
        private final Feed feed;

        Load(String brokers) {
            producer = new KafkaProducer<>(settings(brokers, "compression.type=lz4"));
            scene.<AutoCloseable>own(() -> producer.close(Duration.ZERO));
            feed = scene.own(new Feed(_ -> step()));
        }

        private void step() {
            for (int i = 0; i < KEYS_PER_STEP; i++) {
                int key = written.getAndIncrement();
                String text = Integer.toString(key);
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        scene.name, key % Scene.PARTITIONS, text, text));
            }
        }

        void finish() throws Exception {
            feed.stop();
            step();
            producer.close();
        }
    }

    /** A kill may give one member a record twice. The next member must not get it again. */
    private final class Member {
        private final KafkaConsumer<String, String> consumer;
        private final Set<Row> rows = new LinkedHashSet<>();
        private final Map<TopicPartition, Row> last = new HashMap<>();

        Member(String brokers) {
            consumer =
                    scene.own(
                            new KafkaConsumer<>(
                                    settings(
                                            brokers,
                                            "group.id=" + GROUP,
                                            "auto.offset.reset=earliest",
                                            "enable.auto.commit=false",
                                            "max.poll.records=100000")));
            consumer.subscribe(List.of(scene.name));
        }

        boolean hasReached(int count) {
            for (var record : consumer.poll(Duration.ofMillis(50))) {
                Row row = Row.of(record);
                if (rows.add(row)) {
                    last.put(row.place(), row);
                }
            }
            consumer.commitAsync();
            return last.values().stream()
                            .filter(row -> row.key() >= count - Scene.PARTITIONS)
                            .count()
                    == Scene.PARTITIONS;
        }

        List<Row> finish() {
            consumer.commitSync(
                    last.values().stream()
                            .collect(
                                    Collectors.toMap(
                                            Row::place,
                                            row -> new OffsetAndMetadata(row.offset() + 1))));
            consumer.close();
            return List.copyOf(rows);
        }
    }
}
