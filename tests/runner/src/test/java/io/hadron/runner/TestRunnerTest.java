package io.hadron.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs planted tests in a project of one module. */
@Tag("slow")
class TestRunnerTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String PASSES = "@Test void passes() {}";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Path root;
    private Path classes;
    private Path queue;

    @BeforeEach
    void layOut(@TempDir Path folder) throws IOException {
        root = folder.resolve("my project");
        classes = Files.createDirectories(root.resolve("shop/target/test-classes"));
        queue = Files.createDirectories(root.resolve("shop/target/queue"));
        Files.createDirectories(root.resolve("target"));
        Files.writeString(root.resolve("target/queue-modules"), root.resolve("shop") + "\n");
        Files.writeString(queue.resolve("class-path"), classes + File.pathSeparator + CLASS_PATH);
        Files.writeString(queue.resolve("jvm.args"), "-XX:TieredStopAtLevel=1");
        Files.writeString(queue.resolve("quick.args"), "-Dlane=quick");
    }

    @Test
    void aFailureIsPrintedWholeAndTheOtherClassesRun() throws Exception {
        plant(
                "ATest",
                "@Test void fails() { throw new Error(\"<1>\\n\\0\", new Error(\"why\")); }");
        plant("BTest", "@BeforeAll static void start() { throw new Error(\"port\"); }" + PASSES);
        plant("CTest", PASSES);
        assertThat(run()).isFalse();
        assertThat(printed.toString(UTF_8))
                .contains("failure of ATest.fails", "Caused by: java.lang.Error: why")
                .contains("failure of BTest.(class)", "1 passed, 2 FAILED");
        assertThat(report("quick", "ATest")).contains("failures=\"1\"", "\"&lt;1&gt;&#10;?\"");
    }

    @Test
    void aProcessThatEndsFailsItsTestEvenWithExitCodeZero() throws Exception {
        plant("ATest", "@Test void ends() { System.err.print(\"last words\"); System.exit(0); }");
        plant("BTest", PASSES);
        assertThat(run()).isFalse();
        assertThat(printed.toString(UTF_8))
                .contains("failure of ATest.ends", "exit code 0", "1 passed, 1 FAILED");
        assertThat(queue.resolve("quick-reports/ATest-output.txt")).hasContent("last words");
    }

    @Test
    void aCrashIsReportedWithTheLastLoggedError() throws Exception {
        plant(
                "ATest",
                "@Test void ends() { System.err.print(\"1 ERROR old\\n2 ERROR halting\\nwhy\");"
                        + " System.exit(71); }");
        assertThat(run()).isFalse();
        assertThat(printed.toString(UTF_8)).contains("exit code 71 after ERROR halting | why");
    }

    @Test
    void aProcessThatCannotStartFailsTheRun() throws Exception {
        plant("ATest", PASSES);
        Files.writeString(queue.resolve("jvm.args"), "-XX:+NoSuchFlag");
        assertThat(run("--all")).isFalse();
        assertThat(queue.resolve("all-reports/ATest-output.txt")).content().contains("NoSuchFlag");
    }

    @Test
    void aHangThatIgnoresInterruptsFailsWithAThreadDump() throws Exception {
        plant(
                "ATest",
                "@Test void hangs() { new java.util.concurrent.CompletableFuture<>().join(); }");
        assertThat(run("-Dtest.limit=15")).isFalse();
        assertThat(printed.toString(UTF_8))
                .contains("no test began or ended for 15 s", "at ATest.hangs(");
    }

    @Test
    void theLaneChoosesTagsAndFlagsAndASkipHasItsReason() throws Exception {
        plant(
                "ATest",
                """
                @Test void quick() { Assumptions.abort("lane " + System.getProperty("lane")); }
                @Test @Tag("slow") void slow() { Assertions.assertEquals(7, Integer.getInteger("n")); }
                @Test @Tag(value = "campaign") void campaign() { throw new Error(); }
                @Test @Tag("slow") @Tag("alone") void alone() {}
                """);
        assertThat(run()).isTrue();
        assertThat(report("quick", "ATest")).contains("tests=\"1\"", "message=\"lane quick\"");
        assertThat(queue.resolve("quick-alone-reports")).doesNotExist();

        assertThat(run("--all", "-DexcludedGroups=campaign", "-Dn=7")).isTrue();
        assertThat(report("all", "ATest")).contains("tests=\"2\"", "message=\"lane null\"");
        assertThat(report("all-alone", "ATest")).contains("tests=\"1\"", "name=\"alone\"");
    }

    @Test
    void aRunWithoutTestsFails() throws Exception {
        assertThat(run()).isFalse();
        assertThat(printed.toString(UTF_8)).contains("No test was found");
    }

    private void plant(String name, String body) throws IOException {
        Path source = root.resolve(name + ".java");
        Files.writeString(
                source, "import org.junit.jupiter.api.*; class " + name + "{" + body + "}");
        String[] arguments = {"-proc:none", "-cp", CLASS_PATH, "-d", "" + classes, "" + source};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }

    private boolean run(String... arguments) throws Exception {
        RunOptions options = RunOptions.parse(arguments);
        options.properties().put("test.forks", "1");
        var progress = new ProgressPrinter(new PrintStream(printed, true, UTF_8), false);
        return new TestRunner(root, options, progress).run();
    }

    /** Returns the text of a report, which must be well-formed. */
    private String report(String kind, String type) throws Exception {
        Path file = queue.resolve(kind + "-reports/TEST-" + type + ".xml");
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        return Files.readString(file);
    }
}
