package io.hadron.core.survival;

import static io.hadron.core.survival.Cell.afresh;
import static io.hadron.core.survival.Cell.deleted;
import static io.hadron.core.survival.Cell.kept;
import static io.hadron.core.survival.Cell.local;
import static io.hadron.core.survival.Cell.refused;
import static io.hadron.core.survival.Cell.reported;

import java.util.List;
import java.util.stream.Stream;

/**
 * Every kind of durable state, with a cell for each {@link Hazard}. The guide's table is made from
 * this list, and a test plays each cell on real nodes.
 */
public enum DurableState {
    RECORDS(
            "records and their offsets",
            "document Stream, key r, table CONTROL_GROUPS",
            List.of(
                    kept(),
                    kept("a forced promotion lists the loss"),
                    kept("those of the survivor"),
                    deleted(),
                    deleted(),
                    kept())),
    TIERED_RECORDS(
            "records in the tier",
            "table CONTROL_GROUPS, table TIER_IDENTITY, table TIER_TOKEN",
            List.of(
                    kept("the backup has its own copy"),
                    kept("the mirror has its own copy"),
                    kept(),
                    deleted(),
                    refused(),
                    kept())),
    PRODUCERS(
            "the last batches of each producer",
            "key p, key s",
            List.of(afresh(), afresh(), kept(), kept(), kept(), kept())),
    TRANSACTIONS(
            "the records of transactions",
            "key t",
            List.of(
                    kept("whole; open ones are out"),
                    kept("whole, if the promotion is planned"),
                    kept("the last ones may remain in part"),
                    deleted(),
                    deleted(),
                    kept())),
    IDS(
            "OutTable ids with a record",
            "key i",
            List.of(kept(), kept(), kept(), kept(), refused(), kept())),
    DELETED_IDS(
            "OutTable ids beyond retention",
            "key i",
            List.of(kept(), kept(), kept(), kept("within their horizon"), refused(), kept())),
    CURSORS("HTTP cursors", "key o", List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    GROUP_PROGRESS(
            "the progress of groups, with single acks and the order of keys",
            "document Group, key c",
            List.of(
                    kept(),
                    kept(),
                    kept("a group that is ahead goes back"),
                    reported("`skipped`"),
                    reported("a missed tombstone is a finding"),
                    kept())),
    DELAYS(
            "delayed messages, and cancelled delays",
            "key c",
            List.of(kept(), kept(), kept(), reported("`skipped`"), refused(), kept())),
    NACK_DELAYS(
            "the delay after a nack",
            "key c",
            List.of(
                    afresh("the message comes at once"),
                    afresh("the message comes at once"),
                    kept(),
                    reported("`skipped`"),
                    reported(),
                    kept())),
    GROUP_PAUSES(
            "pauses of groups", "key c", List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    DEAD_LETTERS(
            "dead letters",
            "document Stream",
            List.of(
                    kept(),
                    kept(),
                    kept("lost ones are not always written again"),
                    deleted(),
                    refused(),
                    kept())),
    OWN_LETTERS(
            "a group's own dead letters",
            "document Group",
            List.of(
                    kept(),
                    kept(),
                    kept("lost ones are not always written again"),
                    kept(),
                    kept(),
                    kept())),
    REDRIVE_MARKS(
            "the marks of `dlq redrive`",
            "key c",
            List.of(kept(), kept(), kept(), kept(), refused(), kept())),
    KAFKA_OFFSETS(
            "the offsets of Kafka's groups",
            "system kafka-groups",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    KAFKA_TRANSACTIONS(
            "Kafka's transactions, with their offsets",
            "key t, system transactions",
            List.of(
                    kept("whole; open ones are out"),
                    kept("an open one stops a planned promotion"),
                    kept("the last ones may remain in part"),
                    deleted("the offsets stay"),
                    deleted("the offsets stay"),
                    kept())),
    KAFKA_GROUP_CONFIGS(
            "the configs of Kafka's groups",
            "table KAFKA_GROUPS",
            List.of(local(), local(), kept(), kept(), kept(), kept())),
    ENDED_INSTANCES(
            "ended instances",
            "key c",
            List.of(kept(), kept(), kept(), kept("for their `historyTime`"), kept(), kept())),
    OPEN_INSTANCES(
            "open instances, with their done stages and keys",
            "document Pipeline, key c",
            List.of(kept("paused"), kept("paused, if forced"), kept(), kept(), kept(), kept())),
    RESTING_INSTANCES(
            "resting instances on disk",
            "key A, key B",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    OUTPUTS(
            "the outputs of done stages",
            "key c",
            List.of(
                    kept(),
                    kept(),
                    kept(),
                    kept("for later stages"),
                    kept("for later stages"),
                    kept())),
    CANCELLATIONS(
            "cancellations whose compensation is due",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    PASSED_LIMITS(
            "time limits that have passed",
            "key c",
            List.of(kept(), kept(), kept(), kept(), refused(), kept())),
    REVISIONS(
            "the revisions of open instances",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    INSTANCE_EVENTS(
            "the events of open instances, beyond retention",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    WAITS(
            "waiting instances, and their remaining time",
            "key c",
            List.of(kept(), kept(), kept(), kept(), refused(), kept())),
    TRIGGER_IDS(
            "the ids of triggers",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    UNREAD_TRIGGERS(
            "the unread triggers of a paused workflow",
            "key c",
            List.of(kept(), kept(), kept(), reported("`lost`"), refused(), kept())),
    ROUNDS(
            "loops, with their round, its keys and the carried output",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    QUEUED_EVENTS(
            "the events that wait for later rounds",
            "key c",
            List.of(kept(), kept(), kept(), kept(), refused(), kept())),
    CALLS(
            "open calls, with their children",
            "key c",
            List.of(kept(), kept(), kept(), kept(), refused(), kept())),
    UNREAD_CALLS(
            "unread calls, answers and cancellations of children",
            "key r",
            List.of(kept(), kept(), kept(), kept("open calls are repeated"), refused(), kept())),
    END_EVENTS(
            "the events of ends",
            "key c, key r",
            List.of(
                    kept(),
                    kept("a repeated end has the same id"),
                    kept(),
                    deleted(),
                    deleted(),
                    kept())),
    TENANTS(
            "queued instances, and the places of their tenants",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    DEADLINES(
            "the deadlines from a pipeline's `timeout`",
            "key c",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    STAGE_KEYS(
            "the idempotency keys of stages",
            "key o",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    SINK_KEYS(
            "the idempotency keys of sinks",
            "key o",
            List.of(kept(), kept(), kept(), kept(), kept(), kept())),
    SCHEDULES(
            "schedules, with their due times and pauses",
            "document Schedule, key d, key p",
            List.of(kept("paused"), kept("paused, if forced"), kept(), kept(), refused(), kept())),
    SINKS(
            "sinks, with their parked records",
            "document Connector, document Account, owned INPUT, owned PARKED, owned RATE",
            List.of(kept("paused"), kept(), kept(), kept(), kept(), kept())),
    SOURCES(
            "sources, with their progress",
            "document Connector, owned TASKS, owned SEEN, owned PROGRESS, owned TABLE",
            List.of(
                    kept("paused"),
                    kept("a forced promotion stops them until a reset"),
                    kept("its last transactions may remain in part"),
                    kept(),
                    kept(),
                    kept())),
    JOBS(
            "jobs, ended or half done",
            "document Job, owned RESULTS, owned CHUNKS",
            List.of(kept("paused; not with `--stream`"), local(), kept(), kept(), kept(), kept())),
    PLUGINS(
            "plugins, with their versions",
            "document Plugin, owned VERSIONS, owned CHUNKS",
            List.of(kept(), local(), kept(), kept(), kept(), kept())),
    ROLES(
            "roles and issuers",
            "document Role, document Issuer, table ACCESS_VERSION",
            List.of(kept(), local(), kept("old ones may return"), kept(), kept(), kept())),
    USERS(
            "users and tokens",
            "document User, document Token, table USERS, table TOKENS",
            List.of(
                    kept("only with `--with-access`"),
                    local(),
                    kept("revoked ones may return"),
                    kept(),
                    kept(),
                    kept())),
    SETTINGS(
            "later changes of a stream's settings",
            "document Namespace, table OBJECTS",
            List.of(
                    kept(),
                    reported("partitions follow; a shorter retention than the source's is named"),
                    kept(),
                    kept(),
                    kept(),
                    kept())),
    BRANCHES(
            "the branches that manage objects",
            "table BRANCHES",
            List.of(kept(), local(), kept(), kept(), kept(), kept())),
    MIRRORS(
            "the place of a mirror in its source",
            "document Link, key m, key l",
            List.of(
                    reported("it becomes an ordinary stream"),
                    local(),
                    kept(),
                    reported("`lostOffsets`"),
                    reported("`stale`"),
                    kept())),
    BACKUP_CHAINS(
            "the place of an incremental backup",
            "key r",
            List.of(
                    afresh("in a new destination"),
                    afresh("in a new destination"),
                    kept(),
                    reported(),
                    afresh("the partition is copied anew"),
                    kept())),
    CLUSTER(
            "the cluster itself: its id, nodes, settings, sessions and audit trail",
            "table COUNTERS, table NODES, table CONTROL_GROUPS, table TOMBSTONES, table REQUESTS, table AUDIT, table FEATURE_LEVEL, table SESSIONS, table REVOKED, table SECURITY_MODES, table SECURITY_LATCH, table HEALING, system events, system audit, system metrics",
            List.of(local(), local(), kept(), kept(), kept(), kept()));

    private final String title;
    private final String places;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Cell> cells;

    DurableState(String title, String places, List<Cell> cells) {
        this.title = title;
        this.places = places;
        this.cells = cells;
    }

    /** Returns the kinds to which a hazard gives this fate, for the reports of commands. */
    public static List<DurableState> with(Hazard hazard, Fate fate) {
        return Stream.of(values()).filter(state -> state.after(hazard).fate() == fate).toList();
    }

    /** Returns the name for people. */
    public String title() {
        return title;
    }

    /**
     * Returns where the state is stored: kinds of documents, tables of the metadata, first letters
     * of state keys, owned streams, and system streams.
     */
    public List<String> places() {
        return List.of(places.split(", ", -1));
    }

    public Cell after(Hazard hazard) {
        return cells.get(List.of(Hazard.values()).indexOf(hazard));
    }
}
