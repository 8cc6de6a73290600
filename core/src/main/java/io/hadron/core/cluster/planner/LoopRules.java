package io.hadron.core.cluster.planner;

import io.hadron.core.model.CallSpec;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StageSpec.Dependency;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The part of {@link StageRules} for loops, calls and results. */
record LoopRules(PipelineSpec spec, StageRules rules) {
    void checkFields() {
        checkReturns();
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            if (stage.repeat() != null) {
                checkRepeat(stage, stage.repeat(), StageRules.path(i) + ".repeat");
            }
            if (stage.call() != null) {
                checkCall(stage, stage.call(), StageRules.path(i));
            }
        }
    }

    private void checkReturns() {
        List<Dependency> returns = spec.end().returns();
        if (rules.exceeds(
                "spec.returns", "outputs in returns", returns.size(), StageSpec.MAX_OUTPUTS)) {
            return;
        }
        Set<String> names = new TreeSet<>();
        for (int i = 0; i < returns.size(); i++) {
            Dependency output = returns.get(i);
            String path = "spec.returns[" + i + "]";
            int giver = spec.stageIndex(output.stage());
            if (giver < 0 || spec.stages().get(giver).outputIndex(output.output()) < 0) {
                rules.problem(
                        ProblemCode.UNKNOWN_OUTPUT,
                        path,
                        "it returns " + output + ", which does not exist",
                        "name an output as STAGE.OUTPUT");
            } else if (isTimeout(output)) {
                invalid(
                        path,
                        output + " is no record that could be returned",
                        "return an output of a stage that depends on it");
            } else if (!names.add(output.output())) {
                invalid(
                        path,
                        "two results have the name " + output.output(),
                        "rename one output; a caller knows a result by that name alone");
            }
        }
    }

    private void checkRepeat(StageSpec stage, RepeatSpec repeat, String path) {
        int position = stage.outputIndex(repeat.with());
        StageSpec.Output output = position < 0 ? null : stage.outputs().get(position);
        if (stage.each() != null) {
            invalid(
                    path,
                    stage.name() + " has both 'each' and 'repeat'",
                    "let a stage after the items decide on the next round");
        } else if (output == null || !output.optional() || output.many()) {
            invalid(
                    path + ".with",
                    repeat.with() + " is no optional single output of " + stage.name(),
                    "declare it as {name: "
                            + repeat.with()
                            + ", optional: true}; the loop ends when the handler leaves it out");
        }
        if (spec.stageIndex(repeat.from()) < 0) {
            rules.problem(
                    ProblemCode.UNKNOWN_STAGE,
                    path + ".from",
                    stage.name() + " repeats from " + repeat.from() + ", which does not exist",
                    "name the first stage of a round");
        }
    }

    private void checkCall(StageSpec stage, CallSpec call, String path) {
        Dependency with = call.with();
        StageSpec giver = with == null ? null : rules.giverOf(stage, with, path + ".with");
        if (with != null && giver != null && giver.givesList(giver.outputIndex(with.output()))) {
            invalid(
                    path + ".with",
                    with + " is a list, but a child has one event",
                    "use 'each' to start a child for each record");
        }
        if (with != null && giver != null && isTimeout(with)) {
            invalid(
                    path + ".with",
                    with + " is no record that could start a child",
                    "name it in 'dependencies'");
        }
        if (!stage.streams().isEmpty()) {
            invalid(
                    path + ".outputs",
                    "an output of the call " + stage.name() + " has a stream",
                    "let the stage of " + call.pipeline() + " publish it");
        }
    }

    /** The graph must have no cycle and no unknown name. */
    void checkBodies() {
        StageGraph graph = new StageGraph(spec);
        BitSet repeated = new BitSet();
        for (int last = 0; last < spec.stages().size(); last++) {
            StageSpec stage = spec.stages().get(last);
            if (stage.repeat() == null) {
                continue;
            }
            BitSet body = RepeatSpec.body(spec, last);
            String path = StageRules.path(last) + ".repeat";
            if (body.isEmpty()) {
                invalid(
                        path + ".from",
                        stage.repeat().from() + " does not come before " + stage.name(),
                        "name the stage itself, or one that it waits for");
            } else if (body.intersects(repeated)) {
                invalid(
                        path,
                        "the loop of " + stage.name() + " overlaps another loop",
                        "for a loop within a loop, call another pipeline");
            } else {
                checkBody(graph, last, body);
            }
            repeated.or(body);
        }
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            if (stage.await() != null
                    && stage.await().queue()
                    && !(repeated.get(i) && stage.awaitsEvent())) {
                invalid(
                        StageRules.path(i) + ".await.queue",
                        "the queue of "
                                + stage.name()
                                + " would stay empty: only a wait for events within a loop has further rounds",
                        "remove 'queue', or repeat the stage");
            }
        }
    }

    private void checkBody(StageGraph graph, int last, BitSet body) {
        StageSpec end = spec.stages().get(last);
        Dependency again = new Dependency(end.name(), Objects.requireNonNull(end.repeat()).with());
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            StageGraph.Node node = graph.node(stage.name());
            String path = StageRules.path(i);
            boolean outside = !body.get(i) && !node.recovering();
            if (body.get(i) && (node.recovering() || node.isHandler())) {
                invalid(
                        i == last ? path + ".repeat" : path,
                        stage.name() + " is a compensation within the loop of " + end.name(),
                        "let the handler return the failure as an output, or move the stages into a pipeline that the loop calls");
            } else if (outside && (stage.needs().contains(again) || stage.uses().contains(again))) {
                invalid(
                        path + (stage.uses().contains(again) ? ".uses" : ".dependencies"),
                        stage.name()
                                + " lies outside the loop, which ends only when "
                                + again
                                + " is absent",
                        "give it another output of " + end.name());
            } else if (outside && followsPart(i, last, body)) {
                invalid(
                        path,
                        stage.name()
                                + " follows a part of the loop, but not its end "
                                + end.name()
                                + ", so it would run in the first round only",
                        "add "
                                + end.name()
                                + " to its 'after', or let "
                                + end.name()
                                + " wait for it");
            }
        }
    }

    private boolean isTimeout(Dependency output) {
        return spec.stages().get(spec.stageIndex(output.stage())).await() != null
                && output.output().equals(StageSpec.Await.TIMEOUT.name());
    }

    private boolean followsPart(int stage, int last, BitSet body) {
        BitSet past = spec.past(stage);
        return past.intersects(body) && !past.get(last);
    }

    private void invalid(String path, String message, String advice) {
        rules.problem(ProblemCode.INVALID_VALUE, path, message, advice);
    }
}
