package io.hadron.kafkaclients;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.slf4j.LoggerFactory;

/** The cluster as one trial uses it. Owns the trial's processes and clients. */
final class Scene implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(5);
    static final int PARTITIONS = 6;

    /** The name of the trial, and of its first topic and group. */
    final String name;

    /** The name of the trial's second topic. */
    final String copies;

    final Cluster cluster;
    final Path folder;
    final Admin admin;

    private final List<Program> programs = new ArrayList<>();
    private final List<AutoCloseable> owned = new ArrayList<>();

    static {
        // The clients of this process would warn of each connection to a killed node.
        ((Logger) LoggerFactory.getLogger("org.apache.kafka")).setLevel(Level.ERROR);
    }

    Scene(Cluster cluster, String name) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.name = name;
        copies = name + "-copies";
        folder = emptyFolder(name);
        cluster.heal();
        admin = Admin.create(Map.of("bootstrap.servers", brokers()));
    }

    /** Returns a folder for logs, which stays after the run. */
    static Path emptyFolder(String name) throws IOException {
        Path folder = Path.of("target", "trials", name).toAbsolutePath();
        FileTrees.delete(folder);
        return Files.createDirectories(folder);
    }

    String brokers() {
        return cluster.brokers();
    }

    <T extends AutoCloseable> T own(T resource) {
        owned.add(resource);
        return resource;
    }

    Program start(String role, List<String> command, String... arguments) throws IOException {
        Path files = folder.resolve(programs.size() + "-" + role);
        programs.add(
                new Program(files, Stream.concat(command.stream(), Stream.of(arguments)).toList()));
        return programs.getLast();
    }

    Topic create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3))).all().get();
        return follow(topic);
    }

    /** Waits until a topic exists, and starts to read it. */
    Topic follow(String topic) {
        return own(new Topic(this, topic));
    }

    /** Writes keys to the partitions of a topic in turn. Each value equals its key. */
    Feed feed(Topic topic) {
        return own(new Feed(writer(topic)));
    }

    Feed.Target writer(Topic topic) {
        var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", brokers()),
                        new StringSerializer(),
                        new StringSerializer());
        owned.add(() -> producer.close(Duration.ZERO));
        return key -> {
            String text = Integer.toString(key);
            // A failed write shows as a lost key.
            var _ = producer.send(new ProducerRecord<>(topic.name, key % PARTITIONS, text, text));
        };
    }

    /** Waits for a condition. Fails at once when a node or a program ends by itself. */
    void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what + " (logs: " + folder + ")")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(() -> {
                    cluster.checkRuns();
                    for (Program program : programs) {
                        program.checkRuns();
                    }
                    return condition.call();
                });
    }

    ConsumerGroupDescription group(String id) throws Exception {
        return admin.describeConsumerGroups(List.of(id)).all().get().get(id);
    }

    /** Returns a transactional id with this prefix, when its transaction is open. */
    String awaitOpenTransaction(String prefix) {
        List<String> open = new ArrayList<>();
        await("an open transaction of " + prefix, () -> open.addAll(openTransactions(prefix)));
        return open.getFirst();
    }

    private List<String> openTransactions(String prefix) throws InterruptedException {
        try {
            return admin.listTransactions().all().get().stream()
                    .filter(listed -> listed.state() == TransactionState.ONGOING)
                    .map(TransactionListing::transactionalId)
                    .filter(id -> id.startsWith(prefix))
                    .toList();
        } catch (ExecutionException e) {
            // The admin client does not repeat this request after a lost connection.
            IO.println("cannot list the transactions: " + e.getCause());
            return List.of();
        }
    }

    int transactionCoordinator(String id) throws Exception {
        return admin.describeTransactions(List.of(id)).description(id).get().coordinatorId();
    }

    /** Kills the leader of a partition: the coordinator of a classic group, if that node leads. */
    void killLeader(Topic topic, String group) throws Exception {
        var described = admin.describeClassicGroups(List.of(group)).all().get();
        killLeader(topic, described.get(group).coordinator().id());
    }

    /** Kills the leader of a partition: the preferred node, if that node is a leader. */
    void killLeader(Topic topic, int preferred) {
        List<Integer> leaders = topic.leaders().stream().map(Node::id).toList();
        cluster.kill(leaders.contains(preferred) ? preferred : leaders.getFirst());
    }

    void killLeader(Topic topic) {
        cluster.kill(topic.leaders().getFirst().id());
    }

    /** Waits until the offsets of a group have passed these records. */
    void awaitCommitted(String group, List<Row> rows) {
        await(
                "the offsets of " + group,
                () -> {
                    var offsets =
                            admin.listConsumerGroupOffsets(group)
                                    .partitionsToOffsetAndMetadata()
                                    .get();
                    return rows.stream().allMatch(row -> isPast(offsets.get(row.place()), row));
                });
    }

    private static boolean isPast(OffsetAndMetadata committed, Row row) {
        return committed != null && committed.offset() > row.offset();
    }

    @Override
    public void close() throws Exception {
        programs.forEach(Program::kill);
        for (AutoCloseable resource : owned.reversed()) {
            resource.close();
        }
        admin.close(Duration.ZERO);
    }
}
