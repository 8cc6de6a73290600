package io.hadron.harness.scenario;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A scenario of the harness.
 *
 * @param id for instance F01
 * @param what description in a few words
 * @param checks rules that must hold; see docs/reliability/README.md
 * @param rounds number of rounds in a full run
 * @param needs requirements on the machine
 * @param script the code to run; null = the scenario runs elsewhere, or does not exist yet
 * @param elsewhere where the scenario runs instead, or why it does not exist
 */
public record Scenario(
        String id,
        String what,
        String checks,
        int rounds,
        List<Need> needs,
        @Nullable Script script,
        String elsewhere) {
    /** The code of a scenario. Reports problems to the trial. */
    @FunctionalInterface
    public interface Script {
        void play(Trial trial) throws Exception;
    }

    public Scenario {
        needs = List.copyOf(needs);
    }

    static Scenario of(
            String id, String what, String checks, int rounds, Script script, Need... needs) {
        return new Scenario(id, what, checks, rounds, List.of(needs), script, "");
    }

    static Scenario elsewhere(String id, String what, String checks, String where) {
        return new Scenario(id, what, checks, 0, List.of(), null, where);
    }

    /** Returns why the scenario cannot run on this machine; null = it can. */
    public @Nullable String obstacle() {
        if (script == null) {
            return elsewhere;
        }
        for (Need need : needs) {
            String missing = need.missing();
            if (missing != null) {
                return missing;
            }
        }
        return null;
    }
}
