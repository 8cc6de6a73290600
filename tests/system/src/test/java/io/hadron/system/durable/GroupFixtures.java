package io.hadron.system.durable;

import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.core.survival.Fate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** The state of consumer groups. */
final class GroupFixtures {
    private static final String GROUP = "/groups/default/$";

    private GroupFixtures() {}

    /** The group has seen a key, so that it needs the key's tombstone. */
    private static void create(User user, String fields) {
        user.stream();
        user.apply("Group", "$", "stream: $, " + fields);
        user.publish("seen");
        take(user);
    }

    private static String take(User user) {
        JsonNode message = user.receive(GROUP);
        user.settle(message, "'ack':true");
        return message.get("value").asText();
    }

    /** Returns the values up to a new record, and all that were due before it. */
    private static List<String> drain(User user) {
        user.publish("new");
        List<String> values = new ArrayList<>();
        while (!values.contains("new")) {
            values.add(take(user));
        }
        return values;
    }

    private static Fate loss(User user) {
        until(() ->
                user.admin().group(user.name).partitions().getFirst().totals().skipped()
                                + user.admin().missedTombstones(user.name)
                        > 0);
        return Fate.REPORTED;
    }

    static Callable<Fate> groupProgress(User user) {
        create(user, "ordering: key");
        user.publish("a");
        JsonNode open = user.receive(GROUP);
        user.settle(open, "'extend':'1h'");
        user.post("/streams/default/$/records?key=a", "behind a");
        user.publish("b");
        assertThat(take(user)).isEqualTo("b");
        user.settle(open, "'retryAfter':'0s'");
        user.lateWork = () -> drain(user);
        return () -> {
            if (user.values("$").isEmpty()) {
                assertThat(drain(user)).containsExactly("new");
                return loss(user);
            }
            assertThat(List.of(take(user), take(user))).containsExactly("a", "behind a");
            assertThat(drain(user)).containsExactly("new");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> delays(User user) {
        create(user, "");
        long due = user.publish("due", "after=1h").get("offset").asLong();
        long cancelled = user.publish("cancelled", "after=1h").get("offset").asLong();
        drain(user);
        user.admin().cancelDelayed(user.name, 0, cancelled);
        return () -> {
            assertThat(drain(user)).containsExactly("new");
            if (!user.values("$").contains("due")) {
                return loss(user);
            }
            assertThat(user.admin().delayed(user.name, 10))
                    .extracting(DelayedMessage::offset)
                    .containsExactly(due);
            return Fate.KEPT;
        };
    }

    static Callable<Fate> nackDelays(User user) {
        create(user, "");
        user.publish("a");
        user.settle(user.receive(GROUP), "'retryAfter':'1h'");
        return () -> {
            if (drain(user).contains("a")) {
                return Fate.AFRESH;
            }
            if (!user.values("$").contains("a")) {
                return loss(user);
            }
            assertThat(user.admin().group(user.name).partitions().getFirst().counts().waiting())
                    .isOne();
            return Fate.KEPT;
        };
    }

    static Callable<Fate> groupPauses(User user) {
        create(user, "");
        user.admin().pause(user.name);
        return () -> {
            until(() -> user.admin().group(user.name).isComplete());
            assertThat(user.admin().group(user.name).paused()).isTrue();
            user.admin().resume(user.name);
            assertThat(drain(user)).containsExactly("new");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> deadLetters(User user) {
        user.stream();
        user.apply("Stream", "$-input", "");
        user.apply("Group", "$", "stream: $-input, deadLetter: $");
        user.post("/streams/default/$-input/records", "a");
        user.settle(user.receive(GROUP), "'reject':'bad'");
        until(() -> user.values("$").size() == 1 && hasSentLetters(user));
        return () -> StreamFixtures.fateOf(user.values("$"), "a");
    }

    private static boolean hasSentLetters(User user) {
        return user.admin().group(user.name).partitions().getFirst().counts().deadLettering() == 0;
    }

    /** The first letter comes after the first copy, which therefore lacks the stream. */
    static Callable<Fate> ownLetters(User user) {
        create(user, "");
        user.laterChange =
                () -> {
                    user.publish("a");
                    user.settle(user.receive(GROUP), "'reject':'bad'");
                    until(() -> user.get("/dlq/default/$").size() == 1 && hasSentLetters(user));
                };
        return () -> {
            until(() -> user.admin().group(user.name).isComplete());
            assertThat(user.get("/dlq/default/$").findValuesAsText("value")).containsExactly("a");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> redriveMarks(User user) {
        var _ = deadLetters(user);
        user.laterChange = () -> user.run("dlq redrive $");
        return () -> {
            user.run("dlq redrive $");
            assertThat(user.values("$-input")).containsExactly("a", "a");
            return Fate.KEPT;
        };
    }
}
