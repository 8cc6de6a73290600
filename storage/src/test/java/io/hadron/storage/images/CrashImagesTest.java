package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Images of power cuts and damage open as a whole prefix with every acknowledged write, or are
 * refused where they are damaged.
 *
 * <p>An image becomes the start of the next run, so crashes also hit recoveries. The model's final
 * state must equal the real files, so a call that the recorder misses fails the test.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CrashImagesTest {
    static final long SEED = Long.getLong("hadron.images.seed", 1);

    @TempDir Path dir;

    @Test
    void aFewImagesKeepThePromise() throws Exception {
        check(SEED, 24);
    }

    @Test
    @Tag("slow")
    void imagesOfSeveralStoresKeepThePromise() throws Exception {
        check(SEED + 1, Integer.getInteger("hadron.images", 60));
    }

    private void check(long seed, int images) throws Exception {
        Map<String, Integer> counts = new TreeMap<>();
        try (var run = new RecordedProcess(dir, seed, images, List.of(PlantedFault.NONE))) {
            assertThat(run.await(counts)).as("seed %d", seed).isEmpty();
        }
        assertThat(counts).containsEntry(ImageRun.IMAGES, images);
    }

    @Test
    @Tag("slow")
    void eachMissingSyncIsFound() throws Exception {
        var faults = List.copyOf(EnumSet.complementOf(EnumSet.of(PlantedFault.NONE)));
        Map<String, Integer> found = new TreeMap<>();
        try (var run = new RecordedProcess(dir, SEED, 1_000, faults)) {
            run.await(found).forEach(System.out::println);
        }
        assertThat(faults).allMatch(fault -> found.containsKey(fault.name()));
    }
}
