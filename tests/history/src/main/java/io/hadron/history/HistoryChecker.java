package io.hadron.history;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds all broken promises in a history. All faults must have healed before the final read. An
 * operation with unknown outcome may or may not have taken effect.
 */
public final class HistoryChecker {

    private final Tolerance tolerance;

    public HistoryChecker(Tolerance tolerance) {
        this.tolerance = tolerance;
    }

    /** Uses one tolerance for everything. Nack delays up to this length are never checked. */
    public HistoryChecker(long slack) {
        this(slack, 0);
    }

    /** As above, for brokers whose clocks differ by up to {@code skew}. */
    public HistoryChecker(long slack, long skew) {
        this(new Tolerance(slack, slack, skew));
    }

    /** Returns all violations, sorted by rule; empty for a good history. */
    public List<Violation> check(History history) {
        var violations = new ArrayList<Violation>();
        new StreamRules(history, violations).check();
        new GroupRules(history, tolerance, violations).check();
        new TransactionRules(history, violations).check();
        new IdRules(history, violations).check();
        new KeyRules(history, violations).check();
        new PipelineRules(history, tolerance, violations).check();
        violations.sort((a, b) -> a.rule().compareTo(b.rule()));
        return violations;
    }
}
