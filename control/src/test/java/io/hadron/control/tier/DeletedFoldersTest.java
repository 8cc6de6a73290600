package io.hadron.control.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.tier.PackName;
import io.hadron.core.tier.TierSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeletedFoldersTest {
    private final JanitorRig rig = new JanitorRig();
    private DeletedFolders folders = folders(TierSettings.Times.DEFAULT.deletingAfter(0));

    private DeletedFolders folders(TierSettings.Times times) {
        return new DeletedFolders(rig.bucket, rig.identity, rig.owner(), rig.host(), times);
    }

    /** Returns the passes that are left. */
    private int tick() {
        folders.tick();
        rig.run();
        return rig.state.tombstone(rig.group.stream()).tierPasses();
    }

    @Test
    void theSecondPassFindsALateUpload() {
        rig.claim();
        for (int end = 1; end < 250; end++) {
            rig.pack(end);
        }
        String neighbour =
                rig.file(
                        PackName.folder(JanitorRig.CLUSTER, rig.group.stream().value() * 10, 0, 0)
                                + "x.pack");
        rig.deleteStream();
        assertThat(tick()).isOne();
        assertThat(rig.bucket.files).containsOnlyKeys(JanitorRig.IDENTITY, neighbour);

        rig.pack(300);
        rig.bucket.requests.clear();
        rig.nowMs += TierSettings.Times.DEFAULT.secondSweepMs() - 1;
        assertThat(tick()).isOne();
        assertThat(rig.bucket.requests).isEmpty();
        rig.nowMs++;
        assertThat(tick()).isZero();
        assertThat(rig.bucket.files).containsOnlyKeys(JanitorRig.IDENTITY, neighbour);
    }

    @Test
    void anUnmountedDirectoryDoesNotCountAsEmptied() {
        rig.claim();
        rig.deleteStream();
        byte[] identity = rig.bucket.files.remove(JanitorRig.IDENTITY);
        assertThat(tick()).isEqualTo(2);
        assertThat(folders.problem()).contains("Stream/default/clicks", "is missing");
        rig.bucket.files.put(JanitorRig.IDENTITY, identity);
        rig.controllerAway = true;
        assertThat(tick()).isEqualTo(2);
        rig.controllerAway = false;
        assertThat(tick()).isOne();
        assertThat(folders.problem()).isNull();
    }

    @Test
    void thePacksOfADeletedStreamStayForSevenDays() {
        folders = folders(TierSettings.Times.DEFAULT);
        rig.claim();
        String pack = rig.pack(1);
        rig.deleteStream();
        rig.nowMs = Duration.ofDays(7).toMillis();
        assertThat(tick()).isEqualTo(2);
        assertThat(rig.bucket.files).containsKey(pack);
        assertThat(folders.problem()).isNull();
        rig.nowMs += 1_000;
        assertThat(tick()).isOne();
        assertThat(rig.bucket.files).doesNotContainKey(pack);
    }

    @Test
    void anUnusedTierIsNotAsked() {
        rig.deleteStream();
        assertThat(tick()).isOne();
        assertThat(rig.bucket.requests).isEmpty();
    }
}
