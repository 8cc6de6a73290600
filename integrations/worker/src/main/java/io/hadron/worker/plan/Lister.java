package io.hadron.worker.plan;

import io.hadron.plugin.Splits;

/** The part of a source that the planner needs. */
@FunctionalInterface
public interface Lister {
    /** As {@link io.hadron.plugin.Source#list}. */
    void list(Splits found) throws Exception;
}
