package io.hadron.simulation.workflow.model;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The states of the stages of an instance, at one moment. */
final class Verdicts {
    private final ModelInstance instance;

    /** For stages that have not begun; {@code READY} = the stage may begin. */
    private final Map<String, StageState> derived = new HashMap<>();

    Verdicts(ModelInstance instance) {
        this.instance = instance;
    }

    StageState state(String name) {
        ModelStage begun = instance.begun.get(name);
        return begun != null ? begun.state() : mayBegin(name) ? StageState.PENDING : verdict(name);
    }

    boolean mayBegin(String name) {
        return !instance.begun.containsKey(name) && verdict(name) == StageState.READY;
    }

    boolean hasEnded(String name) {
        return state(name) == StageState.DONE
                || state(name) == StageState.SKIPPED
                || isBroken(name);
    }

    boolean neverRuns(String name) {
        return state(name) == StageState.SKIPPED || state(name) == StageState.STOPPED;
    }

    private boolean isBroken(String name) {
        return state(name) == StageState.FAILED || state(name) == StageState.STOPPED;
    }

    private StageState verdict(String name) {
        StageState known = derived.get(name);
        if (known == null) {
            StageSpec stage = instance.stage(name);
            known = stage.onFailure().isEmpty() ? ordinary(stage) : handler(stage);
            if (known == StageState.READY && instance.isCancelled(name)) {
                known = StageState.STOPPED;
            }
            derived.put(name, known);
        }
        return known;
    }

    private StageState ordinary(StageSpec stage) {
        List<String> before = awaited(stage);
        if (before.stream().anyMatch(this::isBroken)) {
            return StageState.STOPPED;
        }
        if (!before.stream().allMatch(this::hasEnded)) {
            return StageState.PENDING;
        }
        return stage.needs().stream().anyMatch(this::isBranchedOff)
                ? StageState.SKIPPED
                : StageState.READY;
    }

    private StageState handler(StageSpec stage) {
        List<String> named = stage.onFailure();
        if (cause(stage) == null) {
            if (!named.stream().allMatch(this::hasEnded)) {
                return StageState.PENDING;
            }
            return named.stream().anyMatch(this::isBroken)
                    ? StageState.STOPPED
                    : StageState.SKIPPED;
        }
        if (named.stream().anyMatch(this::hasTask)
                || !awaited(stage).stream().allMatch(this::hasEnded)) {
            return StageState.PENDING;
        }
        List<StageSpec.Dependency> needs = stage.needs();
        StageSpec.Dependency list = stage.each();
        boolean skipped =
                needs.stream().anyMatch(this::isBranchedOff)
                        || (!needs.isEmpty()
                                && needs.stream().allMatch(need -> values(need) == null))
                        || (list != null && values(list) == null);
        return skipped ? StageState.SKIPPED : StageState.READY;
    }

    private static List<String> awaited(StageSpec stage) {
        List<String> names = new ArrayList<>(stage.after());
        stage.needs().forEach(need -> names.add(need.stage()));
        return names;
    }

    private boolean hasTask(String name) {
        return state(name) == StageState.READY || state(name) == StageState.RUNNING;
    }

    /** See {@link TaskInputs#cause}. Returns null unless the stage is called. */
    @Nullable String cause(StageSpec stage) {
        String cause = null;
        for (String name : stage.onFailure()) {

            if (state(name) == StageState.FAILED) {
                return name;
            }
            if (instance.isCancelled(name) && state(name) == StageState.STOPPED) {
                cause = "";
            }
        }
        return cause;
    }

    private boolean isBranchedOff(StageSpec.Dependency need) {
        return !isBroken(need.stage()) && values(need) == null;
    }

    /** Returns an output of an ended stage, or null if there is none. */
    @Nullable List<String> values(StageSpec.Dependency need) {
        ModelStage from = instance.begun.get(need.stage());
        if (from == null) {
            return null;
        }
        if (instance.stage(need.stage()).each() == null) {
            return from.items.getFirst().outputs.get(need.output());
        }
        return from.items.isEmpty() || from.has(StageState.DONE)
                ? from.values(need.output())
                : null;
    }
}
