package io.hadron.harness.campaign;

import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Runs the process of a campaign to its end. */
final class CampaignProcess {
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** The exit codes after SIGHUP, SIGINT and SIGTERM. */
    private static final Set<Integer> STOPPED = Set.of(129, 130, 143);

    private CampaignProcess() {}

    /**
     * Returns the findings. A process that exceeds the limit is ended, and counts as bad.
     *
     * @throws InterruptedException if the user stopped the process, which then has no verdict
     */
    static Campaign.Judgement run(Campaign campaign, Campaign.Setup setup, Duration limit)
            throws IOException, InterruptedException {
        FileTrees.delete(setup.folder());
        Files.createDirectories(setup.folder());
        ProcessBuilder builder = campaign.process(setup);
        // A verdict belongs to the code that was built at the start.
        builder.environment().put("HADRON_NO_BUILD", "1");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(setup.log().toFile()).start();
        process.getOutputStream().close();
        var atExit = new Thread(() -> end(process), "end-campaign");
        Runtime.getRuntime().addShutdownHook(atExit);
        boolean ended = process.waitFor(limit);
        if (!ended) {
            end(process);
        }
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            throw new InterruptedException(campaign.name() + " was stopped");
        }
        if (!ended) {
            return Campaign.Judgement.brokenOff("no end within " + limit.toSeconds() + " s");
        }
        if (STOPPED.contains(process.exitValue())) {
            throw new InterruptedException(campaign.name() + " was stopped");
        }
        return campaign.judge(setup, process.exitValue());
    }

    private static void end(Process process) {
        // Nodes that outlive their parent are no longer its descendants.
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        try {
            process.waitFor(GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
