package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupChoices;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineChoices;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import io.hadron.raft.controller.Wishes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The values that an author has chosen in place of the defaults of feature level 20. */
class ChoicesCodecTest {
    private static final QualifiedName NAME = QualifiedName.parse("default/x");
    private static final ObjectName INPUT = new ObjectName("in");
    private static final Retention WEEK = new Retention(Duration.ofDays(7), null);
    private static final List<Spec> OLDER =
            List.of(
                    StreamSpec.standard().withRetention(WEEK),
                    group(GroupChoices.NONE),
                    pipeline(null, PipelineChoices.NONE, OnUnknown.DEFAULT),
                    pipeline(null, PipelineChoices.NONE, OnUnknown.PARK));
    private static final List<Spec> CHOSEN =
            List.of(
                    StreamSpec.standard().withRetention(WEEK.withDeletesUnfinished(true)),
                    group(new GroupChoices(true, false, false)),
                    group(new GroupChoices(false, true, false)),
                    group(new GroupChoices(false, false, true)),
                    pipeline(null, new PipelineChoices(true, false), OnUnknown.DEFAULT),
                    pipeline(null, new PipelineChoices(false, true), OnUnknown.PARK),
                    pipeline(null, PipelineChoices.NONE, OnUnknown.FAIL),
                    pipeline(Duration.ZERO, PipelineChoices.NONE, OnUnknown.DEFAULT),
                    pipeline(Duration.ofHours(1), PipelineChoices.NONE, OnUnknown.DEFAULT));
    private static final List<Spec> ALL = Stream.concat(OLDER.stream(), CHOSEN.stream()).toList();

    private static GroupSpec group(GroupChoices choices) {
        return GroupSpec.of(INPUT)
                .with(Ordering.NONE, GroupSpec.DeliveryPolicy.DEFAULT, null, choices);
    }

    private static PipelineSpec pipeline(
            @Nullable Duration dedupe, PipelineChoices choices, OnUnknown onUnknown) {
        StageSpec stage =
                new StageSpec(
                        "a",
                        List.of(),
                        List.of(),
                        List.of(),
                        StageSpec.DEFAULT_TIMEOUT,
                        StageSpec.DEFAULT_ATTEMPTS,
                        Backoff.DEFAULT,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        false);
        List<StageSpec> stages = List.of(stage.withOnUnknown(onUnknown));
        StartPosition start = new StartPosition.First();
        return new PipelineSpec(
                        INPUT,
                        List.of(),
                        PipelineSpec.DEFAULT_PARALLEL,
                        Ordering.NONE,
                        start,
                        PipelineSpec.DEFAULT_HISTORY,
                        null,
                        stages,
                        false,
                        new EventRules(List.of(), null, dedupe))
                .with(Ordering.NONE, start, stages, choices);
    }

    private static MetadataCommand.ApplyChangeSet command(Spec spec) {
        return Wishes.apply("r", new DesiredObject(NAME, Labels.NONE, spec, Origin.NONE));
    }

    private static SchemaObject stored(Spec spec) {
        ObjectMeta meta = ObjectMeta.created(new ObjectId(5), Labels.NONE, null, 1_000);
        ObjectId input = new ObjectId(4);
        return switch (spec) {
            case GroupSpec group -> new SchemaObject.GroupInfo(meta, NAME, input, group);
            case PipelineSpec pipeline ->
                    new SchemaObject.PipelineInfo(meta, NAME, input, pipeline);
            case Spec stream -> new SchemaObject.StreamInfo(meta, NAME, (StreamSpec) stream);
        };
    }

    private static boolean isTooNewFor(int level, Spec spec) {
        var raise = new MetadataCommand.RaiseLevel(null, level, 0);
        return FeatureLevelGate.isTooNew(
                MetadataMachine.apply(MetadataState.genesis(), 1, raise).state(), command(spec));
    }

    @Test
    void eachChoiceComesBackFromTheLogAndFromTheStore() {
        for (Spec spec : ALL) {
            MetadataCommand command = command(spec);
            StateEntry entry = new StateEntry.ObjectEntry(stored(spec));

            assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command))))
                    .isEqualTo(command);
            assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
        }
    }

    @Test
    void eachChoiceHasItsOwnFingerprint() {
        assertThat(ALL.stream().map(spec -> command(spec).fingerprint()).toList())
                .doesNotHaveDuplicates();
    }

    @Test
    void noChoiceEntersTheLogOfOlderNodes() {
        int level = FeatureLevel.SAFE_DEFAULTS;

        assertThat(CHOSEN).allMatch(spec -> isTooNewFor(level - 1, spec));
        assertThat(CHOSEN).noneMatch(spec -> isTooNewFor(level, spec));
        assertThat(OLDER).noneMatch(spec -> isTooNewFor(level - 1, spec));
    }
}
