package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.StoreOp;
import io.hadron.storage.SyncMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@link CrashImagesTest} with enough images to reach every goal. */
@Tag("slow")
@Tag("campaign")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class ManyCrashImagesTest {
    private static final int HALF = Integer.getInteger("hadron.images", 10_000) / 2;

    @Test
    void tenThousandImagesKeepThePromise(@TempDir Path dir) throws Exception {
        long seed = Long.getLong("hadron.images.seed", System.currentTimeMillis());
        Map<String, Integer> counts = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        try (var one = new RecordedProcess(dir, seed, HALF, List.of(PlantedFault.NONE));
                var two = new RecordedProcess(dir, seed + 1, HALF, List.of(PlantedFault.NONE))) {
            failures.addAll(one.await(counts));
            failures.addAll(two.await(counts));
        }
        System.out.println("seed " + seed + ": " + counts);
        assertThat(failures).isEmpty();
        assertThat(counts).containsEntry(ImageRun.IMAGES, 2 * HALF);
        Stream.<Enum<?>[]>of(Goal.values(), Damage.values(), SyncMode.values())
                .flatMap(Stream::of)
                .forEach(goal -> assertThat(counts).containsKey(goal.name()));
        for (Class<?> op : StoreOp.class.getPermittedSubclasses()) {
            assertThat(counts).containsKey(op.getSimpleName());
        }
    }
}
