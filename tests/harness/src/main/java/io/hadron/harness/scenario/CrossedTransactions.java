package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Transaction;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.workload.WorkloadSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * F67: the records of two transactions lie in opposite orders in two streams, and the second
 * commits first.
 */
final class CrossedTransactions {
    private static final Duration SOON = Duration.ofSeconds(15);
    private static final String DDL =
            """
            {kind: Stream, metadata: {name: NAME}}
            ---
            {kind: Group, metadata: {name: NAME-skip}, spec: {stream: NAME}}
            ---
            {kind: Group, metadata: {name: NAME-wait}, spec: {stream: NAME, openTransactions: wait}}
            """;

    private CrossedTransactions() {}

    static void play(Trial trial) throws Exception {
        Stage stage =
                trial.stage(
                        ClusterOptions.direct(3), WorkloadSpec.USUAL.withRate(50).withoutGroup());
        try (HadronClient client = stage.cluster().contact().builder().connect()) {
            Map<String, Consumer> groups = new HashMap<>();
            for (String stream : List.of("p", "q")) {
                stage.apply(DDL.replace("NAME", stream));
                for (String group : List.of(stream + "-skip", stream + "-wait")) {
                    groups.put(group, client.subscription(stream).group(group).open());
                }
            }
            for (int round = 0; round < trial.rounds(); round++) {
                Transaction one = client.begin();
                Transaction two = client.begin();
                one.publish("p", Event.record("", "1")).offset();
                two.publish("p", Event.record("", "2")).offset();
                two.publish("q", Event.record("", "2")).offset();
                one.publish("q", Event.record("", "1")).offset();
                two.commit();
                expect(trial, groups, Map.of("p-skip", "2", "q-skip", "2", "q-wait", "2"));
                trial.expect(
                        groups.values().stream()
                                .allMatch(group -> group.poll(Duration.ZERO) == null),
                        "T-B: a group got a record before its turn");
                one.commit();
                expect(
                        trial,
                        groups,
                        Map.of("p-skip", "1", "q-skip", "1", "q-wait", "1", "p-wait", "12"));
            }
        }
        stage.finish();
    }

    private static void expect(
            Trial trial, Map<String, Consumer> groups, Map<String, String> next) {
        next.forEach((group, values) -> {
            for (int i = 0; i < values.length(); i++) {
                Delivery message =
                        Objects.requireNonNull(
                                Objects.requireNonNull(groups.get(group)).poll(SOON),
                                group + " got nothing");
                trial.expect(
                        Objects.requireNonNull(message.value())[0] == values.charAt(i),
                        "T-C: " + group + " got " + message + " out of order");
                message.ack();
            }
        });
    }
}
