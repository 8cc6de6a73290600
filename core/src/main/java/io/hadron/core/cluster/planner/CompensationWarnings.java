package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.StageGraph.Node;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec.Dependency;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ways in which a pipeline leaves work without its undoing. Its stages must fit together.
 * A warning is harmful if the instance ends, and not if it is parked, which an operator sees.
 */
final class CompensationWarnings {
    private static final int MOST = 20;

    private final DesiredObject pipeline;
    private final PipelineSpec spec;
    private final StageGraph graph;
    private final List<Rehearsal> runs;

    /** Many rehearsals show the same fault, so the key names the fault. */
    private final Map<String, Warning> warnings = new LinkedHashMap<>();

    private CompensationWarnings(DesiredObject pipeline, PipelineSpec spec) {
        this.pipeline = pipeline;
        this.spec = spec;
        this.graph = new StageGraph(spec);
        this.runs = Rehearsal.all(graph);
    }

    static List<Warning> of(DesiredObject pipeline, PipelineSpec spec) {
        return spec.stages().stream().allMatch(stage -> stage.onFailure().isEmpty())
                ? List.of()
                : new CompensationWarnings(pipeline, spec).find();
    }

    private List<Warning> find() {
        for (Node node : graph.nodes()) {
            checkCancellable(node);
            node.spec().uses().stream()
                    .filter(used -> !spec.startsRound(used))
                    .forEach(used -> checkReachable(node, used));
        }
        List<Undoing> undoings = Undoing.in(graph);
        for (Rehearsal run : runs) {
            Node failure = run.failure();
            if (failure != null
                    && warnings.values().stream().filter(Warning::harmful).count() <= MOST) {
                undoings.forEach(undoing -> check(run, failure, undoing));
                if (undoings.isEmpty()) {
                    checkUndeclared(run, failure);
                }
            }
        }
        List<Warning> shown =
                new ArrayList<>(
                        warnings.values().stream()
                                .sorted(Comparator.comparing((Warning each) -> !each.harmful()))
                                .limit(MOST)
                                .toList());
        if (warnings.size() > MOST) {
            shown.add(
                    new Warning(
                            pipeline.ref(),
                            pipeline.origin().of("spec.stages"),
                            "the stages have more than " + MOST + " warnings",
                            "mend these to see the others"));
        }
        return shown;
    }

    private void check(Rehearsal run, Node failure, Undoing undoing) {
        List<Node> ran = undoing.compensations().stream().filter(run::hasRun).toList();
        // Each branch may have a compensation of its own, and 'undoes' leaves no doubt.
        if (ran.stream()
                .anyMatch(node ->
                        node.spec().undoes() != null
                                || !undoing.work().conditions().containsAll(node.conditions()))) {
            return;
        }
        List<Node> owing =
                undoing.compensations().stream()
                        .filter(node -> !run.hasRun(node) && undoing.isOwedBy(node, run))
                        .toList();
        List<Node> skipped = owing.stream().filter(node -> isSkipped(run, node)).toList();
        skipped.forEach(node -> warnOfSkip(run, node, undoing.work(), ran));
        if (ran.isEmpty() && skipped.isEmpty() && !owing.isEmpty()) {
            checkEnd(run, failure, undoing, owing);
        }
    }

    /** A compensation without its list has nothing to do, so only dependencies count. */
    private boolean isSkipped(Rehearsal run, Node node) {
        boolean due =
                node.isHandler()
                        ? run.isCalled(node)
                        : !run.isStopped(node)
                                && graph.nodes(node.before())
                                        .anyMatch(earlier ->
                                                earlier.recovering() && run.isDone(earlier));
        Dependency list = node.spec().each();
        return due && !run.leftOut(node).isEmpty() && (list == null || run.exists(list));
    }

    private void warnOfSkip(Rehearsal run, Node node, Node work, List<Node> ran) {
        boolean parks = isWithheld(run, node);
        String other =
                ran.isEmpty()
                        ? ""
                        : "; or, if %s undoes %s, say so in its 'undoes'"
                                .formatted(ran.getFirst().name(), work.name());
        for (Dependency absent : run.leftOut(node)) {
            // Without this dependency the stage would be ordinary work, and run for every instance.
            boolean calls = !node.isHandler() && graph.node(absent.stage()).recovering();
            warn(
                    node,
                    "dependencies",
                    absent.toString(),
                    "%s is skipped if %s is absent, although it has to undo %s"
                                    .formatted(node.name(), absent, work.name())
                            + (parks ? ": the instance is then parked" : ""),
                    (calls ? "give " + node.name() + " an 'onFailure' of its own, and " : "")
                            + "move "
                            + absent
                            + " from 'dependencies' to 'uses'"
                            + other,
                    !parks);
        }
    }

