package io.hadron.harness.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates how long scenarios take on an otherwise idle machine. */
public final class Lengths {
    /** Time to start a cluster and to check the results at the end. */
    private static final int FRAME_SECONDS = 15;

    /**
     * The duration of one round in seconds.
     *
     * @param brief duration with short pauses
     * @param more additional time with full pauses
     */
    private record Round(int brief, int more) {}

    private static final Map<String, Round> ROUNDS =
            Map.ofEntries(
                    round("F01", 6, 0),
                    round("F04", 14, 0),
                    round("F05", 13, 0),
                    round("F06", 11, 23),
                    round("F11", 38, 1),
                    round("F12", 25, 0),
                    round("F13", 9, 0),
                    round("F14", 7, 0),
                    round("F15", 8, 0),
                    round("F20", 12, 0),
                    round("F21", 12, 5),
                    round("F22", 17, 0),
                    round("F23", 33, 0),
                    round("F24", 35, 0),
                    round("F25", 30, 0),
                    round("F26", 7, 0),
                    round("F27", 30, 0),
                    round("F28", 19, 5),
                    round("F29", 21, 0),
                    round("F30", 45, 0),
                    round("F31", 45, 0),
                    round("F32", 28, 0),
                    round("F40", 8, 0),
                    round("F41", 19, 5),
                    round("F42", 40, 10),
                    round("F44", 22, 0),
                    round("F45", 37, 0),
                    round("F47", 12, 0),
                    round("F48", 23, 0),
                    round("F60", 10, 0),
                    round("F61", 10, 0),
                    round("F62", 2, 0),
                    round("F63", 5, 0),
                    round("F65", 30, 590),
                    round("F66", 15, 0),
                    round("F67", 1, 0),
                    round("F68", 20, 0),
                    round("F75", 14, 0),
                    round("F76", 14, 0),
                    round("F78", 45, 75),
                    round("F79", 14, 0),
                    round("F80", 2, 0),
                    round("F81", 8, 0),
                    round("F82", 12, 0),
                    round("F83", 8, 0),
                    round("F84", 30, 60),
                    round("F85", 27, 0),
                    round("F86", 4, 4),
                    round("F87", 10, 5),
                    round("F88", 11, 0),
                    round("F90", 60, 0),
                    round("F91", 20, 0),
                    round("F96", 26, 0),
                    round("F97", 55, 20),
                    round("F98", 30, 0),
                    round("F99", 40, 40),
                    round("F100", 20, 100),
                    round("F101", 10, 0),
                    round("F102", 60, 0),
                    round("F103", 166, 0),
                    round("F104", 35, 10),
                    round("F105", 75, 0),
                    round("F106", 36, 0),
                    round("F107", 90, 180),
                    round("F108", 60, 0),
                    round("F109", 100, 20),
                    round("F110", 75, 0),
                    round("F115", 100, 20),
                    round("F116", 60, 0),
                    round("F117", 90, 0),
                    round("F118", 60, 0),
                    round("F119", 60, 0),
                    round("F120", 60, 0),
                    round("F121", 25, 0),
                    round("F122", 30, 0),
                    round("F123", 30, 0),
                    round("F124", 60, 0),
                    round("F125", 25, 0),
                    round("F126", 35, 0),
                    round("F127", 165, 0),
                    round("F111", 45, 6),
                    round("F112", 105, 15),
                    round("F113", 75, 15),
                    round("F114", 75, 15));

    private Lengths() {}

    private static Map.Entry<String, Round> round(String id, int brief, int more) {
        return Map.entry(id, new Round(brief, more));
    }

    /** Returns the duration of a scenario with its full number of rounds; null = unknown. */
    static @Nullable Duration of(Scenario scenario, boolean brief) {
        Round round = ROUNDS.get(KafkaScenarios.original(scenario.id()));
        if (round == null) {
            return null;
        }
        int seconds = round.brief() + (brief ? 0 : round.more());
        return Duration.ofSeconds(FRAME_SECONDS + (long) scenario.rounds() * seconds);
    }

    /** Returns the duration of several scenarios as text. */
    public static String total(List<Scenario> scenarios) {
        return "about %d minutes, %d with --brief"
                .formatted(minutes(scenarios, false), minutes(scenarios, true));
    }

    private static long minutes(List<Scenario> scenarios, boolean brief) {
        Duration sum = Duration.ZERO;
        for (Scenario scenario : scenarios) {
            Duration one = of(scenario, brief);
            sum = one == null ? sum : sum.plus(one);
        }
        return sum.toMinutes();
    }
}
