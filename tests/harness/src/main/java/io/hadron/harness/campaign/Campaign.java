package io.hadron.harness.campaign;

import io.hadron.harness.scenario.RecordedRun;
import io.hadron.harness.scenario.Result.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A check that the continuous build leaves out. It runs in a process of its own. */
interface Campaign {
    /** The groups that the command line can name. */
    enum Group {
        HARNESS,
        COMPAT,
        CONTAINERS,
        TESTS,
        KAFKA,
        SIMULATIONS,
        SOAK
    }

    /**
     * The parameters of one run.
     *
     * @param root the project's directory
     * @param folder an empty directory for logs and data
     */
    record Setup(Path root, Path folder, boolean brief, long seed) {
        Path log() {
            return folder.resolve("output.log");
        }

        /** Returns a call of {@code ./hadron}. The caller adds arguments that can hold spaces. */
        ProcessBuilder launcher(String words) {
            var process = new ProcessBuilder(root.resolve("hadron").toString());
            process.command().addAll(List.of(words.split(" ", -1)));
            return process;
        }
    }

    /** The findings of one run, with the meanings that they have in {@link RecordedRun}. */
    record Judgement(
            Verdict verdict, String options, long operations, String outage, List<String> causes) {
        static Judgement brokenOff(String cause) {
            return new Judgement(Verdict.BAD, "", 0, "-", List.of(cause));
        }

        static Judgement unexplained(int exitCode) {
            return brokenOff("the process ended with " + exitCode + ", and no report explains it");
        }
    }

    String name();

    Group group();

    /** Returns the name, and whatever a reader needs to repeat this run. */
    default String title(Setup setup) {
        return name();
    }

    ProcessBuilder process(Setup setup) throws IOException;

    /** Reads the reports of the ended process. A missing report is never good. */
    Judgement judge(Setup setup, int exitCode) throws IOException;
}
