package io.hadron.harness.scenario;

import java.util.Map;
import java.util.TreeMap;

/**
 * The options of a run.
 *
 * @param rounds number of rounds
 * @param nodes number of nodes, for scenarios that do not fix it
 * @param brief whether to use short pauses
 * @param seed seed of all random choices
 * @param image container image of the nodes; empty = the nodes are processes
 * @param settings environment variables of every node; they take precedence over those of the
 *     scenario
 * @param secure whether every cluster requires TLS and tokens
 * @param released whether the nodes begin with the latest released version
 */
public record TrialOptions(
        int rounds,
        int nodes,
        boolean brief,
        long seed,
        String image,
        Map<String, String> settings,
        boolean secure,
        boolean released) {
    public TrialOptions {
        settings = Map.copyOf(settings);
    }

    /** Creates options that leave the security of a cluster to the scenario. */
    public TrialOptions(
            int rounds,
            int nodes,
            boolean brief,
            long seed,
            String image,
            Map<String, String> settings) {
        this(rounds, nodes, brief, seed, image, settings, false, false);
    }

    /** Returns the options as arguments of the command. */
    String words() {
        var words = new StringBuilder("--rounds " + rounds + " --nodes " + nodes);
        words.append(brief ? " --brief" : "");
        words.append(secure ? " --secure" : "");
        words.append(released ? " --released" : "");
        words.append(image.isEmpty() ? "" : " --image " + image);
        new TreeMap<>(settings)
                .forEach((name, value) ->
                        words.append(" --set ").append(name).append('=').append(value));
        return words.append(" --seed ").append(seed).toString();
    }
}
