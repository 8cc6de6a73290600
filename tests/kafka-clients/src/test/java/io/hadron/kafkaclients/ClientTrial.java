package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The trial of a client library. Its program gets the arguments {@code ROLE BROKERS TOPIC COPIES},
 * and ends with its input.
 *
 * <ul>
 *   <li>{@code produce} writes each line {@code PARTITION CODEC KEY VALUE} to TOPIC, with the
 *       header {@code codec}.
 *   <li>{@code copy} copies TOPIC to COPIES in transactions, and aborts some first. COPIES is also
 *       its group and its transactional id.
 *   <li>{@code consume} reads both topics in the group TOPIC, and prints {@code record} and a
 *       {@link Row} for each committed record.
 * </ul>
 */
final class ClientTrial {
    /** Some clients compress only if the batch shrinks. */
    private static final String PADDING = "x".repeat(200);

    final Feed feed;

    private final Scene scene;
    private final Client client;
    private final Topic topic;
    private final Topic copies;
    private final Program producer;
    private final Optional<Program> copier;
    private final List<Program> members = new ArrayList<>();
    private final long begunMs = System.currentTimeMillis();

    /** Starts the programs. */
    ClientTrial(Scene scene, Client client) throws Exception {
        this.scene = scene;
        this.client = client;
        topic = scene.create(scene.name);
        copies = scene.create(scene.copies);
        producer = start("produce");
        copier = client.copies() ? Optional.of(start("copy")) : Optional.empty();
        members.add(start("consume"));
        feed = scene.own(new Feed(this::write));
    }

    static void run(Scene scene, Client client) throws Exception {
        ClientTrial trial = new ClientTrial(scene, client);
        trial.awaitWork();
        trial.killLeader();
        trial.awaitWork();
        trial.addMember();
        trial.finish();
    }

    private Program start(String role) throws IOException {
        return scene.start(role, client.command(), role, scene.brokers(), scene.name, scene.copies);
    }

    private void write(int key) throws IOException {
        int partition = key % Scene.PARTITIONS;
        producer.write(partition + " " + client.codec(partition) + " " + key + " " + key + PADDING);
    }

    /** Waits until new records of each partition have passed all programs. */
    void awaitWork() {
        awaitConsumed(feed.ahead());
    }

    private void awaitConsumed(int count) {
        for (Topic written : client.copies() ? List.of(topic, copies) : List.of(topic)) {
            written.awaitKeys(count);
            List<Row> stored = written.poll();
            scene.await("the group to read " + written.name, () -> consumed().containsAll(stored));
        }
    }

    void killLeader() throws Exception {
        if (client.copies()) {
            scene.killLeader(topic, scene.transactionCoordinator(scene.copies));
        } else {
            scene.killLeader(topic, scene.name);
        }
    }

    /** A second member gets partitions, and continues at the committed offsets. */
    private void addMember() throws Exception {
        List<Row> committed = topic.poll();
        scene.awaitCommitted(scene.name, committed);
        Program second = start("consume");
        members.add(second);
        scene.await("records for the second member", () -> !rowsOf(second).isEmpty());
        assertThat(rowsOf(second)).doesNotContainAnyElementsOf(committed);
    }

    /** Ends the programs, and checks what they wrote and read. */
    void finish() throws Exception {
        int count = feed.stop();
        producer.finish();
        awaitConsumed(count);
        List<Row> stored = new ArrayList<>(topic.readAll());
        client.promise().check(stored, count);
        checkBatches(stored);
        if (copier.isPresent()) {
            scene.awaitCommitted(scene.copies, stored);
            copier.get().finish();
            List<Row> copied = copies.readAll();
            Promise.EXACTLY_ONCE.check(copied, count);
            stored.addAll(copied);
        }
        for (Row row : stored) {
            assertThat(row.partition()).isEqualTo(row.key() % Scene.PARTITIONS);
            assertThat(row.value()).isEqualTo(row.key() + PADDING);
            assertThat(row.headers()).isEqualTo("codec=" + client.codec(row.partition()));
        }
        checkGroup(stored);
    }

    private void checkBatches(List<Row> stored) {
        for (List<Row> partition :
                stored.stream().collect(Collectors.groupingBy(Row::place)).values()) {
            Row first = partition.getFirst();
            Set<String> codecs = new TreeSet<>();
            scene.await(
                    "batches of " + first.place(),
                    () ->
                            codecs.addAll(
                                    StoredCodecs.from(
                                            first, topic.leaders().get(first.partition()))));
            assertThat(codecs).as("stored codecs").containsExactly(client.codec(first.partition()));
            assertThat(topic.offsetAt(first.place(), begunMs))
                    .as("offset by time")
                    .isEqualTo(first.offset());
        }
    }

    private void checkGroup(List<Row> stored) throws Exception {
        scene.awaitCommitted(scene.name, stored);
        assertThat(scene.group(scene.name).type().name()).isEqualToIgnoringCase(client.protocol());
        for (Program member : members) {
            member.finish();
            rowsOf(member).stream()
                    .distinct()
                    .collect(Collectors.groupingBy(Row::place))
                    .forEach((place, rows) ->
                            assertThat(rows).as("order in %s", place).map(Row::offset).isSorted());
        }
        assertThat(consumed()).as("the records of the group").isEqualTo(Set.copyOf(stored));
    }

    private Set<Row> consumed() throws IOException {
        Set<Row> rows = new HashSet<>();
        for (Program member : members) {
            rows.addAll(rowsOf(member));
        }
        return rows;
    }

    private static List<Row> rowsOf(Program member) throws IOException {
        return member.lines("record ").stream().map(Row::parse).toList();
    }
}
