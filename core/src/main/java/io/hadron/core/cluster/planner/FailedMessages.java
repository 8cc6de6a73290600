package io.hadron.core.cluster.planner;

import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.QualifiedName;

/**
 * The fate of a group's failed messages, as warnings describe it.
 *
 * @param areKept those that are given up become dead letters
 * @param areLimited {@code maxDeliveries} ends their attempts
 */
record FailedMessages(boolean areKept, boolean areLimited) {
    static FailedMessages of(int featureLevel, QualifiedName name, GroupSpec group) {
        boolean kept = group.deadLetter() != null || OwnLetters.areKept(featureLevel, name, group);
        return new FailedMessages(
                kept, group.limitsDeliveries() && (kept || group.choices().noLetters()));
    }
}
