package io.hadron.operations.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.operations.FailureKind;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.operations.backup.inspect.PointChoice;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PointChoiceTest {
    private final MemoryStore store = Points.sample("a").store;
    private final List<String> said = new ArrayList<>();

    private long choose(@Nullable Instant at) {
        ChainCheck check = PointChoice.choose(Catalog.read(store), at, said::add);
        if (!check.badFiles().isEmpty()) {
            throw check.badFiles().getFirst();
        }
        return check.manifests().getLast().point();
    }

    @Test
    void theListedTimeSelectsItsPoint() {
        assertThat(Inspection.list(store, said::add).json())
                .extracting(row -> choose(row.time()))
                .containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(choose(null)).isEqualTo(5);
        assertThat(choose(Points.time(4).minusMillis(1))).isEqualTo(3);
        assertThatThrownBy(() -> choose(Points.time(0)))
                .hasFieldOrPropertyWithValue("kind", FailureKind.NOT_FOUND);
    }

    @Test
    void aLostManifestNeverSelectsAnOlderPoint() {
        for (long point = 2; point <= 5; point++) {
            String file = FileName.manifest(point <= 3 ? 1 : 4, point);
            byte[] bytes = store.files.remove(file);
            Instant time = Points.time(point);
            assertThatThrownBy(() -> choose(time))
                    .hasMessageContaining(file)
                    .hasFieldOrPropertyWithValue(
                            "advice",
                            "to take the point before it, use --at " + Points.time(point - 1));
            assertThat(choose(Points.time(point - 1))).isEqualTo(point - 1);
            if (point > 3) {
                assertThatThrownBy(() -> choose(null)).hasMessageContaining(file);
            } else {
                assertThat(choose(null)).isEqualTo(5);
            }
            store.files.put(file, bytes);
        }
    }

    @Test
    void pointsThatLeftNoFileAreNamed() {
        store.files.keySet().removeIf(file -> file.contains("/0000000003"));
        assertThat(choose(Points.time(3))).isEqualTo(2);
        assertThat(said).singleElement().asString().contains("3 to 3 were deleted");
    }

    @Test
    void aHalfCopiedPointNamesThePointBefore() {
        store.files.remove(FileName.manifest(4, 5));
        assertThatThrownBy(() -> PointChoice.intact(Catalog.read(store), null, null, said::add))
                .extracting("advice")
                .asString()
                .endsWith("--at " + Points.time(4));
    }

    @Test
    void aNoteBesideTheBackupIsOnlyNamed() {
        store.files.put("SHA256SUMS", new byte[1]);
        assertThat(PointChoice.intact(Catalog.read(store), null, null, said::add)).hasSize(2);
        assertThat(said).containsExactly("warning: SHA256SUMS is no file of a backup.");
    }

    @Test
    void theFolderAboveABackupNamesTheRightOne() {
        MemoryStore above = new MemoryStore();
        store.files.forEach((file, bytes) -> above.files.put("main/" + file, bytes));
        assertThat(Inspection.list(above, said::add).failure())
                .extracting("advice")
                .asString()
                .endsWith("memory/main");
    }
}
