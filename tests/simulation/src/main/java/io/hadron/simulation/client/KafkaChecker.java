package io.hadron.simulation.client;

import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaOutcome;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.world.KafkaSituation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds the records that readers are shown against what Kafka's producers asked for and were told.
 */
public final class KafkaChecker {
    /** Above the ids of the other writers of a compacted stream. */
    private static final long FIRST_UPDATE = 1_000_000_000;

    /** One transaction, as its producer knows it. */
    static final class Attempt {
        final ProducerEpoch producer;
        private final List<Long> updates = new ArrayList<>();
        private boolean mayCommit;
        private boolean fenced;
        private boolean committed;

        private Attempt(ProducerEpoch producer) {
            this.producer = producer;
        }

        @Override
        public String toString() {
            return "the transaction of " + producer + " with " + updates;
        }
    }

    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<Long, Attempt> byUpdate = new HashMap<>();
    private final Map<Long, Long> told = new HashMap<>();
    private final Map<Long, Long> shown = new HashMap<>();
    private final Map<Long, Integer> newestEpochs = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    void initialized(ProducerEpoch producer) {
        newestEpochs.merge(producer.id(), producer.epoch(), Math::max);
    }

    Attempt begin(ProducerEpoch producer) {
        attempts.add(new Attempt(producer));
        return attempts.getLast();
    }

    SimUpdate write(Attempt attempt, String key, boolean deletes) {
        long id = FIRST_UPDATE + byUpdate.size();
        byUpdate.put(id, attempt);
        attempt.updates.add(id);
        return new SimUpdate(id, key, deletes);
    }

    void acked(SimUpdate update, long offset) {
        told.put(update.id(), offset);
    }

    void commitAsked(Attempt attempt) {
        attempt.fenced =
                newestEpochs.getOrDefault(attempt.producer.id(), 0) > attempt.producer.epoch();
        attempt.mayCommit = !attempt.fenced;
    }

    /** Takes the answer to EndTxn. A refusal proves an abort only if the request was sent once. */
    void ended(Attempt attempt, boolean commit, KafkaOutcome outcome, boolean repeated) {
        if (outcome instanceof KafkaOutcome.Granted) {
            attempt.committed = commit;
            if (attempt.fenced) {
                broken(Rule.TG_FENCING, attempt + " has committed after a newer epoch began");
            }
        } else if (outcome != KafkaOutcome.Refused.FENCED) {
            broken(Rule.TA_ATOMICITY, "the end of " + attempt + " got " + outcome);
        } else if (!repeated) {
            attempt.mayCommit = false;
        }
    }

    public void shown(SimRecords.Fetched record) {
        long id = SimUpdate.of(record).id();
        Attempt attempt = byUpdate.get(id);
        if (attempt == null) {
            return;
        }
        Long before = shown.put(id, record.offset());
        if (!attempt.mayCommit) {
            broken(Rule.TB_ISOLATION, record + " was shown without a commit of " + attempt);
        } else if (before != null && before != record.offset()) {
            broken(Rule.TA_ATOMICITY, record + " is also at offset " + before);
        } else if (told.getOrDefault(id, -1L) != record.offset()) {
            broken(Rule.TF_TOLD_OFFSETS, record + " was acked with offset " + told.get(id));
        }
    }

    /** Returns the ids of the updates of each transaction. */
    public List<List<Long>> transactions() {
        return attempts.stream().map(attempt -> attempt.updates).toList();
    }

    /** Checks all transactions, after the readers have reached the end. */
    public void finish() {
        for (Attempt attempt : attempts) {
            List<Long> seen = attempt.updates.stream().filter(shown::containsKey).toList();
            boolean whole = attempt.mayCommit && seen.size() == attempt.updates.size();
            if (!whole && (attempt.committed || !seen.isEmpty())) {
                broken(Rule.TA_ATOMICITY, "readers got " + seen + " of " + attempt);
            }
        }
    }

    /** Returns the situations that the transactions have met, after the readers have finished. */
    public Set<KafkaSituation> situations(Collection<SimRecords.Fetched> compacted) {
        Set<KafkaSituation> met = EnumSet.noneOf(KafkaSituation.class);
        for (Attempt attempt : attempts) {
            if (attempt.updates.stream().anyMatch(shown::containsKey)) {
                met.add(
                        attempt.committed
                                ? KafkaSituation.COMMIT_READ
                                : KafkaSituation.UNCONFIRMED_COMMIT_READ);
            } else if (attempt.updates.stream().anyMatch(told::containsKey)) {
                met.add(KafkaSituation.ACKED_RECORDS_ABORTED);
            }
            if (attempt.fenced) {
                met.add(KafkaSituation.COMMIT_FENCED);
            }
        }
        if (compacted.stream().map(SimUpdate::of).map(SimUpdate::id).anyMatch(shown::containsKey)) {
            met.add(KafkaSituation.COMMIT_IN_COMPACTED_STREAM);
        }
        return met;
    }

    public void broken(Rule rule, String text) {
        problems.add(new Violation(rule, text).toString());
    }

    public List<String> problems() {
        return problems;
    }
}
