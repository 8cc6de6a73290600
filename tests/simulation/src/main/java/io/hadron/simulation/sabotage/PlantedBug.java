package io.hadron.simulation.sabotage;

/**
 * Bugs that can be switched on in the simulated drivers, to prove that the simulation finds them.
 * Each one lists the promises that it can break. A run that fails in any other way does not count,
 * because the sabotage itself may be the cause.
 */
public enum PlantedBug {
    NONE(""),
    /** A deletion in a dense stream writes a batch. */
    DENSE_DELETION_TAKES_OFFSET("N1"),
    /** The start of a dense partition is confirmed, but never reaches the controller. */
    DENSE_START_NOT_COMMITTED("N2"),
    /** A write is reported as durable before it is synced. */
    REPORT_BEFORE_SYNC("P9"),
    /** A failed sync is ignored. */
    IGNORE_SYNC_FAILURE("P9"),
    /** A leader serves before the controller has established its term. */
    SERVE_BEFORE_ESTABLISHED("P9"),
    /** The producer table is empty after a restart. */
    FORGET_PRODUCERS("P7"),
    /** The producer table is stored some time after the batch. */
    STORE_PRODUCERS_LATER("P7"),
    /** Sequence numbers are ignored. */
    IGNORE_SEQUENCES("P7"),
    /** A retry is acknowledged at once, although the first attempt is not durable yet. */
    CONFIRM_DUPLICATES_EARLY("P1"),
    /** A retry is acknowledged with the end of the log as its offset. */
    DUPLICATE_WITH_NEW_OFFSET("P7"),
    /** Readers see uncommitted records. */
    SERVE_UNCOMMITTED("P4"),
    /** Some reads of the log skip a batch. */
    SKIP_A_BATCH("P6"),
    /** Retention deletes more than allowed. */
    TRIM_TOO_FAR("P1"),
    /** Settlements are confirmed before they are durable. */
    CONFIRM_ACKS_EARLY("C2"),
    /** The consumer controller does not replay its log after loading its snapshot. */
    FORGET_CONSUMER_LOG("C2"),
    /** Dead letters are published without the producer id that prevents duplicates. */
    ANONYMOUS_DEAD_LETTERS("C5"),
    /** Dead letters are reported as copied before they are committed. */
    REPORT_DEAD_LETTERS_EARLY("C1 V1"),
    /** Messages are delivered, and acks confirmed, before the log entry is durable. */
    PUSH_BEFORE_DURABLE("C2 C3 C5"),
    /** A consumer controller's snapshot and its end offset are stored in two writes. */
    SNAPSHOT_APART_FROM_ITS_END("P9"),
    /** A message counts as attempted although it only was in a member's buffer. */
    ATTEMPT_AT_HAND_OUT("C5"),

    /** A leader pushes early beyond the offsets that its log reserves. */
    RESERVATION_NOT_LOGGED("C8"),
    /** Rule 1: several replicas lead the same term. */
    R1_TWO_LEADERS("P9"),
    /** Rule 2: a replica answers before its fence is durable. */
    R2_FENCE_IN_MEMORY("P9"),
    /** Rule 2: messages of lower terms are accepted as if they had the current term. */
    R2_LOWER_TERM_ACCEPTED("P9"),
    /** Rule 3: a new leader serves its own log, regardless of the other replicas' reports. */
    R3_SERVES_OWN_LOG("P8 P9"),
    /** Rule 3: a new leader fences only itself. */
    R3_ASKS_A_MINORITY("P8 P9"),
    /** Rule 4: a new term recovers from its own replica set instead of the last established one. */
    R4_RECOVERS_FROM_NEW_SET("P8 P9"),
    /** Rule 5: a leader counts its own copy before it is durable. */
    R5_COUNTS_ITSELF_EARLY("P9"),
    /** Rule 5: a follower acknowledges its whole log, including unverified entries. */
    R5_NOTICE_COUNTS_AS_HELD("P9"),
    /** Rule 6: in a new term, a follower truncates its log to its known committed end. */
    R6_CUTS_BY_COMMIT("P8 P9"),
    /** Rule 6: in a new term, a follower truncates its log below its known committed end. */
    R6_CUTS_BELOW_COMMIT("P8 P9"),
    /** Rule 7: a node that lost data restarts as if it had lost none. */
    R7_SAME_INCARNATION("P8 P9"),
    /** Rule 8: an unknown outcome is reported as a definite failure. */
    R8_DEFINITE_FOR_UNKNOWN("P3"),
    /** Rule 8: a write at level ALL is acknowledged when only a majority holds it. */
    R8_ALL_BY_MAJORITY("R8"),
    /**
     * Rule 9: without a majority of the established replica set, another replica takes over with
     * the data it has.
     */
    R9_UNCLEAN_ELECTION("P8 P9"),
    /** A leader that is up but does not serve is not replaced. */
    V1_IDLE_LEADERS_STAY("V1"),
    /** A new leader is not told which entries of earlier terms are durable. */
    SILENT_TERM_START("V1"),
    /** A partition is not told that its term has ended. */
    TERM_END_NOT_TOLD("P9"),
    /** Requests that wait for an acknowledgement never time out. */
    V3_WAITS_NEVER_EXPIRE("V3"),
    /** The consumer controller is not told about disconnected members. */
    V3_LOST_MEMBERS_STAY("V3"),

