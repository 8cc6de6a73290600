package io.hadron.harness.campaign;

import io.hadron.harness.scenario.Catalog;
import io.hadron.harness.scenario.Need;
import io.hadron.harness.scenario.RecordedRun;
import io.hadron.harness.scenario.Result.Verdict;
import io.hadron.harness.scenario.ResultFile;
import io.hadron.harness.scenario.Scenario;
import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A scenario of the harness, with nodes in processes or in containers. */
record ScenarioCampaign(String id, Campaign.Group group) implements Campaign {
    static List<Campaign> all() {
        List<Campaign> all = new ArrayList<>();
        for (Scenario scenario : Catalog.all()) {
            if (scenario.script() != null) {
                boolean upgrades = scenario.needs().contains(Need.HISTORY);
                all.add(
                        new ScenarioCampaign(
                                scenario.id(), upgrades ? Group.COMPAT : Group.HARNESS));
            }
        }
        Catalog.IN_CONTAINERS.stream()
                .sorted()
                .forEach(id -> all.add(new ScenarioCampaign(id, Group.CONTAINERS)));
        return all;
    }

    @Override
    public String name() {
        return group == Group.CONTAINERS ? "containers-" + id : id;
    }

    @Override
    public String title(Setup setup) {
        return name() + " (seed " + setup.seed() + ")";
    }

    @Override
    public ProcessBuilder process(Setup setup) {
        ProcessBuilder process =
                setup.launcher(
                        "harness --scenario "
                                + id
                                + " --seed "
                                + setup.seed()
                                + (setup.brief() ? " --rounds 1 --brief" : "")
                                + (group == Group.CONTAINERS ? " --image hadron:latest" : ""));
        Path folder = setup.folder();
        process.command()
                .addAll(
                        List.of(
                                "--out",
                                folder.toString(),
                                "--work",
                                folder.resolve("data").toString()));
        return process;
    }

    @Override
    public Judgement judge(Setup setup, int exitCode) throws IOException {
        RecordedRun run = new ResultFile(setup.folder()).read().get(id);
        if (run == null || (run.verdict() == Verdict.GOOD && exitCode != 0)) {
            return Judgement.unexplained(exitCode);
        }
        if (run.verdict() != Verdict.BAD) {
            // The stores of all scenarios together take many gigabytes.
            FileTrees.delete(setup.folder().resolve("data"));
        }
        return new Judgement(
                run.verdict(), run.options(), run.operations(), run.outage(), run.causes());
    }
}
