package io.hadron.storage.rocksdb;

import java.util.function.Predicate;

/** Finishes the present payload file early, because only finished files are reclaimed. */
final class EndOfFile extends InternalWrite {
    private final Predicate<PayloadWriter> condition;
    private boolean held;

    private EndOfFile(Predicate<PayloadWriter> condition) {
        this.condition = condition;
    }

    /** Waits for the writer, and returns whether the condition held. */
    static boolean when(CommitWriter writer, Predicate<PayloadWriter> condition)
            throws InterruptedException {
        EndOfFile end = new EndOfFile(condition);
        writer.submit(end);
        return end.await() && end.held;
    }

    @Override
    void addTo(BatchAssembler assembler) {
        held = condition.test(assembler.payloads());
        if (held) {
            assembler.payloads().endEarly();
        }
    }
}