    /** An intent counts as held when it has its offset. */
    HELD_BEFORE_COMMITTED("TA"),
    /** A commit keeps every batch of its transaction, also a repeated one. */
    DECISION_NAMES_NOTHING("TA"),
    /** Participants are told of a rollback while the decision is being replicated. */
    ROLLBACK_WHILE_DECIDING("TA"),
    /** A replica that does not lead the controller answers questions with a rollback. */
    DEPOSED_LEADER_GUESSES("TA"),
    /** A participant counts as done when the commit is sent to it. */
    DONE_BEFORE_DURABLE("TA"),
    /** A lock ends after a time, as a lease does. */
    LEASE_ENDS_LOCK("TE"),
    /** Participants never ask, so the open transactions of a lost controller stay. */
    NOBODY_ASKS("TD"),
    /** A client is told another offset than the one that the decision names. */
    TOLD_OFFSET_MOVES("TF"),
    /** A new leader has the head of a group, but not its parked offsets. */
    PARKING_LOST_WITH_TERM("TB"),
    /** A leader that starts from a snapshot lacks the parked offsets. */
    PARKING_LOST_IN_SNAPSHOT("TB"),
    /** A group takes undecided records for offsets without a record. */
    OPEN_IS_NO_RECORD("TB"),
    /** Retention deletes an open intent. */
    RETENTION_PASSES_INTENT("TA"),
    /** A duplicate id is confirmed before a majority holds the first record. */
    DUPLICATE_ID_CONFIRMED_EARLY("O4"),
    /** The ids of a transaction stay in the index after its rollback. */
    ID_NOT_FREED("O4 O5"),
    /** The index of ids is empty after a restart. */
    FORGET_IDS("O1 O5"),
    /** A group is not told that it is ordered by key. */
    KEY_NOT_LOOKED_AT("K1"),
    /** A new leader finds the head of a pipeline beyond the instances that were started. */
    HEAD_APART_FROM_STARTS("W3"),
    /** The outputs of a completion go out although its task is stale. */
    STALE_COMPLETION_TAKEN("W1 W7"),
    /** Outputs are sent when their record is written, before it is committed. */
    OUTPUT_BEFORE_COMMIT("W1"),
    /** A new leader repeats outputs in batches that their partition does not recognize. */
    OTHER_BATCHES_AFTER_FAIL_OVER("W1"),
    /** A stage does not wait for the last of its predecessors. */
    FAN_IN_ONE_SHORT("W2"),
    /** A new leader never hands out the stages that were ready before its term. */
    READINESS_IN_MEMORY("W5"),
    /** Tasks of old instances name the newest revision. */
    NEW_GRAPH_FOR_OLD_INSTANCES("W4"),
    /** The log is trimmed up to its snapshot, although open instances have inputs there. */
    INPUTS_DELETED_EARLY("W5"),
    /** A new leader ends all back-offs. */
    BACK_OFF_FORGOTTEN("W8"),
    /** Parked instances use up the limit on running ones. */
    PARKED_COUNT_AS_RUNNING("W5"),
    /** The first record of a thinned batch gets the batch's base offset. */
    THINNING_MOVES_OFFSET("L1"),
    /** Tombstones go after their time, also if a replica is away. */
    TOMBSTONES_BY_TIMER("L2 L3"),
    /** Tombstones go as soon as all replicas have applied them. */
    TOMBSTONE_TIME_IGNORED("L3"),
    /** A group takes a thinned batch for a gap. */
    THINNED_IS_GAP("L4"),
    /**
     * A partition admits the batch of one of Kafka's transactions without its controller's answer.
     */
    KAFKA_JOIN_NOT_AWAITED("TA TB TD TG"),
    /** The controller's answer counts although the transaction's marker has overtaken it. */
    KAFKA_LATE_JOIN_COUNTS("TA TB TD TG"),
    /**
     * A partition does not keep the last ended number, so a late marker ends the next transaction.
     */
    KAFKA_LAST_MARKER_FORGOTTEN("TA TB"),
    /** Partitions do not report open batches, so a transaction without a row never times out. */
    KAFKA_NOBODY_REPORTS("TD"),
    /** EndTxn is taken from any epoch. */
    KAFKA_EPOCH_NOT_CHECKED("TG"),
    /** After a restart, a schedule knows only the events behind the last checkpoint. */
    SCHEDULE_FORGETS_EVENTS("Y1"),
    /** A link passes open transactions, and stores gaps in their place. */
    MIRROR_PASSES_INTENTS("M1"),
    /** Offsets that retention took before the copy are not counted. */
    MIRROR_LOSES_SILENTLY("M1"),
    /** A new connection does not prove that the source still has the last copied batch. */
    MIRROR_SKIPS_PROOF("M2"),
    /** A following group gets the head of the source's group without its unfinished ranges. */
    MIRROR_FOLLOWS_HEAD("M3"),
    /** Commits go on during a cut. */
    BACKUP_WITHOUT_HOLD("B1"),
    /** A cut reads the progress after the ends. */
    BACKUP_PROGRESS_LAST("B1"),
    /** An increment begins at the end of the last point, beyond its open intents. */
    BACKUP_FORGETS_INTENTS("B1"),
    /** A restore promotes its streams without their progress. */
    RESTORE_WITHOUT_PROGRESS("B1"),
    /** A wait begins although its dependency is absent. */
    SKIP_NOT_PASSED_ON("G1"),
    /** An output without a stream appears in one. */
    STREAMLESS_OUTPUT_PUBLISHED("G3"),
    /** A list that was left out is stored as an empty one. */
    ABSENT_LIST_IS_EMPTY("G3"),
    /** A stage does not wait for the items of its predecessor. */
    JOIN_BEFORE_ITEMS("G1"),
    /** A join gets the results in the order in which the items ended. */
    RESULTS_IN_ORDER_OF_COMPLETION("G2"),
    /** A wait misses the events of its other types. */
    ONLY_FIRST_TYPE_AWAITED("G4"),
    /** A sleep ends early. */
    SLEEP_CUT_SHORT("G4"),
    /** A wait expires while its event lies unread in the input. */
    LIMIT_BEFORE_INPUT_IS_READ("G4"),
    /** Time limits, and the delays of awaited events, end early. */
    WAITS_END_EARLY("G4"),
    /** A node follows its own clock, although the others outvote it. */
    OWN_CLOCK_DECIDES("G4"),
    /** A pipeline that reads on at {@code maxParallel} also runs the instances beyond it. */
    WAITS_LIFT_MAX_PARALLEL("G1"),
    /** Only the first stage in {@code onFailure} calls the handler. */
    ONLY_FIRST_FAILURE_CALLS("G1"),
    /** Every cancellation is a plain one. */
    CANCEL_WITHOUT_COMPENSATION("G1"),
    /** An event starts an instance although its key has an open one. */
    UNIQUE_IGNORED("G1"),
    /** A retry ignores {@code --latest}. */
    RETRY_KEEPS_REVISION("G1"),
    /** A rerun ignores {@code --latest}. */
    RERUN_KEEPS_REVISION("G1"),
    /** A workflow ignores {@code deadLetter}. */
    WORKFLOW_PARKS_DEAD_LETTERS("G1"),
    /** A pipeline that finds instances by key does not run them in order. */
    WAITS_IGNORE_KEY_ORDER("G1"),
    /** A paused workflow stays paused. */
    RESUME_IGNORED("G5"),
    /** A machine that comes from a snapshot misses a pause. */
    SNAPSHOT_MISSES_PAUSE("G6"),
    /** Instances at the same offset of two partitions get the same keys. */
    LEDGER_KEY_WITHOUT_PARTITION("ledger W1"),
    /** Each attempt gets the key of a new run. */
    LEDGER_RETRY_IS_NEW_RUN("ledger W2"),
    /** {@code onUnknown: park} is ignored. */
    LEDGER_UNKNOWN_IS_FAILED("ledger W3"),
    /** The result of a task from an earlier channel counts as a failed attempt. */
    LEDGER_NEW_LEADER_FAILS_TASK("ledger W4"),
    /** {@code earlyEvents} is ignored. */
    LEDGER_EARLY_EVENT_DROPPED("ledger W5"),
    /** The cluster stays at feature level 12, whose rules do not keep these promises. */
    LEDGER_RULES_OF_LEVEL_12("ledger W2, ledger W3, ledger W4, ledger W5"),
    /** {@code later} counts as a failed attempt. */
    LEDGER_LATER_COUNTS("ledger H1"),
    /** A result that cannot be stored counts as a failed attempt. */
    LEDGER_UNUSABLE_IS_FAILED("ledger H1"),
    /** A result that comes too late is forgotten. */
    LEDGER_LATE_RESULT_IGNORED("ledger H1"),
    /** An output that only a newer revision declares is refused. */
    LEDGER_NEW_OUTPUT_REFUSED("ledger H1"),
    /** The loss of a worker counts as an ordinary failure, so its tasks return together. */
    LEDGER_SUSPECTS_TOGETHER("ledger H1"),
    /** The reason of a failure is not kept. */
    LEDGER_REASON_LOST("ledger H2"),
    /** The cluster stays at feature level 18, whose rules do not spare healthy work. */
    LEDGER_RULES_OF_LEVEL_18("ledger H1"),
    /** A stage without {@code onUnknown} fails if its outcome is unknown. */
    LEDGER_DEFAULT_UNKNOWN_IS_FAILED("ledger W3"),
    /** A pipeline without {@code unique} starts a repeated trigger again. */
    LEDGER_DEFAULT_REPEAT_STARTS_AGAIN("ledger W2, ledger W3"),
    /** A plain cancellation abandons its instance. */
    LEDGER_DEFAULT_CANCEL_ABANDONS("ledger W3"),
    /** A cancellation passes over a refund that lists none of the stopped stages. */
    LEDGER_DEFAULT_UNCALLED_REFUND_SKIPPED("ledger W3"),
    /** Age deletes the records that a pipeline has not read. */
    LEDGER_DEFAULT_AGE_DELETES_UNFINISHED("ledger W7"),
    /** An output does not inherit the key of its instance. */
    LEDGER_DEFAULT_OUTPUT_LOSES_KEY("ledger W8"),
    /** A pause uses up {@code retry.within}. */
    LEDGER_DEFAULT_PAUSE_USES_UP_WITHIN("ledger H1"),
    /** The cluster stays at feature level 19, whose defaults lose work and repeat it. */
    LEDGER_DEFAULTS_OF_LEVEL_19("ledger W2, ledger W3, ledger W7"),
    /** A checkpoint writes its new rows, but not its deletions. */
    LEDGER_ROWS_NOT_DELETED("G6"),
    /** All rounds get the keys of the first. */
    LEDGER_LOOP_KEY_WITHOUT_ROUND("U1"),
    /** A cancellation is confirmed, and has no effect. */
    LEDGER_LOOP_CANCEL_MISSED("U2"),
    /** A cancelled instance has no event. */
    LEDGER_LOOP_END_UNREPORTED("U3"),
    /** The event of a call also starts the child as a trigger. */
    LEDGER_LOOP_CHILD_TRIGGERED("U4"),
    /** A cancelled child runs again. */
    LEDGER_LOOP_CHILD_REVIVED("U5"),
    /** A key names only the place of its event, which a new record gets after a loss. */
    DISASTER_KEY_WITHOUT_ORIGIN("ledger W1"),
    /** A key names the cluster that runs the stage. */
    DISASTER_KEY_NAMES_THE_SITE("ledger W2"),
    /** A copy has only the records, so all orders begin again. */
    DISASTER_COPY_WITHOUT_STATE("ledger W6"),
    /** Outputs are placed between the freeze of the state and the cut of their stream. */
    DISASTER_CUT_WITHOUT_HOLD("ledger W6"),
    /** The clock of absences runs ten times too fast. */
    HEAL_TOO_EARLY("H1"),
    /** Healing begins although no node can take a replica. */
    HEAL_WITHOUT_SPARE("H2"),
    /** Announced maintenance counts as over. */
    HEAL_IN_MAINTENANCE("H3"),
    /** Healing begins although a third of the nodes are away. */
    HEAL_IN_OUTAGE("H4"),
    /** A node is removed before its replicas are rebuilt. */
    HEAL_REMOVES_EARLY("H5"),
    /** A node with only copies is removed instead of marked. */
    HEAL_REMOVES_ONLY_COPY("H5"),
    /** Every disk is reported as large. */
    HEAL_IGNORES_DISKS("H6"),
    /** A node that returns is removed all the same. */
    HEAL_IGNORES_RETURN("H7"),
    /** A replica whose log reaches beyond the mark of a vacant partition does not wake it. */
    DORMANT_MARK_IS_TRUSTED("D2"),
    /** An upload is confirmed and read back from the node's memory, before the bucket has it. */
    TIER_UPLOAD_CONFIRMED_EARLY("TS1"),
    /** A leader with a full disk trims records that are not uploaded yet. */
    TIER_FULL_DISK_TRIMS_ALL("TS1"),
    /** A pack is deleted because the answer to its commit was lost. */
    TIER_CLEANS_UP_FAILED_COMMIT("TS2"),
    /** A reader is told that the offsets of a missing pack are out of range. */
    TIER_DAMAGE_IS_DELETION("TS3"),
    /** A group goes on at the first offset on the leader's disk. */
    TIER_GROUP_SKIPS_TO_DISK("TS3"),
    /** The local retention deletes records for good. */
    TIER_LOCAL_TIME_DELETES("TS3"),
    /** A follower trims because its leader has seen the pack. */
    TIER_TRIMS_UNSEEN("TS1"),
    /** A copy of the cluster keeps its token to itself, and so takes itself for the owner. */
    TIER_TOKEN_NOT_SHARED("TS2"),
    /** A node does not report that its last write may be lost. */
    TORN_WRITE_UNREPORTED("P8 P9");

