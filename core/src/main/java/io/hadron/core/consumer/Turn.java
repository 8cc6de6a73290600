package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.ConsumerStep;
import java.util.ArrayList;
import java.util.List;

/** Collects the result of one step. Entries are applied to the state as they are decided. */
final class Turn {

    private final ConsumerState state;
    private final long nowMs;
    private final List<ConsumerEntry> entries = new ArrayList<>(2);
    private final List<ConsumerEffect> effects = new ArrayList<>(2);

    Turn(ConsumerState state, long nowMs) {
        this.state = state;
        this.nowMs = nowMs;
    }

    long nowMs() {
        return nowMs;
    }

    ConsumerState state() {
        return state;
    }

    /** Applies an entry and adds it to the result. */
    void decide(ConsumerEntry entry) {
        state.apply(entry);
        entries.add(entry);
    }

    /** Adds an entry whose parts are already applied. */
    void decided(ConsumerEntry entry) {
        entries.add(entry);
    }

    /** Whether the step has given up messages or finished dead letters. */
    boolean decidedOnLetters() {
        for (ConsumerEntry entry : entries) {
            if (entry instanceof ConsumerEntry.GivenUpMessages
                    || entry instanceof ConsumerEntry.DeadLetterFinished) {
                return true;
            }
        }
        return false;
    }

    void effect(ConsumerEffect effect) {
        effects.add(effect);
    }

    void reply(ConsumerOutcome outcome) {
        effects.add(new ConsumerEffect.Reply(outcome));
    }

    ConsumerStep done() {
        return entries.isEmpty() && effects.isEmpty()
                ? ConsumerStep.NOTHING
                : new ConsumerStep(entries, effects);
    }
}
