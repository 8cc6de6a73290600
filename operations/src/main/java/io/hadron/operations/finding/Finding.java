package io.hadron.operations.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import io.hadron.operations.Json;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A trouble that needs a person.
 *
 * @param severity critical if work is refused, or data is at risk
 * @param kind a stable word for the trouble
 * @param object such as {@code Group/shop/billing}, {@code Node/2} or {@code Cluster}
 * @param text the trouble, for people
 * @param parked the count of a parked connector, which stands before the advice
 * @param advice what to do
 * @param command a command that shows or mends the trouble; empty = none
 * @param count the number of messages, tasks or other things concerned
 */
public record Finding(
        Severity severity,
        Kind kind,
        String object,
        String text,
        @JsonProperty("count") @Absent @Nullable Long parked,
        String advice,
        String command,
        @Absent @Nullable Long count,
        @JsonUnwrapped @Nullable FindingClue clue) {
    static final String CLUSTER = "Cluster";
    static final Comparator<Finding> WORST_FIRST =
            Comparator.comparing((Finding finding) -> !finding.critical())
                    .thenComparing(Finding::kind)
                    .thenComparing(Finding::object);

    /** The urgency of a finding. */
    public enum Severity {
        CRITICAL,
        WARNING;

        @Override
        public String toString() {
            return Json.word(this);
        }
    }

    /** The kinds of troubles. Causes come before their effects. The words are stable. */
    public enum Kind {
        NODE_DOWN,
        NO_CONTROLLER,
        ONLY_COPY,
        AWAITED_WITNESS,
        POSSIBLE_LOSS,
        HEALING_BLOCKED,
        NO_SPARE_NODE,
        LOST_REPLICAS,
        TIER_UNREACHABLE,
        TIER_DAMAGED,
        TIER_CONFLICT,
        TIER_OWNER,
        TIER_UNSEEN,
        TIER_BEHIND,
        LOST_RECORDS,
        HELD_RECORDS,
        LOW_DISK,
        DISK_QUOTA,
        NO_KAFKA_LISTENER,
        MISSING_LISTENER,
        SHARED_ADDRESS,
        ISSUER_WITHOUT_KEYS,
        OPEN_ISSUER,
        CANNOT_CHECK,
        CANNOT_WRITE,
        FAILED_COMPACTION,
        STOPPED_MIRROR,
        BROKEN_LINK,
        LAGGING_MIRROR,
        INCOMPLETE_MIRROR,
        LOST_OFFSETS,
        STRAY_RECORDS,
        AWAITS_RESUME,
        STUCK_SCHEDULE,
        SKIPPED_TIMES,
        WORKER_DOWN,
        LOW_MEMORY,
        HALTED_CONNECTOR,
        HALTED_JOB,
        PARKED_CONNECTOR,
        FAILING_CONNECTOR,
        LAGGING_CONNECTOR,
        SKIPPED_RECORDS,
        MISSED_TOMBSTONES,
        NO_WORKER,
        UNKNOWN_OUTCOME,
        PARKED_STAGE,
        EVADED_UNIQUE,
        UNCLAIMED_EVENTS,
        UNTYPED_INPUT,
        OLD_REVISION,
        BLOCKED_KEY,
        OFFSET_PAST_END,
        LAG_WITHOUT_MEMBERS,
        DEAD_LETTERS,
        OLD_TRANSACTION,
        TWO_REPLICAS,
        IGNORED_CONFIG,
        EXPIRING_CERTIFICATE,
        WRONG_CLOCK,
        FEW_NODES,
        ONE_REPLICA,
        WEAK_SYNC,
        ADMIN_TOKEN_FILE;

        @Override
        public String toString() {
            return Json.word(this);
        }

        Finding at(String object, String text) {
            return new Finding(Severity.WARNING, this, object, text, null, "", "", null, null);
        }
    }

    static Finding unchecked(String object, String subject, String cause) {
        return Kind.CANNOT_CHECK
                .at(object, subject + " cannot be checked: " + cause + ".")
                .advise("See whether nodes are down or overloaded.", "hadron cluster status");
    }

    public boolean critical() {
        return severity == Severity.CRITICAL;
    }

    Finding criticalIf(boolean applies) {
        Severity level = applies ? Severity.CRITICAL : Severity.WARNING;
        return new Finding(level, kind, object, text, parked, advice, command, count, clue);
    }

    Finding advise(String advice, String command) {
        return new Finding(severity, kind, object, text, parked, advice, command, count, clue);
    }

    Finding withCount(long count) {
        return new Finding(severity, kind, object, text, parked, advice, command, count, clue);
    }

    Finding withParked(long parked) {
        return new Finding(severity, kind, object, text, parked, advice, command, count, clue);
    }

    Finding with(FindingClue clue) {
        return new Finding(severity, kind, object, text, parked, advice, command, count, clue);
    }
}
