package io.hadron.history;

import io.hadron.history.Observation.FinalTransactions;
import io.hadron.history.Observation.Overtaken;
import io.hadron.history.Observation.Resolved;
import io.hadron.history.Observation.Shown;
import io.hadron.history.Observation.Transacted;
import io.hadron.history.Observation.Unfinished;
import io.hadron.history.Observation.Watching;
import io.hadron.history.Observation.Written;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Checks the promises of transactions. */
final class TransactionRules {
    private final History history;
    private final List<Violation> violations;
    private final Map<String, Written> found = new HashMap<>();

    /** Whether a transaction is committed, by the first evidence. All later evidence must agree. */
    private final Map<String, Boolean> committed = new HashMap<>();

    TransactionRules(History history, List<Violation> violations) {
        this.history = history;
        this.violations = violations;
    }

    void check() {
        history.all(Unfinished.class)
                .forEach(left -> require(false, Rule.TD_CONVERGENCE, left::text));
        for (FinalTransactions end : history.all(FinalTransactions.class)) {
            for (Written record : end.records()) {
                require(
                        found.put(record.value(), record) == null,
                        Rule.TA_ATOMICITY,
                        () -> record + " is there twice");
            }
            history.all(Resolved.class)
                    .forEach(answer -> agree(answer.id(), answer.committed(), "an answer"));
            List<Transacted> transactions = history.all(Transacted.class);
            transactions.forEach(transaction -> checkAtomicity(transaction, end));
            checkIsolation(transactions, end);
            checkExactlyOnce(transactions, end);
        }
    }

    private void checkAtomicity(Transacted transaction, FinalTransactions end) {
        if (transaction.outcome() != Outcome.INFO) {
            agree(transaction.id(), transaction.outcome() == Outcome.OK, "its client");
        }
        for (Written record : transaction.records()) {
            Written there = found.get(record.value());
            if (there != null || !end.trimmed().contains(record.value())) {
                agree(transaction.id(), there != null, "the record " + record.value());
            }
            require(
                    there == null || record.offset() < 0 || there.equals(record),
                    Rule.TF_TOLD_OFFSETS,
                    () -> "told " + record + ", found " + there);
        }
    }

    private void agree(String id, boolean says, String witness) {
        require(
                committed.computeIfAbsent(id, _ -> says) == says,
                Rule.TA_ATOMICITY,
                () ->
                        "by "
                                + witness
                                + ", "
                                + id
                                + (says ? " is committed" : " is rolled back")
                                + ", but not by other evidence");
    }

    private void checkIsolation(List<Transacted> transactions, FinalTransactions end) {
        Set<String> allowed = new HashSet<>();
        transactions.stream()
                .filter(each -> committed.getOrDefault(each.id(), true))
                .forEach(each -> each.records().forEach(record -> allowed.add(record.value())));
        Set<Shown> shown = new LinkedHashSet<>(history.all(Shown.class));
        for (Shown sight : shown) {
            Written record = sight.record();
            require(
                    allowed.contains(record.value())
                            && found.getOrDefault(record.value(), record).equals(record),
                    Rule.TB_ISOLATION,
                    () -> sight + " is no committed record");
        }
        for (Watching watching : history.all(Watching.class)) {
            for (Written record : end.records()) {
                require(
                        !record.partition().equals(watching.partition())
                                || shown.contains(new Shown(watching.watcher(), record)),
                        Rule.TB_ISOLATION,
                        () -> watching.watcher() + " never got " + record);
            }
        }
        // A new leader may take a committed record for undecided for a moment.
        for (Overtaken passed : history.all(Overtaken.class)) {
            require(
                    committed.getOrDefault(passed.id(), true),
                    Rule.TB_ISOLATION,
                    () -> passed.watcher() + " did not wait for " + passed.id());
        }
    }

    private void checkExactlyOnce(List<Transacted> transactions, FinalTransactions end) {
        Set<String> processed = new HashSet<>();
        for (Transacted each : transactions) {
            if (!each.input().isEmpty() && committed.getOrDefault(each.id(), false)) {
                require(
                        processed.add(each.input()),
                        Rule.TE_EXACTLY_ONCE,
                        () -> each.input() + " was processed again by " + each.id());
            }
        }
        for (String input : end.inputs()) {
            require(
                    processed.contains(input),
                    Rule.TE_EXACTLY_ONCE,
                    () -> input + " was never processed");
        }
    }

    private void require(boolean holds, Rule rule, Supplier<String> text) {
        if (!holds) {
            violations.add(new Violation(rule, text.get()));
        }
    }
}
