package io.hadron.simulation.ledger;

import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.history.Rule;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.cluster.RunScene;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges subscriptions by what handlers, operators and the readers of end events have seen. The key
 * of a child is a ticket: {@code order:round:stage:item}.
 */
final class LoopLedger {
    private static final Pattern END =
            Pattern.compile(
                    "\\{\"pipeline\":\"(.*?)\",\"instance\":\"(.*?)\".*?\"state\":\"(\\w+)\".*");

    /** The state of an instance in the committed log. */
    private record Standing(String name, InstancePhase phase, boolean cancelling, int round) {}

    private final RunScene scene;
    private final Map<String, String> workByKey = new HashMap<>();
    private final Map<String, String> keyByTask = new HashMap<>();
    private final Map<String, Integer> roundByEvent = new HashMap<>();
    private final Map<String, Integer> lastRounds = new HashMap<>();
    private final Map<String, Integer> retries = new HashMap<>();
    private final Map<String, Integer> earlyEnds = new HashMap<>();
    private final Map<String, Set<Integer>> billed = new HashMap<>();

    /** By {@code pipeline partition/offset}. */
    private final SortedMap<String, Standing> parents = new TreeMap<>();

    private final SortedMap<String, Standing> children = new TreeMap<>();
    private final Map<String, Integer> parkings = new HashMap<>();

    LoopLedger(RunScene scene) {
        this.scene = scene;
    }

    static String place(ShopPartition partition, long offset) {
        return partition.pipeline + " " + partition.index + "/" + offset;
    }

    static String orderOf(String name) {
        return name.split(":", -1)[0];
    }

    private void require(boolean holds, Rule rule, String text) {
        if (!holds) {
            scene.broken(rule, text);
        }
    }

    void committed(ShopPartition partition) {
        boolean child = partition.pipeline.equals(LoopGraph.CHILD);
        for (InstanceView instance : partition.instances()) {
            String place = place(partition, instance.offset());
            int loop = instance.graph().spec().stageIndex(child ? LoopGraph.WORK : LoopGraph.BILL);
            var now =
                    new Standing(
                            partition.order(instance),
                            instance.phase(),
                            instance.isCancelling() || instance.phase() == InstancePhase.CANCELLED,
                            Math.max(1, instance.round(loop)));
            Standing before = (child ? children : parents).put(place, now);
            if (now.phase == InstancePhase.PARKED
                    && (before == null || before.phase != now.phase)) {
                parkings.merge(place, 1, Integer::sum);
            }
            if (now.cancelling) {
                cancelled(place);
            }
            if (child && before == null) {
                started(now.name);
            }
        }
    }

    private void started(String ticket) {
        List<Standing> all =
                children.values().stream().filter(child -> child.name.equals(ticket)).toList();
        if (all.size() > 1) {
            scene.reached(LoopSituation.CHILD_STARTED_AGAIN);
        }
        require(
                all.size() <= 1 + retries.getOrDefault(orderOf(ticket), 0)
                        && all.stream()
                                        .filter(child ->
                                                !child.phase.isEnded()
                                                        || child.phase == InstancePhase.DONE)
                                        .count()
                                <= 1,
                Rule.U4_CHILD_ONCE,
                ticket + " has the children " + all);
    }

    /** An operator may have let a failed call start another child. */
    void retried(String order) {
        retries.merge(order, 1, Integer::sum);
    }

    /** An operator tries to end a loop that is parked at its max. */
    void mayEndIn(String order, int round) {
        earlyEnds.put(order, round);
    }

    /** The cancellation of an instance is confirmed. */
    void cancelled(String place) {
        Standing standing = parents.getOrDefault(place, children.get(place));
        if (standing != null && lastRounds.putIfAbsent(place, standing.round) == null) {
            if (children.containsKey(place)) {
                scene.reached(LoopSituation.CHILD_CANCELLED);
            } else if (standing.round > 1) {
                scene.reached(LoopSituation.CANCELLED_IN_LATER_ROUND);
            }
        }
    }

    /** Tells whether the parent of a child still waits for it. */
    boolean isWanted(String ticket) {
        return parents.values().stream()
                .anyMatch(parent ->
                        parent.name.equals(orderOf(ticket))
                                && !parent.cancelling
                                && !parent.phase.isEnded());
    }

