package io.hadron.harness.campaign;

import io.hadron.harness.scenario.Result.Verdict;
import java.util.List;

/**
 * Many seeds of one mode of the simulator.
 *
 * @param flags the options of {@code ./hadron simulate} that choose the mode
 * @param briefSeeds the number of seeds in a brief run
 */
record SimulationCampaign(String mode, String flags, int briefSeeds, int fullSeeds)
        implements Campaign {
    static List<Campaign> all() {
        return List.of(
                new SimulationCampaign("plain", "", 300, 20_000),
                new SimulationCampaign("two-nodes", "--nodes 2", 200, 10_000),
                new SimulationCampaign("transactions", "--transactions", 100, 10_000),
                new SimulationCampaign("out-table", "--outbox", 50, 5_000),
                new SimulationCampaign("compaction", "--compaction", 50, 5_000),
                new SimulationCampaign("pipelines", "--pipelines", 30, 2_000),
                new SimulationCampaign("kafka", "--kafka", 40, 2_000),
                new SimulationCampaign("kafka-compaction", "--kafka --compaction", 20, 1_000),
                new SimulationCampaign("mirror", "--mirror", 500, 50_000),
                new SimulationCampaign("workflows", "--workflows", 500, 50_000),
                new SimulationCampaign("ledger", "--ledger", 500, 30_000),
                new SimulationCampaign("disasters", "--disasters", 500, 20_000),
                new SimulationCampaign("loops", "--loops", 300, 20_000),
                new SimulationCampaign("schedules", "--schedules", 300, 10_000),
                new SimulationCampaign("dormant", "--dormant", 200, 20_000),
                new SimulationCampaign("tier", "--tier", 500, 20_000),
                new SimulationCampaign("torn", "--torn", 300, 20_000),
                new SimulationCampaign("bulk", "--bulk", 100, 10_000),
                new SimulationCampaign("heal", "--heal", 100, 20_000));
    }

    @Override
    public String name() {
        return "simulate-" + mode;
    }

    @Override
    public Group group() {
        return Group.SIMULATIONS;
    }

    @Override
    public String title(Setup setup) {
        return name()
                + " (seeds "
                + setup.seed()
                + " to "
                + (setup.seed() + seeds(setup) - 1)
                + ")";
    }

    @Override
    public ProcessBuilder process(Setup setup) {
        return setup.launcher("simulate --all " + options(setup));
    }

    @Override
    public Judgement judge(Setup setup, int exitCode) {
        List<String> causes =
                exitCode == 0 ? List.of() : List.of("the simulator ended with " + exitCode);
        return new Judgement(
                causes.isEmpty() ? Verdict.GOOD : Verdict.BAD,
                options(setup),
                seeds(setup),
                "-",
                causes);
    }

    private int seeds(Setup setup) {
        return setup.brief() ? briefSeeds : fullSeeds;
    }

    private String options(Setup setup) {
        return (flags + " --seeds " + seeds(setup) + " --from " + setup.seed()).strip();
    }
}
