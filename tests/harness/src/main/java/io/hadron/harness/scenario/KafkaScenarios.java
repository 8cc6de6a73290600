package io.hadron.harness.scenario;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Plays other scenarios with Kafka's Java client. F201 is F01 with that load, and so on. */
final class KafkaScenarios {
    private static final int FIRST = 200;
    private static final Set<String> ORIGINALS =
            Set.of("F01", "F06", "F20", "F21", "F60", "F61", "F62", "F63", "F66", "F68");

    private KafkaScenarios() {}

    static List<Scenario> twinsOf(List<Scenario> scenarios) {
        return scenarios.stream()
                .filter(each -> ORIGINALS.contains(each.id()))
                .map(KafkaScenarios::twin)
                .toList();
    }

    /** Returns the id of the scenario whose script runs under this id. */
    static String original(String id) {
        return ORIGINALS.stream().filter(each -> twinId(each).equals(id)).findAny().orElse(id);
    }

    private static String twinId(String id) {
        return "F" + (FIRST + Integer.parseInt(id.substring(1)));
    }

    private static Scenario twin(Scenario original) {
        Scenario.Script script =
                trial -> {
                    trial.speakKafka();
                    Objects.requireNonNull(original.script()).play(trial);
                };
        return new Scenario(
                twinId(original.id()),
                original.id() + " with Kafka's client: " + original.what(),
                original.checks(),
                original.rounds(),
                original.needs(),
                script,
                "");
    }
}
