package io.hadron.worker.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryTest {
    @Test
    void thePauseBeginsAbove80PercentAndEndsAt70() {
        Iterator<Double> use = List.of(0.8, 0.81, 0.71, 0.7, 0.79).iterator();
        MemoryGuard guard = new MemoryGuard(use::next);
        for (boolean low : List.of(false, true, true, false, false)) {
            guard.check();
            assertThat(guard.isLow()).isEqualTo(low);
        }
    }

    @Test
    void windowsShrinkWithTheLargestRecord() {
        assertThat(MemoryGuard.window(64, 1 << 20, 1L << 30)).isEqualTo(64);
        assertThat(MemoryGuard.window(64, 100 << 20, 1L << 30)).isEqualTo(2);
        assertThat(MemoryGuard.window(64, 100 << 20, 1L << 26)).isEqualTo(1);
    }

    @Test
    void theLimitOfAParentGroupCountsAndCachedFilesDoNot(@TempDir Path root) throws IOException {
        assertThat(new ContainerMemory(root).share()).isZero();
        write(root, "proc/self/cgroup", "0::/pod/own\n");
        write(root, "sys/fs/cgroup/pod/own/memory.max", "max\n");
        write(root, "sys/fs/cgroup/pod/memory.max", "1000\n");
        write(
                root,
                "sys/fs/cgroup/pod/memory.stat",
                "anon 200\nfile 790\nshmem 50\nanon_thp 100\n");
        assertThat(new ContainerMemory(root).share()).isEqualTo(0.25);
    }

    @Test
    void aContainerOfVersion1SeesItsGroupAsTheRoot(@TempDir Path root) throws IOException {
        write(root, "proc/self/cgroup", "5:cpu:/docker/1\n4:memory:/docker/1\n");
        write(root, "sys/fs/cgroup/memory/memory.limit_in_bytes", "1000\n");
        write(root, "sys/fs/cgroup/memory/memory.stat", "total_cache 100\ntotal_rss 900\n");
        assertThat(new ContainerMemory(root).share()).isEqualTo(0.9);
    }

    private static void write(Path root, String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    @Test
    void eachPauseHalvesTheWindows() {
        MemoryGuard pausing =
                new MemoryGuard(DoubleStream.of(0.5, 0.9, 0.9, 0.5, 0.9).iterator()::nextDouble);
        assertThat(Stream.generate(pausing::check).limit(5).map(_ -> pausing.trusted(128)))
                .containsExactly(128L, 64L, 64L, 64L, 32L);
    }
}
