package io.hadron.control.copy;

import java.util.function.Consumer;

/** Finds out whether a leader has a successor that it has not heard of. */
@FunctionalInterface
public interface SuccessorCheck {
    /**
     * Asks the cluster controller. Must not block.
     *
     * @param then gets true, on any thread, if the term is the group's newest at some time after
     *     this call
     */
    void isNewest(long group, long term, Consumer<Boolean> then);
}
