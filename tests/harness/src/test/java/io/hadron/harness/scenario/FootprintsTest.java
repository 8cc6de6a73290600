package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.harness.cluster.Footprint;
import io.hadron.harness.cluster.Holder;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The check of V3 finds processes that leak resources, and values above their limits. */
class FootprintsTest {
    private static final long MIB = 1L << 20;
    private static final int LEAKED = 100;
    private static final Footprint BOUND = new Footprint(900, 256, 200, 1_000 * MIB);

    /**
     * A fake node.
     *
     * @param figures its resources; null = those of this process
     */
    private record Planted(String name, @Nullable Footprint figures) implements Holder {
        @Override
        public @Nullable Footprint footprint() {
            return figures == null ? Footprint.of(ProcessHandle.current().pid()) : figures;
        }

        @Override
        public Footprint allowed() {
            return BOUND;
        }
    }

    @FunctionalInterface
    private interface Opening {
        AutoCloseable open(int number) throws IOException;
    }

    @TempDir private Path folder;

    @Test
    @EnabledOnOs(OS.LINUX)
    void connectionsThatStayOpenAreFound() throws Exception {
        isFoundUntilClosed(_ -> DatagramChannel.open());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void deletedFilesThatStayOpenAreFound() throws Exception {
        isFoundUntilClosed(number -> {
            Path file = folder.resolve("old-" + number);
            FileChannel channel = create(file);
            Files.delete(file);
            return channel;
        });
    }

    private static void isFoundUntilClosed(Opening leak) throws Exception {
        List<AutoCloseable> open = new ArrayList<>();
        try (var footprints = new Footprints(() -> List.of(new Planted("node-2", null)))) {
            footprints.begin();
            assertThat(footprints.kept(Duration.ZERO)).isEmpty();
            for (int i = 0; i < LEAKED; i++) {
                open.add(leak.open(i));
            }
            assertThat(footprints.kept(Duration.ofMillis(50)))
                    .singleElement()
                    .asString()
                    .matches(
                            "V3: node-2 when idle has \\d+ descriptors of sockets .*, more than"
                                    + " \\d+");
            for (AutoCloseable each : open) {
                each.close();
            }
            assertThat(footprints.kept(Duration.ofSeconds(10))).isEmpty();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void filesThatAreThereAreNoLeak() throws Exception {
        try (var footprints = new Footprints(() -> List.of(new Planted("node-1", null)))) {
            footprints.begin();
            List<AutoCloseable> open = new ArrayList<>();
            for (int i = 0; i < LEAKED; i++) {
                open.add(create(folder.resolve("table-" + i)));
            }
            assertThat(footprints.kept(Duration.ZERO)).isEmpty();
            for (AutoCloseable each : open) {
                each.close();
            }
        }
    }

    private static FileChannel create(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Test
    void everyFigureHasItsBound() throws Exception {
        var good = new Planted("node-1", new Footprint(900, 256, 200, 1_000 * MIB));
        var bad = new Planted("node-2", new Footprint(901, 20, 201, 1_001 * MIB));
        try (var footprints = new Footprints(() -> List.of(good, bad))) {
            footprints.begin();
            assertThat(footprints.excesses())
                    .containsExactly(
                            "V3: node-2 has 901 open descriptors, more than 900",
                            "V3: node-2 has 201 threads, more than 200",
                            "V3: node-2 has 1001 MiB of memory, more than 1000");
            assertThat(footprints.summary())
                    .isEqualTo(
                            "a node held at most 901 descriptors (of 900), 201 threads (200), 1001 MiB (1000)");
        }
    }

    @Test
    void aPeakIsNotForgotten() throws Exception {
        List<Planted> nodes = new CopyOnWriteArrayList<>();
        nodes.add(new Planted("node-1", new Footprint(5_000, 20, 50, MIB)));
        try (var footprints = new Footprints(() -> List.copyOf(nodes))) {
            footprints.begin();
            nodes.set(0, new Planted("node-1", new Footprint(100, 20, 50, MIB)));
            footprints.begin();
            assertThat(footprints.excesses()).singleElement().asString().contains("5000 open");
        }
    }

    @Test
    void whatCanNotBeSeenIsNotCalledGood() throws Exception {
        try (var footprints = new Footprints(List::of)) {
            footprints.begin();
            assertThat(footprints.summary()).startsWith("V3 is not checked");
        }
    }
}
