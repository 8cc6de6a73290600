package io.hadron.raft.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.raft.ControllerStartException;
import io.hadron.storage.MetadataStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Copies of a running controller's files, with damage. {@code -Dhadron.images=N} tries more. */
@Tag("slow")
class ControllerImagesTest {
    private static final int PAGE = 4096;
    private static final int STREAMS = 60;

    @TempDir static Path live;
    @TempDir static Path image;
    @TempDir Path dir;

    @BeforeAll
    static void fill() throws Exception {
        for (int half = 0; half < 2; half++) {
            try (RunningController node =
                    half == 0 ? RunningController.create(live) : RunningController.reopen(live)) {
                node.run(Wishes.nodeStarted(1 + half));
                for (int i = half; i < STREAMS; i += 2) {
                    node.run(Wishes.apply("r" + i, Wishes.stream("s" + i, 2)));
                }
                if (half == 1) {
                    copy(live, image);
                }
            }
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("hadron.images", 24));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aLostPageOrAFlippedBitIsMendedOrRefused(int seed) throws Exception {
        copy(image, dir);
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<Path> files = files(dir).stream().filter(file -> file.toFile().length() > 0).toList();
        Path file = files.get(seed % files.size());
        byte[] bytes = Files.readAllBytes(file);
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--;
        }
        int at = random.nextInt(used);
        if (random.nextBoolean()) {
            bytes[at] ^= (byte) (1 << random.nextInt(8));
        } else {
            int from = random.nextBoolean() ? at : at / PAGE * PAGE;
            Arrays.fill(bytes, from, Math.min(bytes.length, (at / PAGE + 1) * PAGE), (byte) 0);
        }
        Files.write(file, bytes);
        Map<Path, Integer> before = hashes(dir.resolve("crc"));
        try (RunningController node = RunningController.reopen(dir)) {
            assertThat(node.controller.current().streams()).as("%s", file).hasSize(STREAMS);
        } catch (ControllerStartException | MetadataStoreException refused) {
            assertThat(file.toString()).as("%s", refused).doesNotEndWith(".log");
            assertThat(hashes(dir.resolve("crc"))).as("%s: %s", file, refused).isEqualTo(before);
        }
    }

    @Test
    void filesOfOtherProgramsDoNoHarmAndStay() throws Exception {
        copy(image, dir);
        Path log = dir.resolve("crc/raft/" + Wishes.CLUSTER + "/current");
        List<Path> foreign =
                List.of(
                        log.resolve("log_inprogress_0.bak"),
                        log.resolve("log_inprogress_0~"),
                        log.resolve(".DS_Store"),
                        Files.createDirectory(dir.resolve("crc/raft/lost+found")).resolve("1"),
                        dir.resolve("metadata/.DS_Store"));
        for (Path file : foreign) {
            Files.writeString(file, "foreign");
        }
        try (RunningController node = RunningController.reopen(dir)) {
            assertThat(node.controller.current().streams()).hasSize(STREAMS);
        }
        assertThat(foreign).allSatisfy(file -> assertThat(file).hasContent("foreign"));
    }

    private static Map<Path, Integer> hashes(Path root) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        for (Path file : files(root)) {
            hashes.put(root.relativize(file), Arrays.hashCode(Files.readAllBytes(file)));
        }
        return hashes;
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
    }
}
