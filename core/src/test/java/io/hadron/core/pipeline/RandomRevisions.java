package io.hadron.core.pipeline;

import io.hadron.core.model.EventRules;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StageSpec.Dependency;
import io.hadron.core.model.StartPosition;
import io.hadron.core.pipeline.decide.PipelineInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Makes random revisions of one pipeline. Each keeps some stages of the one before. */
final class RandomRevisions {
    private final Random random;
    private final List<StageSpec> stages = new ArrayList<>();
    private boolean plain;
    private long revision = 1;

    RandomRevisions(Random random) {
        this.random = random;
        this.plain = oneIn(4);
    }

    PipelineInput.Define next(boolean level13) {
        plain ^= oneIn(6);
        stages.subList(random.nextInt(stages.size() + 1), stages.size()).clear();
        for (int size = random.nextInt(2, 7); stages.size() < size; ) {
            stages.add(stage(level13 && !plain));
        }
        if (!plain) {
            stages.replaceAll(stage -> oneIn(5) ? vary(stage, level13) : stage);
        }
        List<StageSpec> shuffled = new ArrayList<>(stages);
        Collections.shuffle(shuffled, random);
        boolean letters = oneIn(2);
        var spec =
                new PipelineSpec(
                        new ObjectName("in"),
                        List.of("t.*"),
                        random.nextInt(1, 4),
                        oneIn(3) ? Ordering.KEY : Ordering.NONE,
                        new StartPosition.First(),
                        oneIn(8) ? 0 : 4,
                        letters ? new ObjectName("out") : null,
                        shuffled,
                        !plain && oneIn(4),
                        level13 && !plain && oneIn(3)
                                ? new EventRules(List.of("e2"), null, null)
                                : EventRules.NONE);
        var meta = new ObjectMeta(Rig.ID, ++revision, Labels.NONE, null, 0, 0);
        return new PipelineInput.Define(
                new PipelineInfo(meta, QualifiedName.parse("n/p"), new ObjectId(2), spec),
                letters ? Rig.TARGET : null,
                0);
    }

    private StageSpec stage(boolean outcomes) {
        List<String> names = stages.stream().map(StageSpec::name).toList();
        StageSpec.Await await =
                plain || !oneIn(6)
                        ? null
                        : new StageSpec.Await(
                                List.of("e" + random.nextInt(2)),
                                Duration.ofMillis(FlowRig.WAIT_MS),
                                outcomes && oneIn(2));
        boolean works = await == null;
        List<Dependency> lists = plain || !works ? List.of() : some(outputs(true), 2);
        List<Dependency> needs = some(outputs(false), 3);
        List<Dependency> uses = outcomes && works ? some(outputs(false), 6) : List.of();
        return new StageSpec(
                "s" + stages.size(),
                some(names, 6),
                needs,
                IntStream.range(0, works ? random.nextInt(3) : 0).mapToObj(this::output).toList(),
                Duration.ofMillis(Rig.TIMEOUT_MS),
                random.nextInt(1, 3),
                Rig.CHAIN.getFirst().backoff(),
                await,
                lists.isEmpty() ? null : lists.getFirst(),
                !plain && oneIn(2) ? some(names, 2) : List.of(),
                uses.stream().filter(used -> !needs.contains(used)).toList(),
                outcomes && works && oneIn(2));
    }

    /** Changes a stage, but leaves the outputs that later stages need. */
    private StageSpec vary(StageSpec old, boolean outcomes) {
        return new StageSpec(
                old.name(),
                old.after(),
                oneIn(3) ? List.of() : old.dependencies(),
                old.outputs(),
                old.timeout(),
                random.nextInt(1, 4),
                old.backoff(),
                old.await(),
                old.each(),
                oneIn(3) ? List.of() : old.onFailure(),
                old.uses(),
                outcomes && old.await() == null && oneIn(2));
    }

    private StageSpec.Output output(int index) {
        return new StageSpec.Output(
                "o" + index,
                plain || oneIn(2) ? QualifiedName.parse("n/out") : null,
                !plain && oneIn(3),
                !plain && oneIn(3));
    }

    private List<Dependency> outputs(boolean listsOnly) {
        List<Dependency> outputs = new ArrayList<>();
        for (StageSpec stage : stages) {
            for (int i = 0; i < stage.outputs().size(); i++) {
                if (!listsOnly || stage.givesList(i)) {
                    outputs.add(new Dependency(stage.name(), stage.outputs().get(i).name()));
                }
            }
        }
        return outputs;
    }

    private <T> List<T> some(List<T> all, int odds) {
        return all.stream().filter(_ -> oneIn(odds)).toList();
    }

    private boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }
}
