package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.LostRanges;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.PointReader;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.restore.RestoreResult;
import io.hadron.proto.batch.BatchView;
import io.hadron.testkit.LocalHadron;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damage in a backup costs only the damaged records, and the restore names them. */
@Tag("slow")
class SalvageTest {
    @AutoClose
    private static final LocalHadron HADRON = LocalHadron.start().patience(Duration.ofMinutes(1));

    @AutoClose
    private static final HadronClient CLIENT = HadronClient.builder(HADRON.url()).connect();

    private static RestoreResult restore(BackupRig rig, boolean acceptLoss) {
        return Restore.run(
                rig,
                rig.store,
                new RestoreOptions(
                        null,
                        rig.plan.streams(),
                        null,
                        null,
                        true,
                        false,
                        null,
                        false,
                        acceptLoss));
    }

    private static long publish(BackupRig rig, String key) {
        return rig.publish(Event.ofType("noted", "{}").key(key).id(key));
    }

    private static List<String> records(BackupRig rig) {
        return HADRON.outputs(rig.name).stream()
                .map(each -> each.offset() + " " + each.keyText())
                .toList();
    }

    /** Flips a bit of the first key with this text. */
    private static void damage(BackupRig rig, Manifest point, String key) {
        byte[] pack = rig.store.bytes(point.packs().getFirst().file());
        pack[new String(pack, StandardCharsets.ISO_8859_1).indexOf(key)] ^= 1;
    }

    @ParameterizedTest
    @CsvSource({
        "a, spaced, Standard, first", "b, spaced, Standard, middle", "c, spaced, OutTable, final",
        "d, dense, Standard, first", "e, dense, OutTable, middle", "f, dense, Standard, final"
    })
    void aFlippedBitCostsOneBatch(String name, String offsets, String type, String lost)
            throws InterruptedException {
        BackupRig rig = new BackupRig(CLIENT, name, "offsets: " + offsets + ", type: " + type);
        Map<String, Long> places = new HashMap<>();
        for (String key : List.of("first", "second", "middle", "fourth", "final")) {
            places.put(key, publish(rig, key));
        }
        List<String> intact = records(rig).stream().filter(each -> !each.endsWith(lost)).toList();
        damage(rig, rig.point(), lost);
        rig.admin().delete(List.of(rig.ref()), true);

        assertThatThrownBy(() -> restore(rig, false))
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.advice()).contains("--accept-loss"));
        RestoreResult result = restore(rig, true);

        assertThat(records(rig)).hasSize(4).isEqualTo(intact);
        assertThat(result.warnings())
                .contains(
                        "default/%s/0 lacks 1 damaged offset: %2$d to %2$d"
                                .formatted(name, places.get(lost)));
        assertThat(publish(rig, "next")).isGreaterThan(places.get("final"));
    }

    @ParameterizedTest
    @CsvSource({
        "g, spaced, 0, pack",
        "h, dense, 1, pack",
        "i, spaced, 1, manifest",
        "j, dense, 0, manifest"
    })
    void aLostFileCostsTheRecordsOfItsPoint(String name, String offsets, int lost, String kind)
            throws InterruptedException {
        BackupRig rig = new BackupRig(CLIENT, name, "offsets: " + offsets);
        List<Manifest> points = new ArrayList<>();
        for (int point = 0; point < 3; point++) {
            publish(rig, "x" + point);
            publish(rig, "y" + point);
            points.add(rig.point());
        }
        List<String> intact =
                records(rig).stream().filter(each -> !each.endsWith("" + lost)).toList();
        String file =
                kind.equals("pack")
                        ? points.get(lost).packs().getFirst().file()
                        : points.get(lost).file();
        rig.store.files.remove(file);
        rig.admin().delete(List.of(rig.ref()), true);

        assertThatThrownBy(() -> restore(rig, false)).hasMessageContaining(file);
        RestoreResult result = restore(rig, true);

        assertThat(records(rig)).hasSize(4).isEqualTo(intact);
        assertThat(result.warnings())
                .anyMatch(text -> text.startsWith(file + " is missing"))
                .anyMatch(text -> text.startsWith("default/" + name + "/0 lacks"));
    }

    @Test
    void theManifestOfThePointItselfIsNeeded() throws InterruptedException {
        BackupRig rig = new BackupRig(CLIENT, "own", "");
        rig.point();
        rig.store.bytes(rig.point().file())[40] ^= 1;
        rig.admin().delete(List.of(rig.ref()), true);

        assertThatThrownBy(() -> restore(rig, true))
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure ->
                                assertThat(failure.advice())
                                        .contains("--at")
                                        .doesNotContain("--accept-loss"));
    }

    @Test
    void anyFlippedBitGivesOnlySavedBatchesAndNamesTheOthers() throws InterruptedException {
        flipEvery(3);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void aFlipInEachByteGivesOnlySavedBatches() throws InterruptedException {
        flipEvery(1);
    }

    private static void flipEvery(int bytes) throws InterruptedException {
        BackupRig rig = new BackupRig(CLIENT, "bits" + bytes, "offsets: dense");
        Stream.of("k0", "k1", "k2").forEach(key -> publish(rig, key));
        Manifest point = rig.point();
        List<SavedStream> streams = rig.contents(point).streams();
        PartitionKey partition = new PartitionKey(streams.getFirst().id(), 0);
        Map<Long, Integer> saved = salvage(rig, point, streams, new LostRanges());
        assertThat(saved).containsOnlyKeys(0L, 1L, 2L);

        byte[] pack = rig.store.bytes(point.packs().getFirst().file());
        for (int at = 0; at < pack.length; at += bytes) {
            pack[at] ^= (byte) (1 << at % 8);
            LostRanges lost = new LostRanges();
            Map<Long, Integer> found = salvage(rig, point, streams, lost);
            pack[at] ^= (byte) (1 << at % 8);

            Map<Long, Integer> expected = new HashMap<>(saved);
            lost.of(partition)
                    .forEach((from, end) ->
                            expected.keySet().removeIf(offset -> from <= offset && offset < end));
            assertThat(found).as("byte %d", at).isEqualTo(expected);
            // A damaged index costs its pack.
            assertThat(found)
                    .as("byte %d", at)
                    .hasSizeGreaterThanOrEqualTo(lost.files().isEmpty() ? 2 : 0);
        }
    }

    /** Returns the CRC of each batch that a restore would get, by offset. */
    private static Map<Long, Integer> salvage(
            BackupRig rig, Manifest point, List<SavedStream> streams, LostRanges lost) {
        Map<Long, Integer> found = new HashMap<>();
        PointReader.salvage(
                        Catalog.read(rig.store),
                        List.of(point),
                        streams,
                        lost,
                        (_, _) -> {},
                        _ -> {})
                .read(
                        _ -> 0,
                        (_, batches) -> {
                            BatchView batch = new BatchView();
                            for (int at = 0; at < batches.limit(); at += batch.sizeBytes()) {
                                assertThat(batch.wrap(batches, at).hasValidCrc()).isTrue();
                                found.put(batch.baseOffset(), batch.crc());
                            }
                        },
                        _ -> {});
        return found;
    }
}
