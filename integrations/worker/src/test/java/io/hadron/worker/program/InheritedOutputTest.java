package io.hadron.worker.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.operations.pipeline.TaskLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of one task ends, and leaves a process behind that holds its output open. */
class InheritedOutputTest {
    private static final String REJECT = "echo '{\"reject\": \"no\"}'";

    private final List<String> said = new CopyOnWriteArrayList<>();

    @TempDir private Path folder;

    @AfterEach
    void endDaemon() throws IOException {
        long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
    }

    /** The JDK closes the pipe by itself if the program ends before the next read has begun. */
    private String withDaemon(String command) {
        return "sleep 600 & echo $! > '%s/pid'; (%s); code=$?; sleep 0.2; exit $code"
                .formatted(folder, command);
    }

    private StageOutcome outcome(String command) throws IOException, InterruptedException {
        try (var programs =
                new StagePrograms(withDaemon(command), false, new TaskLines(false), said::add)) {
            return programs.handle(StageTask.of(Event.record(null, "v")));
        }
    }

    @Test
    void theResultCounts() throws Exception {
        assertThat(outcome(REJECT)).isEqualTo(StageOutcome.reject("no"));
    }

    @Test
    void theExitCodeCounts() throws Exception {
        assertThat(outcome("echo {}; exit 3")).isEqualTo(StageOutcome.retryLater("exit code 3"));
    }

    @Test
    @Tag("slow")
    void aLateResultIsNotTakenForSuccess() throws Exception {
        assertThat(outcome("(sleep 2; " + REJECT + ") & :")).isEqualTo(StageOutcome.reject("no"));
    }

    @Test
    @Tag("slow")
    void noOutputMeansSuccessAfterAWarning() throws Exception {
        assertThat(outcome(":")).isInstanceOf(StageOutcome.Done.class);
        assertThat(said).singleElement().asString().contains("keeps its output open");
    }

    @Test
    void aLastLineWithoutItsEndIsKept() throws Exception {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        try (Program program = new Program(withDaemon("printf 'a\\nb'"), said::add)) {
            assertThat(program.next(deadline, Duration.ZERO)).isEqualTo("a");
            assertThat(program.next(deadline, Duration.ZERO)).isEqualTo("b");
            assertThat(program.next(deadline, Duration.ZERO)).isNull();
        }
    }
}
