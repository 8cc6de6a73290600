package io.hadron.system.durable;

import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Transaction;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import io.hadron.proto.batch.WorkIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** The state of streams and schedules. */
final class StreamFixtures {

    private StreamFixtures() {}

    static Callable<Fate> records(User user) {
        user.stream();
        long offset =
                user.scene.dense
                        ? publishBehindDeleted(user)
                        : user.publish("a").get("offset").asLong();
        user.lateWork = () -> user.publish("late");
        return () -> {
            assertThat(user.records("$"))
                    .allMatch(record -> record.get("offset").asLong() == offset);
            Fate fate = fateOf(user.values("$"), "a");
            assertThat(user.publish("new").get("offset").asLong()).isGreaterThan(offset);
            return fate;
        };
    }

    static Callable<Fate> tieredRecords(User user) {
        user.stream();
        long offset = user.publish("a").get("offset").asLong();
        String compact = user.scene.hazard == Hazard.COMPACTION ? "compact: true, " : "";
        user.apply("Stream", "$", "retention: {" + compact + "local: {time: 1s}}");
        user.awaitTiered();
        return () -> {
            assertThat(user.records("$"))
                    .allMatch(record -> record.get("offset").asLong() == offset);
            Fate fate = fateOf(user.values("$"), "a");
            assertThat(user.publish("new").get("offset").asLong()).isGreaterThan(offset);
            return fate;
        };
    }

    /** Deletions before and after the first copy end inside the batch of the record that stays. */
    private static long publishBehindDeleted(User user) {
        user.client()
                .inTransaction(tx ->
                        List.of("x", "y", "a")
                                .forEach(key -> tx.publish(user.name, Event.record(key, key))));
        // A later trim does not reach a mirror.
        long first = user.scene.hazard == Hazard.LINK ? 2 : 1;
        until(() -> user.admin().trim(user.name, 0, first) == first);
        user.laterChange = () -> user.admin().trim(user.name, 0, 2);
        return 2;
    }

    static Fate fateOf(List<String> values, String... all) {
        if (values.isEmpty()) {
            return Fate.DELETED;
        }
        assertThat(values).containsExactly(all);
        return Fate.KEPT;
    }

    static Callable<Fate> transactions(User user) {
        user.stream();
        try (Transaction dropped = user.client().begin()) {
            dropped.publish(user.name, Event.record("x", "rolled back"));
        }
        user.client()
                .inTransaction(tx -> {
                    tx.publish(user.name, Event.record("a", "a"));
                    tx.publish(user.name, Event.record("b", "b"));
                });
        until(() -> user.values("$").size() == 2);
        return () -> fateOf(user.values("$"), "a", "b");
    }

    static Callable<Fate> ids(User user) {
        user.stream("type: OutTable");
        JsonNode first = user.publish("a", "id=a");
        user.lateWork = () -> user.publish("late", "id=late");
        return () -> {
            JsonNode again = user.publish("a", "id=a");
            assertThat(again.get("duplicate").asBoolean()).isTrue();
            assertThat(again.get("offset")).isEqualTo(first.get("offset"));
            assertThat(user.publish("late", "id=late").get("duplicate").asBoolean()).isFalse();
            return Fate.KEPT;
        };
    }

    static Callable<Fate> deletedIds(User user) {
        Callable<Fate> look = ids(user);
        user.trim();
        return look;
    }

    /** A cursor from lost records may be refused, but must not pass the records in their place. */
    static Callable<Fate> cursors(User user) {
        user.stream();
        user.publish("a");
        List<String> cursors = new ArrayList<>(List.of(cursorAtEnd(user)));
        user.lateWork =
                () -> {
                    IntStream.range(0, 8).forEach(i -> user.publish("late" + i));
                    cursors.add(cursorAtEnd(user));
                };
        return () -> {
            List<String> keys = IntStream.range(0, 16).mapToObj(i -> "new" + i).toList();
            keys.forEach(user::publish);
            List<Fate> fates = cursors.stream().map(cursor -> readOn(user, cursor, keys)).toList();
            return fates.getFirst();
        };
    }

    private static String cursorAtEnd(User user) {
        return user.send("GET", "/streams/default/$/records?last=1", "")
                .headers()
                .firstValue("Hadron-Follow")
                .orElseThrow();
    }

    private static Fate readOn(User user, String cursor, List<String> keys) {
        var answer = user.send("GET", User.recordsOf("$") + "&cursor=" + cursor, "");
        if (answer.statusCode() == 409) {
            return Fate.REPORTED;
        }
        assertThat(user.records(answer, "$").findValuesAsText("key")).isEqualTo(keys);
        return Fate.KEPT;
    }

    /**
     * One schedule has had its event, which is deleted. The other was paused with a time overdue.
     */
    static Callable<Fate> schedules(User user) {
        if (user.scene.hazard == Hazard.COMPACTION) {
            user.stream();
            user.apply("Schedule", "$", "cron: '@yearly', stream: $");
        }
        OldSchedules.create(user, "$-done", "$-paused");
        until(() -> user.values("$").size() == 1);
        user.trim();
        user.publish("a");
        user.scene.exposed.put(user.name, "");
        List<String> ids = new ArrayList<>();
        user.lateWork = () -> ids.add(resumedEvent(user));
        return () -> {
            until(() -> status(user, "$-done").path("state").asText().equals("waiting"));
            assertThat(status(user, "$-done").hasNonNull("last")).isTrue();
            assertThat(status(user, "$-paused").path("paused").asBoolean()).isTrue();
            ids.add(resumedEvent(user));
            assertThat(Set.copyOf(ids)).hasSize(1);
            assertThat(user.records("$").findValuesAsText("ce_source"))
                    .containsExactly(user.own("/schedules/default/$-paused"));
            return Fate.KEPT;
        };
    }

    private static JsonNode status(User user, String schedule) {
        return Scene.attempt(user.scene.node, user.own("describe schedule " + schedule), "")
                .json()
                .path("status");
    }

    /** Returns the id of the event's work. */
    private static String resumedEvent(User user) {
        user.run("schedule resume $-paused");
        until(() -> user.records("$").findValue(WorkIds.HEADER) != null);
        assertThat(user.values("$").getLast()).contains("\"skipped\":2");
        return user.records("$").findValuesAsText(WorkIds.HEADER).getLast().split("\\.", -1)[0];
    }
}
