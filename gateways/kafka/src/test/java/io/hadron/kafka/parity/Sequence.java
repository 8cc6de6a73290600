package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;

/** The calls of one seed. Each goes to both brokers, and Kafka's answer decides how it goes on. */
final class Sequence {
    /** Ends a sequence when the brokers' states may no longer be equal. */
    static final class Parted extends RuntimeException {}

    final Dice dice;
    final List<String> transcript = new ArrayList<>();

    private final BothBrokers both;
    private final int seed;
    private final String prefix;
    private final Identities identities = new Identities();

    Sequence(BothBrokers both, int seed, int attempt) {
        prefix = "s" + seed + "-" + attempt + "-";
        this.both = both;
        this.seed = seed;
        dice = new Dice(seed);
    }

    /** Returns a name that no other sequence uses. */
    String name(String suffix) {
        return prefix + suffix;
    }

    int version(ApiKeys key) {
        return version(key, key.oldestVersion(), both.latest(key));
    }

    int version(ApiKeys key, int oldest, int latest) {
        return oldest + dice.below(Math.min(latest, both.latest(key)) - oldest + 1);
    }

    /** Sends a request in a random version. See {@link Call#object} for the fields. */
    JsonNode call(ApiKeys key, String fields, Object... values) {
        return call(Call.of(key, version(key), fields, values));
    }

    JsonNode call(Call call) {
        return call(call, _ -> {});
    }

    /** Compares the answers after {@code focus} has edited each. */
    JsonNode call(Call call, Consumer<JsonNode> focus) {
        return compare(
                call,
                side -> {
                    JsonNode answer =
                            side.ask(side == both.kafka ? call : identities.forHadron(call));
                    focus.accept(answer);
                    return answer;
                });
    }

    /** Compares the results of a dialogue with each broker, and returns Kafka's. */
    JsonNode compare(Call call, Function<BrokerSide, JsonNode> dialogue) {
        transcript.add(call.toString());
        JsonNode kafka = dialogue.apply(both.kafka);
        JsonNode hadron = dialogue.apply(both.hadron);
        transcript.add("  Kafka  " + kafka);
        transcript.add("  Hadron " + hadron);
        both.calls.merge(call.key(), 1, Integer::sum);
        List<Mismatch> found = AnswerComparison.of(call, identities, kafka, hadron);
        found.forEach(this::judge);
        if (found.stream().anyMatch(Mismatch::partsTheStates)) {
            throw new Parted();
        }
        return kafka;
    }

    private void judge(Mismatch mismatch) {
        for (Difference difference : Difference.values()) {
            if (difference.allows(mismatch)) {
                both.seen.add(difference);
                return;
            }
        }
        transcript.add("  DIFFERS " + mismatch);
        String kind =
                mismatch.place()
                        + (mismatch.path().endsWith("errorCode")
                                ? mismatch.kafka() + "/" + mismatch.hadron()
                                : "");
        both.faults.putIfAbsent(
                kind, "seed " + seed + ": " + mismatch + "\n    " + mismatch.call());
    }

    /** Sends a change of the metadata, and waits until it is in force. */
    void change(ApiKeys key, String fields, Object... values) {
        if (Call.succeeded(call(key, fields, values))) {
            both.awaitMetadata();
        }
    }

    /** Repeats a call until each broker has given the wanted answer. */
    void await(Call call, Predicate<JsonNode> wanted) {
        both.kafka.await(call, wanted);
        both.hadron.await(identities.forHadron(call), wanted);
    }

    /** Returns a focus that drops the objects of other sequences from a list. */
    Consumer<JsonNode> own(String list, String nameField) {
        return answer ->
                ((ArrayNode) answer.findValue(list))
                        .removeIf(each -> {
                            String name = each.path(nameField).asText();
                            return name.matches("s\\d+-.*") && !name.startsWith(prefix);
                        });
    }
}
