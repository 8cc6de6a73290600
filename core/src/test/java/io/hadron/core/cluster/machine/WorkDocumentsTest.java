package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.DesiredObject.DesiredWork;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.WorkSpec;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkDocumentsTest {
    private static final WorkSpec JOB =
            WorkSpec.of(Kind.JOB).with("run", "wordcount").with("source", "directory");
    private MetadataState state = MetadataState.genesis();

    @Test
    void newNamesStayOutOfTheLogBelowTheirLevel() {
        start(FeatureLevel.WORKERS - 1);
        for (String name :
                List.of(
                        "Job/default/j",
                        "Stream/default/workers~reports",
                        "Group/default/job~j~1~tasks")) {
            List<ObjectRef> refs = List.of(ObjectRef.parse(name));
            var allowing =
                    command(ChangeSet.apply("", List.of(), ChangeSet.Options.NONE.allowing(refs)));
            assertThat(
                            AccessLevel.isTooNew(
                                    state,
                                    command(ChangeSet.deletion("", refs, ChangeSet.Options.NONE))))
                    .isTrue();
            assertThat(AccessLevel.isTooNew(state, allowing)).isTrue();
            assertThat(AccessLevel.refusal(state, allowing).toString())
                    .contains("level 9", "cluster upgrade");
        }
        assertThat(AccessLevel.isTooNew(state, jobs(1, JOB))).isTrue();
    }

    @Test
    void countsAndBytesAreBounded() {
        start(FeatureLevel.WORKERS);
        assertThat(run(jobs(2_001, JOB))).contains("at most 2000");
        assertThat(run(jobs(1, JOB.with("settings.a", "x".repeat(70_000)))))
                .contains("more than 64KiB");
        assertThat(run(jobs(500, JOB.with("settings.a", "x".repeat(10_000)))))
                .contains("more than 4MiB");
        assertThat(state.streams()).isEmpty();
    }

    @Test
    void aLoadedStateRemovesOwnersWithAllTheirParts() {
        start(FeatureLevel.WORKERS);
        run(jobs(3, JOB));
        assertThat(state.groups()).hasSize(3);
        state = MetadataState.load(state.entries(), state.version());
        List<ObjectRef> jobs = state.work().stream().map(WorkInfo::ref).toList();
        run(command(ChangeSet.deletion("", jobs, ChangeSet.Options.NONE.allowing(jobs))));
        assertThat(state.groups()).isEmpty();
        assertThat(state.controlGroups()).isEmpty();
    }

    private void start(int level) {
        var profile =
                new NodeProfile(
                        "host:7400", "", "", new TreeMap<>(), new NodeVersions("", level, 1));
        run(
                new MetadataCommand.NodeStarted(
                        Wishes.CLUSTER, new NodeId(1), profile, new UUID(2, 1), 1, 1, 1));
        run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, level, 1));
    }

    private static MetadataCommand jobs(int count, WorkSpec spec) {
        return command(
                ChangeSet.apply(
                        "",
                        IntStream.range(0, count)
                                .<DesiredObject>mapToObj(i ->
                                        new DesiredWork(
                                                QualifiedName.parse("j" + i),
                                                Labels.NONE,
                                                spec,
                                                Origin.NONE))
                                .toList(),
                        ChangeSet.Options.NONE));
    }

    private static MetadataCommand command(ChangeSet changes) {
        return MetadataCommand.ApplyChangeSet.of(changes, 1);
    }

    private String run(MetadataCommand command) {
        Transition next = MetadataMachine.apply(state, state.version() + 1, command);
        state = next.state();
        return next.outcome().toString();
    }
}
