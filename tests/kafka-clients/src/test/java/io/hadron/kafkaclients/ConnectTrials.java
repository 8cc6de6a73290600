package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.database.TestDatabase;
import java.net.URI;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trials of Kafka Connect. Each kills a leader, and then the worker. */
final class ConnectTrials {
    private static final int STEP = 200;

    private ConnectTrials() {}

    static void connect(Scene scene, String version) throws Exception {
        ConnectWorker worker = new ConnectWorker(scene, JavaProgram.of("connect", version));
        Program first = worker.start();
        worker.addSource(
                """
                connector.class=NumberSource
                topic=numbers
                transaction.boundary=interval
                """);
        Topic numbers = scene.follow("numbers");
        worker.add("sink", "connector.class=PrintingSink\ntopics=numbers");
        scene.await("the sink", () -> !first.lines("key ").isEmpty());
        scene.killLeader(numbers, scene.name);
        numbers.awaitKeys(first.lines("key ").size() + STEP);

        scene.awaitOpenTransaction(scene.name + "-source");
        first.kill();
        Program second = worker.start();
        int count = first.lines("key ").size() + STEP;
        numbers.awaitKeys(count);
        scene.awaitCommitted("connect-sink", numbers.poll());
        second.stop();

        List<Row> rows = numbers.readAll();
        Promise.EXACTLY_ONCE.check(rows, rows.size());
        assertThat(second.lines("key ")).as("keys after the restart").isNotEmpty();
        assertThat(
                        Stream.concat(first.lines("key ").stream(), second.lines("key ").stream())
                                .map(Integer::valueOf))
                .as("keys of the sink")
                .containsAll(IntStream.range(0, count).boxed().toList());
    }

    static void debezium(Scene scene, String version) throws Exception {
        TestDatabase database = logicalDatabase();
        database.execute(
                "CREATE TABLE orders (id int PRIMARY KEY, state text); INSERT INTO orders VALUES (0, 'new')");
        ConnectWorker worker = new ConnectWorker(scene, JavaProgram.of("debezium", version));
        Program first = worker.start();
        worker.addSource(
                """
                connector.class=io.debezium.connector.postgresql.PostgresConnector
                database.hostname=127.0.0.1
                database.port=%s
                database.user=admin
                database.dbname=shop
                plugin.name=pgoutput
                topic.prefix=shop
                transforms=id
                transforms.id.type=org.apache.kafka.connect.transforms.ExtractField$Key
                transforms.id.field=id
                """
                        .formatted(
                                URI.create(database.url().substring("jdbc:".length())).getPort()));
        Topic orders = scene.follow("shop.public.orders");
        orders.awaitKeys(1);
        Feed feed =
                scene.own(
                        new Feed(key ->
                                database.execute(
                                        "INSERT INTO orders VALUES ("
                                                + key
                                                + ", 'new') ON CONFLICT DO NOTHING")));
        orders.awaitKeys(feed.ahead());
        scene.killLeader(orders, scene.name);
        orders.awaitKeys(feed.ahead());
        first.kill();
        worker.start();
        orders.awaitKeys(feed.ahead());
        int count = feed.stop();
        orders.awaitKeys(count);
        Promise.EXACTLY_ONCE.check(orders.readAll(), count);

        database.execute(
                "UPDATE orders SET state = 'paid' WHERE id = 0; DELETE FROM orders WHERE id = 0");
        scene.await("a tombstone", () -> orders.poll().getLast().value() == null);
        assertThat(orders.readAll())
                .filteredOn(row -> row.key() == 0)
                .map(Row::value)
                .satisfiesExactly(
                        snapshot -> assertThat(snapshot).contains("op=r", "state=new"),
                        update -> assertThat(update).contains("op=u", "state=paid"),
                        delete -> assertThat(delete).contains("op=d"),
                        tombstone -> assertThat(tombstone).isNull());
    }

    private static TestDatabase logicalDatabase() throws Exception {
        TestDatabase database = TestDatabase.shared("postgres");
        try (Connection admin = database.connect("admin");
                Statement statement = admin.createStatement()) {
            statement.execute("ALTER SYSTEM SET wal_level = logical");
        }
        database.kill();
        database.restart();
        return database;
    }
}
