package io.hadron.bench.compare;

import io.hadron.core.cluster.state.AccessLimits;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options for the loads of {@code bench access} or {@code bench http}. */
final class AccessSettings {
    @Option(names = "--pairs", description = "Measured pairs of loads (${DEFAULT-VALUE}).")
    int pairs = 6;

    @Option(
            names = "--warm-pairs",
            description =
                    "Pairs before the measured ones; Kafka gets twice as many (${DEFAULT-VALUE}).")
    int warmPairs = 3;

    @Option(
            names = "--records",
            description =
                    "Records of a load in batches; single requests are an eighth (${DEFAULT-VALUE}).")
    int records = 400_000;

    @Option(
            names = "--seconds",
            description = "Length of a load at a fixed rate (${DEFAULT-VALUE}).")
    int seconds = 10;

    @Option(
            names = "--tokens",
            description = "Number of tokens; a hundred share a role (${DEFAULT-VALUE}).")
    int tokens = AccessLimits.MAX_SECRETS;

    @Option(names = "--no-sync", description = "Let Hadron acknowledge without a sync, like Kafka.")
    boolean noSync;

    void check(CommandLine command) {
        check(command, "--pairs", pairs, 1, 1_000);
        check(command, "--warm-pairs", warmPairs, 0, 1_000);
        check(command, "--records", records, 1_000, 100_000_000);
        check(command, "--seconds", seconds, 1, 60);
        check(command, "--tokens", tokens, 100, AccessLimits.MAX_SECRETS);
    }

    private static void check(CommandLine command, String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new ParameterException(command, option + " must be " + min + " to " + max);
        }
    }
}
