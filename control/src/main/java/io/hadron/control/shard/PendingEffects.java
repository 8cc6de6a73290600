package io.hadron.control.shard;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Actions that wait for the commit of the entries decided with them: persist, then send. Shard
 * thread only.
 */
public final class PendingEffects {
    private record Effect(Runnable perform, Runnable drop) {}

    private record Gate(long end, List<Effect> effects) {}

    private final Deque<Gate> gates = new ArrayDeque<>(0);
    private List<Effect> undated = new ArrayList<>();

    /**
     * Adds an action of this turn.
     *
     * @param drop runs instead if the term ends first
     */
    public void add(Runnable perform, Runnable drop) {
        undated.add(new Effect(perform, drop));
    }

    /**
     * Makes all actions added since the last call wait for the commit of the log up to this end.
     */
    public void gate(long end) {
        if (!undated.isEmpty()) {
            gates.add(new Gate(end, undated));
            undated = new ArrayList<>();
        }
    }

    /** Runs the actions whose entries are committed. False if there were none. */
    public boolean committed(long end) {
        boolean any = false;
        Gate gate;
        while ((gate = gates.peek()) != null && gate.end <= end) {
            gates.remove();
            gate.effects.forEach(effect -> effect.perform.run());
            any = true;
        }
        return any;
    }

    /** Ends the term: drops all actions. */
    public void clear() {
        gate(Long.MAX_VALUE);
        gates.forEach(gate -> gate.effects.forEach(effect -> effect.drop.run()));
        gates.clear();
    }
}
