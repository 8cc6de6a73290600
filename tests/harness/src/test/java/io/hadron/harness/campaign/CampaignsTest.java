package io.hadron.harness.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.harness.scenario.RecordedRun;
import io.hadron.harness.scenario.Result.Verdict;
import io.hadron.harness.scenario.ResultFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the project's own campaigns without running them. */
class CampaignsTest {
    private static final Path ROOT = Path.of("../..");

    @TempDir private Path folder;

    @Test
    void eachHasItsOwnNameAndInheritedTagsCount() throws IOException {
        assertThat(CampaignMain.all(ROOT))
                .map(Campaign::name)
                .doesNotHaveDuplicates()
                .contains("F45", "F108", "containers-F01", "AllClientsTest", "JoinTest")
                .contains("WorkerKillsOnOneNodeTest", "simulate-pipelines", "soak")
                .doesNotContain("F02", "WorkerKills", "CampaignsTest");
    }

    @Test
    void theCoreIsBriefAndHasEverySimulation() throws IOException {
        var core = CampaignRequest.parse("--core");
        assertThat(core.brief).isTrue();
        assertThat(core.choose(CampaignMain.all(ROOT)))
                .containsAll(SimulationCampaign.all())
                .map(Campaign::name)
                .contains("F01", "F124")
                .doesNotContain("soak", "AllClientsTest");
    }

    @Test
    void aSimulationNamesTheSeedsThatItPlays() {
        var simulation = new SimulationCampaign("plain", "", 300, 20_000);
        var setup = new Campaign.Setup(ROOT, folder, true, 5_000);
        assertThat(simulation.title(setup)).isEqualTo("simulate-plain (seeds 5000 to 5299)");
        assertThat(simulation.process(setup).command()).endsWith("300", "--from", "5000");
    }

    @Test
    void theManualShowsTheStoredResults() throws IOException {
        assertThat(CampaignPages.render(ROOT, CampaignMain.all(ROOT)))
                .isNotEmpty()
                .allSatisfy((page, text) ->
                        assertThat(page).as("run .ci/campaigns --pages").hasContent(text));
    }

    @Test
    void thePausesOfTheUsualFaultsDoNotHideALongerOne() throws IOException {
        var results = new ResultFile(folder.resolve(CampaignPages.FOLDER));
        results.put(paused("F01", "10 / 20 / 30 ms"));
        results.put(paused("F04", "700 / 800 / 900 ms"));
        results.put(paused("F05", "10 / 20 / 4000 ms"));
        CampaignPages.write(folder, ScenarioCampaign.all());

        assertThat(folder.resolve(CampaignPages.FOLDER).resolve("harness.md"))
                .content()
                .containsPattern("F01 .* 30 ms")
                .containsPattern("F05 .* 4,000 ms")
                .doesNotContain("F04");
    }

    private static RecordedRun paused(String name, String outage) {
        return new RecordedRun(
                name,
                Verdict.GOOD,
                "v1",
                "2020-01-01T00:00:00Z",
                1,
                true,
                1,
                "",
                1,
                outage,
                List.of());
    }

    @Test
    void aProcessWithoutAReportIsBad() throws IOException {
        var setup = new Campaign.Setup(ROOT, folder, true, 1);
        for (Campaign campaign : CampaignMain.all(ROOT)) {
            int exitCode = campaign instanceof SimulationCampaign ? 1 : 0;
            assertThat(campaign.judge(setup, exitCode).verdict()).isEqualTo(Verdict.BAD);
        }
    }

    @Test
    void aClassIsGoodOnlyIfAllItsTestsPassed() throws IOException {
        assertThat(verdict("", 0)).isEqualTo(Verdict.GOOD);
        assertThat(verdict("", 137)).isEqualTo(Verdict.BAD);
        assertThat(verdict("<skipped>needs kcat</skipped>", 0)).isEqualTo(Verdict.SKIPPED);
        assertThat(verdict("<failure>lost</failure>", 0)).isEqualTo(Verdict.BAD);
        assertThat(verdict("<error>thrown</error>", 0)).isEqualTo(Verdict.BAD);
    }

    @Test
    void aCauseHasTheWholeMessageWithoutTheStack() throws IOException {
        String trace = "AssertionError: \nexpected: 3\n but was: 2\n\tat Some.test(Some.java:1)";
        assertThat(judge("<failure>" + trace + "</failure>", 1).causes())
                .containsExactly("second(): AssertionError: expected: 3 but was: 2");
    }

    private Verdict verdict(String secondTest, int exitCode) throws IOException {
        return judge(secondTest, exitCode).verdict();
    }

    private Campaign.Judgement judge(String secondTest, int exitCode) throws IOException {
        Files.writeString(
                folder.resolve("TEST-junit-jupiter.xml"),
                "<testsuite><testcase/><testcase name='second()'>%s</testcase></testsuite>"
                        .formatted(secondTest));
        var setup = new Campaign.Setup(ROOT, folder, true, 1);
        return new TaggedTests(ROOT, "SomeTest").judge(setup, exitCode);
    }
}