    private final String promises;

    PlantedBug(String promises) {
        this.promises = promises;
    }

    /** Whether this bug can break the promise with this short name. */
    public boolean breaks(String promise) {
        return promises.contains(promise);
    }

    /** Whether the bug shows only in clusters of several nodes. */
    public boolean needsCluster() {
        return compareTo(R1_TWO_LEADERS) >= 0
                && !needsMirror()
                && !needsWorkflows()
                && !needsLedger()
                && !needsSchedules();
    }

    public boolean needsOutTable() {
        return compareTo(DUPLICATE_ID_CONFIRMED_EARLY) >= 0
                && compareTo(HEAD_APART_FROM_STARTS) < 0;
    }

    public boolean needsPipelines() {
        return compareTo(HEAD_APART_FROM_STARTS) >= 0
                && !needsCompaction()
                && !needsKafka()
                && !needsHealing()
                && !needsDormancy()
                && !needsTier()
                && !needsWorkflows()
                && !needsLedger()
                && !needsSchedules()
                && !needsMirror();
    }

    public boolean needsWorkflows() {
        return promises.startsWith("G") && !needsLedger();
    }

    public boolean needsLedger() {
        return name().startsWith("LEDGER_");
    }

    /** Tells whether the bug shows only in a shop whose documents have no safety options. */
    public boolean needsDefaults() {
        return name().startsWith("LEDGER_DEFAULT");
    }

    public boolean needsLoops() {
        return name().startsWith("LEDGER_LOOP_");
    }

    public boolean needsDisasters() {
        return name().startsWith("DISASTER_");
    }

    public boolean needsDenseOffsets() {
        return name().startsWith("DENSE_");
    }

    public boolean needsDormancy() {
        return name().startsWith("DORMANT_");
    }

    public boolean needsTier() {
        return name().startsWith("TIER_");
    }

    public boolean needsHealing() {
        return name().startsWith("HEAL_");
    }

    public boolean needsMirror() {
        return promises.startsWith("M") || promises.startsWith("B");
    }

    public boolean needsSchedules() {
        return promises.startsWith("Y");
    }

    public boolean needsKafka() {
        return name().startsWith("KAFKA_");
    }

    public boolean needsCompaction() {
        return promises.startsWith("L");
    }

    /** Whether the bug shows only in runs with transactions. */
    public boolean needsTransactions() {
        return compareTo(HELD_BEFORE_COMMITTED) >= 0 && compareTo(HEAD_APART_FROM_STARTS) < 0;
    }
}