    /**
     * Tells whether the machine parks a skipped compensation, by the rule of {@code
     * OwedCompensation}. After any other skip, a cancelled instance ends.
     */
    private boolean isWithheld(Rehearsal run, Node node) {
        return node.isHandler()
                && node.spec().each() == null
                && run.leftOut(node).stream()
                        .map(absent -> graph.node(absent.stage()))
                        .allMatch(giver ->
                                !giver.recovering()
                                        && gets(run, node.needs().stream(), giver)
                                        && !isTakenCareOf(run, giver));
    }

    private boolean isTakenCareOf(Rehearsal run, Node work) {
        return graph.nodes().stream()
                .filter(node -> node.recovering() && run.hasRun(node))
                .anyMatch(node ->
                        gets(
                                run,
                                Stream.concat(node.needs().stream(), node.spec().uses().stream()),
                                work));
    }

    private static boolean gets(Rehearsal run, Stream<Dependency> inputs, Node giver) {
        return inputs.anyMatch(input -> input.stage().equals(giver.name()) && run.exists(input));
    }

    /**
     * A dead letter is harmless if the failure has stopped no stage that the compensation guards:
     * the work then stands rightly, or goes on after a redrive.
     */
    private void checkEnd(Rehearsal run, Node failure, Undoing undoing, List<Node> owing) {
        String end = end(run, failure);
        BitSet guarded = new BitSet();
        owing.forEach(node -> guarded.or(callers(node)));
        Optional<Node> stopped = graph.nodes(guarded).filter(run::isStopped).findFirst();
        boolean goesOn =
                graph.nodes(guarded)
                        .anyMatch(node ->
                                node.follows(failure)
                                        && !run.isStopped(node)
                                        && (run.isDone(node) || !node.recovering()));
        if (end == null
                || goesOn
                || isMeant(run, failure, guarded)
                || (stopped.isEmpty() && areAlternatives(failure, undoing.work()))) {
            return;
        }
        Optional<Node> fit =
                owing.stream()
                        .filter(node ->
                                node.isHandler() && !node.names(failure) && !failure.follows(node))
                        .findFirst();
        Node shown = fit.orElse(owing.getFirst());
        String work = undoing.work().name();
        String mend =
                fit.isEmpty()
                        ? "give " + failure.name() + " an onFailure stage with " + undoing.edge()
                        : "add " + failure.name() + " to 'onFailure' of " + shown.name();
        warn(
                shown,
                shown.isHandler() ? "onFailure" : "dependencies",
                failure.name(),
                "if %s is given up, the instance ends %s, and %s does not undo %s"
                                .formatted(failure.name(), end, shown.name(), work)
                        + stopped.map(node ->
                                        ": "
                                                + node.name()
                                                + " is only stopped, which calls no onFailure stage")
                                .orElse(""),
                "%s; or, if %s must stand then, give %s an onFailure stage of its own with 'undoes: []'"
                        .formatted(mend, work, failure.name()),
                stopped.isPresent() || handlers(run, failure).findAny().isPresent());
    }

    /**
     * No edge says what is undone here, but a handler may find the work by the instance's event.
     */
    private void checkUndeclared(Rehearsal run, Node failure) {
        String end = end(run, failure);
        Optional<Node> work =
                graph.nodes(failure.past())
                        .filter(node ->
                                run.isDone(node)
                                        && !node.recovering()
                                        && node.spec().await() == null)
                        .reduce((_, later) -> later);
        if (end == null || work.isEmpty()) {
            return;
        }
        BitSet covered = new BitSet();
        graph.nodes().stream().filter(run::hasRun).forEach(node -> covered.or(node.named()));
        graph.nodes().stream()
                .filter(node ->
                        node.isHandler()
                                && run.isStopped(node)
                                && node.spec().undoes() == null
                                && !node.named().intersects(covered)
                                && !isMeant(run, failure, node.named()))
                .filter(node ->
                        graph.nodes(node.named())
                                .anyMatch(named ->
                                        !named.recovering() && named.spec().await() == null))
                .forEach(node ->
                        warn(
                                node,
                                "onFailure",
                                failure.name(),
                                "if %s is given up, the instance ends %s without %s: a stage that is only stopped calls no onFailure stage"
                                        .formatted(failure.name(), end, node.name()),
                                "if %s undoes %s, add %s to its 'onFailure', and else give it 'undoes: []', or name there the stages that it undoes"
                                        .formatted(
                                                node.name(),
                                                work.orElseThrow().name(),
                                                failure.name()),
                                true));
    }

