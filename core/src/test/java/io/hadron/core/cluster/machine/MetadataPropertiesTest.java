package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataOutcome.ChangeSetApplied;
import io.hadron.core.cluster.MetadataOutcome.Rejected;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.machine.Digest;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What must hold after every command, whatever the commands are. */
class MetadataPropertiesTest {
    private static final int COMMANDS = 200;

    private final TreeSet<Long> idsEverSeen = new TreeSet<>();
    private final TreeMap<ControlGroupId, Long> terms = new TreeMap<>();

    /** The seeds are fixed, since so few worlds could be dull by chance. */
    @Test
    void randomCommandsKeepTheRules() {
        runWorlds(Long.getLong("hadron.seed", 1), 6);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void newWorldsKeepTheRules() {
        runWorlds(Long.getLong("hadron.seed", new Random().nextLong()), 45);
    }

    private void runWorlds(long first, int worlds) {
        int applied = 0;
        for (int world = 0; world < worlds; world++) {
            long seed = first + world;
            idsEverSeen.clear();
            terms.clear();
            try {
                applied += runWorld(seed);
            } catch (Throwable failed) {
                throw new AssertionError("replay with -Dhadron.seed=" + seed, failed);
            }
        }
        assertThat(applied).as("the worlds are lively").isGreaterThan(worlds * COMMANDS / 20);
    }

    private int runWorld(long seed) {
        RandomCommands commands = new RandomCommands(new Random(seed));
        Scene scene = new Scene();
        List<MetadataCommand> log = new ArrayList<>();
        int applied = 0;
        for (int i = 0; i < COMMANDS; i++) {
            MetadataCommand command = commands.next(scene.state);
            log.add(command);
            MetadataState before = scene.state;
            long beforeDigest = scene.contentDigest();
            MetadataOutcome outcome = scene.run(command);
            if (outcome instanceof Rejected
                    || (outcome instanceof ChangeSetApplied done && done.repeated())) {
                assertThat(scene.contentDigest()).isEqualTo(beforeDigest);
            }
            if (outcome instanceof ChangeSetApplied done && !done.repeated()) {
                applied++;
                checkApplied(scene.state, done);
            }
            assertThat(scene.state.featureLevel()).isGreaterThanOrEqualTo(before.featureLevel());
            assertThat(scene.state.nodes())
                    .allMatch(node -> node.versions().level() >= scene.state.featureLevel());
            checkTerms(scene.state);
            checkReferences(scene.state);
            checkMirrors(before, scene.state);
            checkTier(before, scene.state);
            assertThat(before.version()).as("snapshots do not move").isEqualTo(i);
            assertThat(Digest.of(before.entries().toString())).isEqualTo(beforeDigest);
        }
        assertThat(scene.reloaded().digest()).as("store").isEqualTo(scene.state.digest());
        assertThat(replay(log).digest()).as("replay").isEqualTo(scene.state.digest());
        return applied;
    }

    private static MetadataState replay(List<MetadataCommand> log) {
        MetadataState state = MetadataState.genesis();
        for (int i = 0; i < log.size(); i++) {
            state = MetadataMachine.apply(state, i + 1, log.get(i)).state();
        }
        return state;
    }

    private void checkApplied(MetadataState state, ChangeSetApplied done) {
        for (AppliedChange change : done.changes()) {
            if (change.action() == ChangeAction.CREATE || change.action() == ChangeAction.REPLACE) {
                assertThat(idsEverSeen.add(change.id())).as("%s is new", change).isTrue();
            }
            assertThat(state.object(change.ref()) == null)
                    .isEqualTo(change.action() == ChangeAction.DELETE);
        }
    }

    private void checkTerms(MetadataState state) {
        for (ControlGroup group : state.controlGroups()) {
            Long known = terms.put(group.id(), group.term());
            if (known == null) {
                assertThat(group.term()).isEqualTo(1);
                assertThat(idsEverSeen.add(group.id().value())).as("%s", group).isTrue();
            } else {
                assertThat(group.term()).isGreaterThanOrEqualTo(known);
            }
        }
    }

    private static void checkReferences(MetadataState state) {
        int controllers = 0;
        for (StreamInfo stream : state.streams()) {
            assertThat(state.namespace(stream.name().namespace())).isNotNull();
            assertThat(state.stream(stream.name())).isEqualTo(stream);
            List<ControlGroup> data = state.controlGroupsOf(ControlGroupKind.SPC, stream.id());
            List<ControlGroup> consumers = state.controlGroupsOf(ControlGroupKind.SCC, stream.id());
            assertThat(data).hasSize(stream.spec().partitions());
            assertThat(consumers.size()).isIn(0, data.size());
            for (int i = 0; i < consumers.size(); i++) {
                assertThat(consumers.get(i).leader()).isEqualTo(data.get(i).leader());
                assertThat(consumers.get(i).replicas()).hasSameElementsAs(data.get(i).replicas());
            }
            controllers += data.size() + consumers.size();
        }
        assertThat(state.controlGroups()).hasSize(controllers);
        for (GroupInfo group : state.groups()) {
            StreamInfo stream = state.stream(group.name().sibling(group.spec().stream()));
            assertThat(stream).as("%s", group).isNotNull();
            assertThat(group.streamId()).isEqualTo(stream.id());
            assertThat(state.groupsOf(stream.id())).contains(group);
            assertThat(state.controlGroupsOf(ControlGroupKind.SCC, stream.id())).isNotEmpty();
            if (group.spec().deadLetter() != null) {
                assertThat(state.stream(group.name().sibling(group.spec().deadLetter())))
                        .isNotNull();
            }
        }
        state.tombstones()
                .forEach(tombstone ->
                        assertThat(tombstone.pending().size() + tombstone.tierPasses())
                                .isPositive());
    }

    private static void checkTier(MetadataState before, MetadataState state) {
        for (ControlGroup old : before.controlGroups()) {
            ControlGroup now = state.controlGroup(old.id());
            if (old.tier() != null && now == null) {
                assertThat(state.tombstone(old.stream()).tierPasses()).isEqualTo(2);
            } else if (old.tier() != null) {
                assertThat(now.tier().first()).isGreaterThanOrEqualTo(old.tier().first());
                assertThat(now.tier().tierEnd()).isGreaterThanOrEqualTo(old.tier().tierEnd());
            }
            if (now != null && now.hasPacks()) {
                assertThat(state.stream(now.stream()).spec().retention().compact()).isFalse();
                assertThat(state.nodes()).allMatch(node -> node.profile().hasTier());
            }
        }
        if (before.tierIdentity() != null) {
            assertThat(state.tierIdentity()).isEqualTo(before.tierIdentity());
        }
    }

    private static void checkMirrors(MetadataState before, MetadataState state) {
        for (StreamInfo stream : state.streams()) {
            StreamInfo old = before.stream(stream.id());
            if (stream.spec().isMirror()) {
                assertThat(state.featureLevel()).isGreaterThanOrEqualTo(FeatureLevel.MIRRORS);
                assertThat(old == null || old.spec().isMirror())
                        .as("a mirror is born as one")
                        .isTrue();
            } else if (old != null
                    && (old.spec().isMirror() || old.copy().promotedFrom() != null)) {
                assertThat(stream.copy().promotedFrom()).isNotNull();
            }
            if (stream.spec().mirror() instanceof MirrorSpec.Linked source) {
                assertThat(state.link(source.link())).isNotNull();
            }
        }
        for (GroupInfo group : state.groups()) {
            if (group.spec().mirror()) {
                assertThat(state.stream(group.streamId()).spec().isMirror())
                        .as("%s", group)
                        .isTrue();
            } else if (group.spec().deadLetter() != null) {
                assertThat(
                                state.stream(group.name().sibling(group.spec().deadLetter()))
                                        .spec()
                                        .isMirror())
                        .as("%s", group)
                        .isFalse();
            }
        }
    }
}
