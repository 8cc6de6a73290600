package io.hadron.operations.deadletter;

import io.hadron.client.HadronClient;
import io.hadron.operations.Call;
import io.hadron.operations.LocalCall;
import io.hadron.operations.group.NextMessage;
import io.hadron.operations.group.Verdict;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A caller who rejects messages, and runs the commands on dead letters. */
record LetterDesk(HadronClient client) implements Call {
    /** Settles a group's next message, and returns its value. */
    String next(String group, Verdict verdict) {
        try (NextMessage next = new NextMessage(this, "default/" + group)) {
            var message = next.take(timeout());
            String value = String.valueOf(message.valueText());
            next.settle(message, verdict);
            return value;
        }
    }

    String reject(String group) {
        return next(group, new Verdict.Reject("no"));
    }

    LetterOwner owner(String name) {
        return LetterOwner.find(this, LocalCall.NAMES, name);
    }

    List<String> show(String name) {
        List<String> values = new ArrayList<>();
        DeadLetterOperations.show(
                this, owner(name), 100, letter -> values.add(String.valueOf(letter.value())));
        return values;
    }

    long redrive(String name) {
        RedriveOrder all = new RedriveOrder(null, 100, List.of(), null, "", false);
        return DeadLetterOperations.redrive(this, owner(name), all, Allowance.unlimited())
                .json()
                .redriven();
    }

    long purge(String name) {
        return DeadLetterOperations.purge(this, owner(name), _ -> {}).purged();
    }

    /** Returns name, letters and those to redrive, as the console and the findings get them. */
    List<String> list() {
        return DeadLetterOperations.poll(this, "", admin().groups("")).stream()
                .map(row -> row.owner() + " " + row.records() + " " + row.toRedrive())
                .toList();
    }

    @Override
    public Duration timeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {}
}