    /**
     * Tells whether the work is meant to stand: a handler of this failure has {@code undoes: []},
     * and handles none of the guarded stages.
     */
    private boolean isMeant(Rehearsal run, Node failure, BitSet guarded) {
        return handlers(run, failure)
                .anyMatch(node -> {
                    List<String> undoes = node.spec().undoes();
                    return undoes != null && undoes.isEmpty() && !node.named().intersects(guarded);
                });
    }

    private Stream<Node> handlers(Rehearsal run, Node failure) {
        return graph.nodes().stream().filter(node -> node.names(failure) && run.isDone(node));
    }

    /** Returns the stages whose failure leads to a compensation. */
    private BitSet callers(Node compensation) {
        BitSet callers = (BitSet) compensation.named().clone();
        if (!compensation.isHandler()) {
            graph.nodes(compensation.past()).forEach(earlier -> callers.or(earlier.named()));
        }
        return callers;
    }

    /**
     * Returns how a failure ends the instance, or null if it is parked, where an operator sees it.
     */
    private @Nullable String end(Rehearsal run, Node failure) {
        return handlers(run, failure)
                .findFirst()
                .map(node -> "after " + node.name())
                .orElse(
                        spec.deadLetter() == null || failure.recovering()
                                ? null
                                : "as a dead letter");
    }

    /** Two optional outputs of one stage are taken for a choice, of which a handler gives one. */
    private static boolean areAlternatives(Node one, Node other) {
        return !Collections.disjoint(deciders(one, other), deciders(other, one));
    }

    private static Set<String> deciders(Node of, Node except) {
        return of.conditions().stream()
                .filter(output -> !except.conditions().contains(output))
                .map(output -> output.substring(0, output.indexOf('.')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * A handler that names no work in {@code undoes} may be a reminder, followed by ordinary work.
     */
    private void checkCancellable(Node node) {
        if (node.isHandler() || !node.recovering() || node.spec().undoes() != null) {
            return;
        }
        for (Dependency need : node.needs()) {
            Node handler = graph.node(need.stage());
            List<String> undone = handler.spec().undoes();
            if (handler.recovering()
                    && Undoing.handlesTimeouts(graph, handler)
                    && (undone == null || undone.isEmpty())) {
                String wait = handler.spec().onFailure().getFirst();
                warn(
                        node,
                        need.equals(node.spec().each()) ? "each" : "dependencies",
                        handler.name(),
                        "%s depends on the onFailure stage %s, so it counts as compensation and also runs after a cancellation"
                                .formatted(node.name(), handler.name()),
                        "give %1$s 'onTimeout: continue', and replace 'onFailure' of %2$s by the dependency %1$s.timeout; or, if %3$s is compensation, give it onFailure: [%1$s] or 'undoes'"
                                .formatted(wait, handler.name(), node.name()),
                        true);
            }
        }
    }

    private void checkReachable(Node node, Dependency used) {
        List<Rehearsal> giving = runs.stream().filter(run -> run.exists(used)).toList();
        if (!node.isHandler()
                && !giving.isEmpty()
                && giving.stream().allMatch(run -> run.isStopped(node))) {
            warn(
                    node,
                    "uses",
                    used.toString(),
                    "%s never gets %s: the failure that leads to %s stops it"
                            .formatted(node.name(), used, used.stage()),
                    "move " + used + " to the 'dependencies' of a further stage",
                    false);
        }
    }

    private void warn(
            Node node,
            String field,
            String subject,
            String message,
            String advice,
            boolean harmful) {
        String path = graph.path(node) + "." + field;
        warnings.merge(
                path + " " + subject,
                new Warning(pipeline.ref(), pipeline.origin().of(path), message, advice, harmful),
                (first, later) -> first.harmful() || !later.harmful() ? first : later);
    }
}
