package io.hadron.core.cluster.machine;

import static io.hadron.core.cluster.machine.RandomTiers.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TierMetadataTest {
    private static final String NAME = "default/clicks";
    private static final Retention TIERED =
            Retention.UNLIMITED.withLocal(new LocalRetention(Duration.ofHours(1), null));

    private final Scene scene = new Scene();

    @BeforeEach
    void createStream() {
        scene.run(start(true));
        scene.run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.TIERING, 1));
        scene.applied(keep(TIERED));
    }

    private static NodeProfile profile(boolean tier) {
        return new NodeProfile(
                "host:1",
                "",
                "",
                new TreeMap<>(tier ? Map.of(NodeProfile.TIER, "true") : Map.of()),
                new NodeVersions("", FeatureLevel.NEWEST, 1));
    }

    private MetadataCommand start(boolean tier) {
        return new MetadataCommand.NodeStarted(
                Wishes.CLUSTER,
                Wishes.NODE,
                profile(tier),
                Wishes.STORE,
                scene.state.version() + 1,
                1,
                1);
    }

    private static MetadataCommand keep(Retention retention) {
        return Wishes.apply(
                "",
                ChangeSet.Options.NONE.allowing(List.of(Wishes.ref("Stream/" + NAME))),
                Wishes.stream(NAME, 1, retention));
    }

    private ControlGroup group() {
        return scene.groups(ControlGroupKind.SPC, NAME).getFirst();
    }

    private boolean advance(ControlGroup seen, TierRow next) {
        var outcome =
                scene.run(
                        new AdvanceTier(
                                List.of(
                                        new AdvanceTier.Step(
                                                seen.id(), seen.term(), seen.tier(), next))));
        return ((MetadataOutcome.EstablishedReported) outcome).accepted().contains(seen.id());
    }

    @Test
    void aStepNeedsTheTermAndThePreviousRowAndMayBeRepeated() {
        ControlGroup empty = group();
        assertThat(advance(empty, row(2, 10))).isTrue();
        assertThat(advance(empty, row(2, 10))).isTrue();
        assertThat(scene.last.changes()).isEmpty();
        assertThat(advance(empty, row(2, 20))).isFalse();
        assertThat(advance(group(), row(1, 20))).isFalse();
        assertThat(advance(group(), row(3, 9))).isFalse();

        ControlGroup deposed = group();
        scene.run(start(true));
        assertThat(advance(deposed, row(2, 20))).isFalse();
        assertThat(group().tier()).isEqualTo(row(2, 10));
    }

    @Test
    void aNewRowGivesOtherNodesNoWork() {
        long layout = scene.state.layoutVersion();
        advance(group(), row(0, 10));
        advance(group(), row(0, 20));
        assertThat(scene.last.events()).isEmpty();
        assertThat(scene.state.layoutVersion()).isEqualTo(layout);
        scene.run(start(true));
        assertThat(scene.state.layoutVersion()).isEqualTo(scene.state.version());
    }

    @Test
    void aForcedRecoveryOpensTheRowsOfStreamsThatMayHaveBeenTiered() {
        var force = new ForceController(Wishes.NODE, List.of(new NodeId(2)), "fire", 9);
        scene.applied(keep(Retention.UNLIMITED));
        scene.run(start(false));
        scene.run(force);
        assertThat(group().tier()).isNull();

        scene.run(start(true));
        scene.run(force);
        assertThat(group().tier()).isEqualTo(RowRules.doubted(RowRules.NONE));

        advance(group(), row(0, 10));
        scene.run(force);
        assertThat(group().tier()).isEqualTo(row(0, 10));
    }

    @Test
    void everyCopyKeepsTheNewFields() {
        ControlGroup copy =
                group().withTier(row(0, 9))
                        .established()
                        .passOver(5)
                        .forced(Wishes.NODE)
                        .resumed()
                        .afterLoss(FeatureLevel.NEWEST, 1)
                        .withoutLeaving(Wishes.NODE)
                        .withDormant(null)
                        .withStart(3);
        assertThat(copy.tier()).isEqualTo(row(0, 9));
        assertThat(
                        TIERED.compacted(Duration.ZERO, Duration.ZERO)
                                .withCompactWithin(Duration.ZERO)
                                .local())
                .isEqualTo(TIERED.local());
    }

    @Test
    void compactionAndPacksExcludeEachOtherInEitherOrder() {
        scene.applied(keep(Retention.UNLIMITED));
        assertThat(advance(group(), row(0, 10))).isTrue();
        assertThat(scene.refused(keep(Retention.COMPACTED)))
                .containsExactly(ProblemCode.INVALID_VALUE);
        advance(group(), row(10, 10));
        scene.applied(keep(Retention.COMPACTED));
        assertThat(advance(group(), row(10, 20))).isFalse();
    }

    @Test
    void packsAndANodeWithoutATierExcludeEachOtherInEitherOrder() {
        advance(group(), row(0, 10));
        scene.applied(keep(Retention.UNLIMITED));
        scene.refused(start(false));
        scene.refused(
                new MetadataCommand.RegisterNode(
                        Wishes.CLUSTER, new UUID(7, 7), profile(false), 1));
        advance(group(), row(10, 10));
        assertThat(scene.run(start(false))).isInstanceOf(MetadataOutcome.NodeAccepted.class);
        assertThat(advance(group(), row(10, 20))).isFalse();
        scene.refused(
                new MetadataCommand.SetNodeProperties(Wishes.NODE, profile(true).properties()));
    }

    @Test
    void theTombstoneWaitsForTwoPassesButTheNameIsFree() {
        ObjectId old = group().stream();
        scene.applied(Wishes.delete("", "Stream/" + NAME));
        scene.run(
                new MetadataCommand.ConfirmPurges(
                        List.copyOf(scene.state.tombstone(old).pending())));
        scene.applied(keep(TIERED));
        assertThat(group().stream()).isNotEqualTo(old);

        scene.run(new TierCommand.FolderEmptied(old, 2, 50));
        scene.run(new TierCommand.FolderEmptied(old, 2, 50));
        assertThat(scene.state.tombstone(old).tierPasses()).isOne();
        scene.run(new TierCommand.FolderEmptied(old, 1, 99));
        assertThat(scene.state.tombstones()).isEmpty();
    }

    @Test
    void aReplacementAndADeletedNamespaceLeaveTombstonesToo() {
        var table =
                new StreamSpec(
                        StreamType.OUT_TABLE, 1, 1, TIERED, StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        scene.applied(
                Wishes.apply(
                        "",
                        ChangeSet.Options.NONE.allowing(List.of(Wishes.ref("Stream/" + NAME))),
                        new DesiredObject(
                                QualifiedName.parse(NAME), Labels.NONE, table, Origin.NONE),
                        Wishes.namespace("team"),
                        Wishes.stream("team/tiered", 1, TIERED),
                        Wishes.stream("team/plain", 1)));
        scene.applied(
                Wishes.delete("", "Namespace/team", "Stream/team/tiered", "Stream/team/plain"));
        assertThat(scene.state.tombstones())
                .extracting(dead -> dead.ref().name() + " " + dead.tierPasses())
                .containsExactlyInAnyOrder("clicks 2", "tiered 2", "plain 0");
    }

    @Test
    void nothingEntersTheLogBelowTheLevel() {
        Scene old = new Scene();
        old.run(start(true));
        old.run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.TIERING - 1, 1));
        for (MetadataCommand command :
                List.of(
                        keep(TIERED),
                        new AdvanceTier(List.of()),
                        new TierCommand.SetIdentity(Wishes.STORE))) {
            assertThat(FeatureLevelGate.isTooNew(old.state, command)).isTrue();
            assertThat(old.refused(command)).containsExactly(ProblemCode.NOT_AVAILABLE_YET);
        }
    }
}