    /**
     * A handler is called.
     *
     * @param round by the handler's inputs; 1 outside the loop
     */
    void called(String place, String name, String stage, int round, int toldRound, String key) {
        String work = name + " " + stage + " in round " + round;
        String owner = workByKey.computeIfAbsent(key, _ -> work);
        require(
                owner.equals(work),
                Rule.U1_ROUND_KEYS,
                work + " has the key of " + owner + ": " + key);
        // No child undoes its work, so all children of a ticket share their keys.
        String task = children.containsKey(place) ? work : place + " " + work;
        String first = keyByTask.computeIfAbsent(task, _ -> key);
        require(
                first.equals(key),
                Rule.U1_ROUND_KEYS,
                work + " has the keys " + first + " and " + key);
        require(
                round == toldRound,
                Rule.U1_ROUND_KEYS,
                work + " is told that it is in round " + toldRound);
        require(
                round <= lastRounds.getOrDefault(place, round),
                Rule.U2_NO_ROUND_AFTER_CANCEL,
                work + " runs, but was cancelled in round " + lastRounds.get(place));
        if (stage.equals(LoopGraph.BILL)) {
            billed.computeIfAbsent(name, _ -> new TreeSet<>()).add(round);
            if (round > 2) {
                scene.reached(LoopSituation.THIRD_ROUND_BILLED);
            }
        }
    }

    void compensated(String order) {
        for (Standing child : children.values()) {
            if (orderOf(child.name).equals(order)) {
                scene.reached(LoopSituation.COMPENSATED_AFTER_CHILD);
                require(
                        child.phase.isEnded(),
                        Rule.U5_CHILD_ENDS_WITH_PARENT,
                        order + " is compensated beside " + child);
            }
        }
    }

    void received(String order, int round, SimEvent event) {
        int first = roundByEvent.computeIfAbsent(event.id(), _ -> round);
        require(
                first == round && event.key().equals(order),
                Rule.U6_EVENT_IN_ONE_ROUND,
                order + " gets " + event + " in the rounds " + first + " and " + round);
        if (round > 1) {
            scene.reached(LoopSituation.EVENT_IN_LATER_ROUND);
        }
    }

    void collected(List<String> tickets, List<String> results) {
        require(
                tickets.equals(results),
                Rule.U4_CHILD_ONCE,
                "the calls " + tickets + " have the results " + results);
        if (!results.isEmpty()) {
            scene.reached(LoopSituation.CHILD_RESULT_READ);
        }
    }

    /**
     * @param records the values in the stream of end events
     * @param rounds that each order wants
     */
    void finish(List<String> records, ToIntFunction<String> rounds) {
        children.forEach((place, child) ->
                require(
                        child.phase.isEnded() || isWanted(child.name),
                        Rule.U5_CHILD_ENDS_WITH_PARENT,
                        place + " outlives its parent: " + child));
        Map<String, List<String>> events = new HashMap<>();
        for (String record : records) {
            Matcher end = END.matcher(record);
            if (end.matches()) {
                events.computeIfAbsent(end.group(1) + " " + end.group(2), _ -> new ArrayList<>())
                        .add(end.group(3));
            }
        }
        Stream.of(parents, children)
                .forEach(all ->
                        all.forEach((place, standing) ->
                                checkEnd(place, standing, events.getOrDefault(place, List.of()))));
        for (Standing parent : parents.values()) {
            Set<Integer> bills = billed.getOrDefault(parent.name, Set.of());
            require(
                    parent.phase != InstancePhase.DONE
                            || bills.size() == rounds.applyAsInt(parent.name)
                            || bills.size() == earlyEnds.getOrDefault(parent.name, -1),
                    Rule.U1_ROUND_KEYS,
                    parent + " has the bills " + bills);
        }
    }

    private void checkEnd(String place, Standing standing, List<String> states) {
        List<String> ends = states.stream().filter(state -> !state.equals("PARKED")).toList();
        if (!standing.phase.isEnded()) {
            scene.broken(Rule.G5_ALL_END, place + " stays open: " + standing);
        } else {
            require(
                    ends.equals(List.of(standing.phase.name()))
                            && states.size() - 1 >= parkings.getOrDefault(place, 0),
                    Rule.U3_ONE_EVENT_PER_END,
                    place + " is " + standing + ", but has the events " + states);
        }
    }
}
