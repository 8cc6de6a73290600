package io.hadron.bench.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkspaceTest {
    @Test
    void aFullDiskEndsTheProcessesOfTheMeasurementAndKeepsOnlyTheirLogs(@TempDir Path dir)
            throws IOException {
        CompletableFuture<Child> started = new CompletableFuture<>();
        try (Child earlier = cat(dir);
                Workspace workspace =
                        new Workspace(
                                dir.resolve("work"),
                                dir.resolve("logs"),
                                () -> started.isDone() ? 0 : Long.MAX_VALUE)) {
            assertThatThrownBy(() ->
                            workspace.run(
                                    "row",
                                    Duration.ofMinutes(1),
                                    work -> {
                                        started.complete(cat(work));
                                        return String.valueOf(started.join().line());
                                    }))
                    .hasMessageContaining("3 GB of disk");

            assertThat(ProcessHandle.of(started.join().pid())).isEmpty();
            assertThat(earlier.isAlive()).isTrue();
            assertThat(dir.resolve("work")).isEmptyDirectory();
            assertThat(dir.resolve("logs")).isDirectoryRecursivelyContaining("glob:**cat.log");
        }
    }

    @Test
    void aHangingMeasurementFails(@TempDir Path dir) {
        try (Workspace workspace =
                new Workspace(dir.resolve("work"), dir.resolve("logs"), () -> Long.MAX_VALUE)) {
            assertThatThrownBy(() ->
                            workspace.run(
                                    "row",
                                    Duration.ZERO,
                                    work -> {
                                        Pause.ms(Long.MAX_VALUE);
                                        return work;
                                    }))
                    .hasMessageContaining("no result after");
        }
    }

    @Test
    void aFailedStepLeavesTheWarmProcessesToTheNextStep(@TempDir Path dir) {
        try (Workspace workspace =
                new Workspace(dir.resolve("work"), dir.resolve("logs"), () -> Long.MAX_VALUE)) {
            Path work = workspace.directory("part");
            Child broker = workspace.step(work, Duration.ofMinutes(1), () -> cat(work));
            assertThatThrownBy(() ->
                            workspace.step(
                                    work,
                                    Duration.ofMinutes(1),
                                    () -> {
                                        throw new IllegalStateException("refused");
                                    }))
                    .hasMessage("refused");

            assertThat(ProcessHandle.of(broker.pid())).isPresent();
            workspace.clean(work);
            assertThat(ProcessHandle.of(broker.pid())).isEmpty();
        }
    }

    private static Child cat(Path dir) {
        return Child.start(List.of("cat"), Map.of(), dir.resolve("cat.log"));
    }
}
