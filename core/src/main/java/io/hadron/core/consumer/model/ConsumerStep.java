package io.hadron.core.consumer.model;

import java.util.List;

/**
 * The result of a step. The machine has already applied the entries. The driver encodes them with
 * {@code ConsumerMachine.encode} and appends the record to the log. A record may contain the
 * entries of several steps, but the entries of one step must stay together.
 *
 * <p>The driver performs the effects when the record is committed, or at once if they are
 * {@linkplain ConsumerEffect#isEarly early}. The effects of a step without entries must wait for
 * the entries of earlier steps.
 */
public record ConsumerStep(List<ConsumerEntry> entries, List<ConsumerEffect> effects) {

    public static final ConsumerStep NOTHING = new ConsumerStep(List.of(), List.of());

    public ConsumerStep {
        entries = List.copyOf(entries);
        effects = List.copyOf(effects);
    }
}
