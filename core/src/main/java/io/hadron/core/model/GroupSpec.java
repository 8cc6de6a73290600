package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a consumer group, with all defaults filled in.
 *
 * @param stream the stream that the group consumes, in the same namespace
 * @param delivery limits and delays of message delivery
 * @param deadLetter stream in the same namespace that receives messages which failed too often;
 *     null = the group has {@link OwnLetters}, or drops such messages
 * @param start position at which a new group begins; ignored for an existing group
 * @param onFailure only used with ordering by key
 * @param mirror whether the group follows the progress of its namesake at the mirror's source
 * @param types patterns of the event types that the group takes; empty = all records
 * @param laterWithin how long a message may be postponed without an attempt
 * @param limit null = messages go out as fast as members take them
 * @param commitWithin the time in which acks for which no caller waits become durable
 */
public record GroupSpec(
        ObjectName stream,
        Ordering ordering,
        DeliveryPolicy delivery,
        @Nullable ObjectName deadLetter,
        StartPosition start,
        OpenTransactions openTransactions,
        OnFailure onFailure,
        boolean mirror,
        List<String> types,
        Duration laterWithin,
        @Nullable StartLimit limit,
        Duration commitWithin,
        GroupChoices choices)
        implements Spec {
    public static final Duration DEFAULT_COMMIT_WITHIN = Duration.ofSeconds(1);
    public static final Duration MAX_COMMIT_WITHIN = Duration.ofMinutes(1);

    public GroupSpec {
        types = List.copyOf(types);
        laterWithin = Postponement.checkWithin(laterWithin);
        if (commitWithin.isNegative() || commitWithin.compareTo(MAX_COMMIT_WITHIN) > 0) {
            throw new IllegalArgumentException("commitWithin must be 0s to 1m");
        }
        commitWithin = commitWithin.truncatedTo(ChronoUnit.MILLIS);
        if (stream.equals(deadLetter)) {
            throw new IllegalArgumentException(
                    "deadLetter names the group's own stream: the group would consume its own dead"
                            + " letters without end");
        }
    }

    /** A group with the default for {@code onFailure}. */
    public GroupSpec(
            ObjectName stream,
            Ordering ordering,
            DeliveryPolicy delivery,
            @Nullable ObjectName deadLetter,
            StartPosition start,
            OpenTransactions openTransactions) {
        this(
                stream,
                ordering,
                delivery,
                deadLetter,
                start,
                openTransactions,
                OnFailure.HOLD,
                false,
                List.of(),
                Postponement.DEFAULT_WITHIN,
                null,
                DEFAULT_COMMIT_WITHIN,
                GroupChoices.NONE);
    }

    /** All defaults. A new group begins at the first record, as users of a work queue expect. */
    public static GroupSpec of(ObjectName stream) {
        return new GroupSpec(
                stream,
                Ordering.NONE,
                DeliveryPolicy.DEFAULT,
                null,
                new StartPosition.First(),
                OpenTransactions.SKIP);
    }

    public GroupSpec withMirror(boolean follows) {
        return with(follows, types, limit);
    }

    public GroupSpec withTypes(List<String> patterns) {
        return with(mirror, patterns, limit);
    }

    public GroupSpec withLimit(@Nullable StartLimit next) {
        return with(mirror, types, next);
    }

    private GroupSpec with(boolean mirror, List<String> types, @Nullable StartLimit limit) {
        return new GroupSpec(
                stream,
                ordering,
                delivery,
                deadLetter,
                start,
                openTransactions,
                onFailure,
                mirror,
                types,
                laterWithin,
                limit,
                commitWithin,
                choices);
    }

    /** Returns a copy with other values for the fields whose defaults depend on the cluster. */
    public GroupSpec with(
            Ordering ordering,
            DeliveryPolicy delivery,
            @Nullable ObjectName deadLetter,
            GroupChoices choices) {
        return new GroupSpec(
                stream,
                ordering,
                delivery,
                deadLetter,
                start,
                openTransactions,
                onFailure,
                mirror,
                types,
                laterWithin,
                limit,
                commitWithin,
                choices);
    }

    /** False if failed messages come again without end, whatever {@code maxDeliveries} is. */
    public boolean limitsDeliveries() {
        return deadLetter != null
                || choices.usualMaxDeliveries()
                || delivery.maxDeliveries() != DeliveryPolicy.DEFAULT.maxDeliveries();
    }

    public boolean hasOwnCommitWithin() {
        return !commitWithin.equals(DEFAULT_COMMIT_WITHIN);
    }

    /** True if messages wait for the acks of earlier ones. */
    public boolean isOrdered() {
        return ordering != Ordering.NONE || delivery.maxInFlight() == 1;
    }

    public boolean hasOwnLaterWithin() {
        return !laterWithin.equals(Postponement.DEFAULT_WITHIN);
    }

    /**
     * Leaves out newer fields with their defaults, so that older builds compute the same
     * fingerprint.
     */
    @Override
    public String fingerprint() {
        return ", spec=GroupSpec[stream=%s, ordering=%s, delivery=%s, deadLetter=%s, start=%s, openTransactions=%s, onFailure=%s"
                        .formatted(
                                stream,
                                ordering,
                                delivery,
                                deadLetter,
                                start,
                                openTransactions,
                                onFailure)
                + (types.isEmpty() ? "" : ", types=" + types)
                + (hasOwnLaterWithin() ? ", laterWithin=" + laterWithin : "")
                + (limit == null ? "" : ", " + limit)
                + (hasOwnCommitWithin() ? ", commitWithin=" + commitWithin : "")
                + (choices.equals(GroupChoices.NONE) ? "" : ", " + choices)
                + (mirror ? ", mirror]" : "]");
    }

    /**
     * Limits and delays of message delivery.
     *
     * @param maxInFlight messages that consumers may hold unsettled, per partition
     * @param maxDeliveries number of attempts after which a message is dead-lettered
     * @param ackTimeout time after which an unsettled message is delivered to another consumer;
     *     null = a message stays with its consumer while the connection is healthy
     * @param maxOutstanding unfinished messages that the group may have, per partition; at this
     *     number it takes no new messages until some are finished
     */
    public record DeliveryPolicy(
            int maxInFlight,
            int maxDeliveries,
            Backoff backoff,
            @Nullable Duration ackTimeout,
            int maxOutstanding) {
        public static final int MAX_IN_FLIGHT = 1_000_000;
        public static final int MAX_DELIVERIES = 1_000_000;
        public static final int MAX_OUTSTANDING = 10_000_000;

        /** The default with ordering by key, where an outstanding message takes more memory. */
        public static final int KEYED_OUTSTANDING = 100_000;

        public static final Duration MIN_ACK_TIMEOUT = Duration.ofMillis(100);
        public static final Duration MAX_ACK_TIMEOUT = Duration.ofDays(7);
        public static final DeliveryPolicy DEFAULT =
                new DeliveryPolicy(1_000, 10, Backoff.DEFAULT, null, 1_000_000);

        public DeliveryPolicy {
            Range.check("maxInFlight", maxInFlight, 1, MAX_IN_FLIGHT);
            Range.check("maxDeliveries", maxDeliveries, 1, MAX_DELIVERIES);
            Range.check("maxOutstanding", maxOutstanding, 1, MAX_OUTSTANDING);
            if (ackTimeout != null
                    && (ackTimeout.compareTo(MIN_ACK_TIMEOUT) < 0
                            || ackTimeout.compareTo(MAX_ACK_TIMEOUT) > 0)) {
                throw new IllegalArgumentException("ackTimeout must be 100ms to 7d");
            }
            ackTimeout = ackTimeout == null ? null : ackTimeout.truncatedTo(ChronoUnit.MILLIS);
        }
    }

    @Override
    public Kind kind() {
        return Kind.GROUP;
    }

    @Override
    public boolean follows() {
        return mirror;
    }

    @Override
    public List<SpecReference> references(ObjectRef self) {
        SpecReference input = SpecReference.reads("stream", self, stream);
        return deadLetter == null
                ? List.of(input)
                : List.of(input, SpecReference.writes("deadLetter", self, deadLetter));
    }
}
