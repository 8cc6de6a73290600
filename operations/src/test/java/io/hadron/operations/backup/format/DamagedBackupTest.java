package io.hadron.operations.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.operations.backup.inspect.VerifyResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DamagedBackupTest {
    private final MemoryStore store = Points.sample("a").store;

    private static Report<VerifyResult> verify(ObjectStore store) {
        return Inspection.verify(store, null, _ -> {});
    }

    private void assertNamed(String file, FailureKind kind, Consumer<MemoryStore> damage) {
        MemoryStore copy = MemoryStore.copyOf(store);
        damage.accept(copy);
        Report<VerifyResult> report = verify(copy);
        long point = Objects.requireNonNull(FileName.parse(file)).point();
        assertThat(report.json().problems()).map(VerifyResult.Damage::file).containsExactly(file);
        assertThat(report.json().problems().getFirst().firstPoint()).isEqualTo(point);
        assertThat(report.json().problems().getFirst().lastPoint()).isEqualTo(point <= 3 ? 3 : 5);
        assertThat(report.shortfall()).isEqualTo(kind);
    }

    @Test
    void verifyNamesEachFlippedCutGrownOrDeletedFileAndItsPoints() {
        assertThat(verify(store).shortfall()).isNull();
        store.files.forEach((file, bytes) -> {
            assertNamed(file, FailureKind.FAILED, copy -> copy.files.remove(file));
            assertNamed(file, FailureKind.FAILED, copy -> copy.bytes(file)[bytes.length / 2] ^= 1);
            for (int size : new int[] {0, bytes.length - 1, bytes.length + 1}) {
                assertNamed(
                        file,
                        FailureKind.FAILED,
                        copy -> copy.files.put(file, Arrays.copyOf(bytes, size)));
            }
        });
    }

    @Test
    void everyByteIsCovered() {
        MemoryStore small = new Points("a", 100).append(0, 1).store;
        Catalog catalog = Catalog.read(small);
        small.files.forEach((file, bytes) -> {
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] ^= 0x20;
                ChainCheck check = ChainCheck.of(catalog, new Chain(1, 1));
                check.readPacks(_ -> {});
                assertThat(check.badFiles()).extracting(BadFile::file).containsExactly(file);
                bytes[at] ^= 0x20;
            }
        });
    }

    @Test
    void filesOfAnotherBackupAreNoticed() {
        MemoryStore other = Points.sample("b").store;
        for (String file : store.files.keySet()) {
            if (file.endsWith(".json")) {
                assertNamed(
                        file,
                        FailureKind.CONFLICT,
                        copy -> copy.files.put(file, other.bytes(file)));
            }
        }
        String second = FileName.manifest(1, 2);
        assertNamed(
                second,
                FailureKind.FAILED,
                copy -> copy.files.put(second, store.bytes(FileName.manifest(4, 5))));
        assertNamed(
                second,
                FailureKind.CONFLICT,
                copy -> swap(copy, Points.sample("a").store, "/0000000002"));
        assertNamed(
                FileName.manifest(4, 4),
                FailureKind.CONFLICT,
                copy -> swap(copy, other, FileName.folder(4)));
    }

    private static void swap(MemoryStore into, MemoryStore from, String part) {
        into.files.keySet().removeIf(file -> file.contains(part));
        from.files.keySet().stream()
                .filter(file -> file.contains(part))
                .forEach(file -> into.files.put(file, from.bytes(file)));
    }

    @Test
    void filesOfTheSystemAreHarmlessAndOthersAreForeign() {
        for (String file :
                List.of(
                        ".DS_Store",
                        "lost+found/#12",
                        FileName.folder(1),
                        FileName.folder(1) + "._x",
                        "Icon\r",
                        "Thumbs.db")) {
            store.files.put(file, new byte[1]);
        }
        assertThat(verify(store).shortfall()).isNull();

        store.files.put("taxes.pdf", new byte[1]);
        assertThat(verify(store).shortfall()).isEqualTo(FailureKind.CONFLICT);
        assertThat(verify(store).failure()).hasMessageContaining("taxes.pdf");
    }

    @Test
    void aManifestWithARightChecksumIsStillNotTrusted() throws IOException {
        String file = FileName.manifest(4, 5);
        ObjectNode good =
                (ObjectNode) Json.parse(new String(store.bytes(file), StandardCharsets.UTF_8));
        good.remove("sha256");
        List<Consumer<ObjectNode>> edits =
                List.of(
                        root -> root.withObject("/packs/0").put("file", "../outside.pack"),
                        root -> root.withObject("/packs/0").put("file", store.files.firstKey()),
                        root -> root.withObject("/packs/0").put("size", Long.MAX_VALUE),
                        root -> root.withObject("/packs/0").put("pieces", Integer.MAX_VALUE),
                        root -> root.put("time", "soon"),
                        root -> root.put("format", 0),
                        root -> root.put("format", 2),
                        root -> root.remove("packs"));
        for (Consumer<ObjectNode> edit : edits) {
            ObjectNode bad = good.deepCopy();
            edit.accept(bad);
            assertNamed(
                    file,
                    FailureKind.FAILED,
                    copy -> copy.files.put(file, ManifestCodec.seal(bad)));
        }
        store.files.put(file, "{\"format\":4, anything".getBytes(StandardCharsets.UTF_8));
        assertThat(verify(store).failure()).hasMessageContaining(file + " has the newer format 4");
    }

    @Test
    void contentsAreBoundedAfterInflating() {
        ByteBuffer bytes =
                ByteBuffer.wrap(
                        ContentsCodec.encode(
                                new Contents(
                                        List.of("x".repeat(9 << 20)),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of())));
        assertThatThrownBy(() -> ContentsCodec.decode("f", bytes, 1 << 20))
                .hasMessageContaining("f has more than 1.0 MiB");
        assertThatThrownBy(() -> ContentsCodec.decode("f", bytes, 1 << 30))
                .hasMessageContaining("too long");
    }

    @Test
    void aKillAtAnyWriteOrDeletionIsNoDamage() {
        for (int changes = 0; ; changes++) {
            Points points = Points.sample("a");
            points.store.changesLeft.set(changes);
            try {
                points.append(6, 10);
                Catalog.read(points.store).delete(new Chain(1, 3));
                assertThat(changes).isGreaterThan(10);
                return;
            } catch (OperationFailure e) {
                assertThat(e).hasMessage("killed");
            }
            Report<VerifyResult> killed = verify(points.store);
            assertThat(killed.shortfall()).isNull();

            points.store.changesLeft.set(Integer.MAX_VALUE);
            Catalog.read(points.store).removeLeftovers();
            assertThat(verify(points.store)).isEqualTo(Report.of(killed.json()));
            assertThat(points.store.list().stream().mapToLong(ObjectStore.Entry::size).sum())
                    .isEqualTo(killed.json().bytes());
        }
    }

    @Test
    void anEditorMayChangeTheWhiteSpaceOfAManifest() {
        MemoryStore edited = new Points("a \"b \\", 100).append(0, 1).append(1, 2).store;
        String file = FileName.manifest(1, 1);
        String text = new String(edited.bytes(file), StandardCharsets.UTF_8);
        edited.files.put(
                file,
                ("\ufeff" + text.replace(",", ",\r\n\t ") + "\n").getBytes(StandardCharsets.UTF_8));
        assertThat(verify(edited).shortfall()).isNull();

        edited.files.put(file, text.replace("b ", "b").getBytes(StandardCharsets.UTF_8));
        assertThat(verify(edited).failure()).hasMessageContaining("checksum is wrong");
    }

    @Test
    void aChainThatExpiresDuringTheCheckIsNoDamageButALostDiskIs() {
        store.isUnreadable =
                _ -> {
                    store.files.headMap(FileName.folder(4)).clear();
                    return false;
                };
        Report<VerifyResult> report = verify(store);
        assertThat(report.shortfall()).isNull();
        assertThat(report.json().points()).isEqualTo(2);

        store.isUnreadable =
                _ -> {
                    store.files.clear();
                    return true;
                };
        assertThat(verify(store).shortfall()).isEqualTo(FailureKind.FAILED);
    }

    @Test
    void damageAfterTheCheckReachesNoCluster() {
        PointReader checked = Points.reader(store, 1);
        String file = store.files.firstKey();
        store.bytes(file)[Points.batch(0, "v0").limit() - 2] ^= 1;
        assertThatThrownBy(() -> checked.read(_ -> 0, (_, _) -> {}, _ -> {}))
                .hasMessageContaining(file + " is damaged");
    }

    @Test
    void aRunWhoseFilesAnotherRunHasRemovedWritesNoManifest() {
        Points points = Points.sample("a");
        assertThatThrownBy(() ->
                        points.point(_ -> {
                            Catalog.read(points.store).removeLeftovers();
                            return List.of(Points.range(0, 6));
                        }))
                .hasMessageContaining(".open is missing");
        assertThat(verify(points.store).json().points()).isEqualTo(5);
    }
}
