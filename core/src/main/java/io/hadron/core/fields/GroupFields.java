package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;
import static io.hadron.core.fields.ValueType.POSITION;
import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.TYPE_PATTERN;
import static io.hadron.core.fields.ValueType.duration;
import static io.hadron.core.fields.ValueType.number;
import static io.hadron.core.fields.ValueType.oneOf;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupChoices;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.StartLimit;
import io.hadron.core.model.StartPosition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The definition of a Group. */
public final class GroupFields {
    private static final DeliveryPolicy USUAL = DeliveryPolicy.DEFAULT;

    /** The value of {@code deadLetter} that drops messages. */
    public static final ObjectName NO_LETTERS = new ObjectName("none");

    static final ValueType<Ordering> ORDERINGS = oneOf(Ordering.values(), Ordering::text);
    static final FieldTable<GroupSpec> SPEC = new FieldTable<>();

    public static final Field<ObjectName> STREAM =
            SPEC.required("stream", STREAM_NAME, GroupSpec::stream)
                    .doc("The stream to consume. A change replaces the group.");
    public static final Field<Boolean> MIRROR =
            SPEC.flag("mirror", GroupSpec::mirror)
                    .lastInPlans()
                    .doc("Follows the group of this name at the source of a mirror.");
    public static final Field.Values<String> TYPES =
            SPEC.values("types", TYPE_PATTERN, GroupSpec::types)
                    .since(FeatureLevel.HANDLERS, "types")
                    .doc("The event types to deliver, as patterns. By default all records.");

    public static final Field<Ordering> ORDERING =
            SPEC.defaulted("ordering", ORDERINGS, GroupSpec::ordering, Ordering.NONE)
                    .defaultVaries()
                    .onlyIf(spec -> spec.ordering() == Ordering.KEY || spec.choices().unordered())
                    .since(FeatureLevel.IDS_KEYS_DELAYS, "ordering: key")
                    .doc(
                            "Whether the messages of a key keep their order. By default key on a compacted stream.");
    public static final Field<OnFailure> ON_FAILURE =
            SPEC.defaulted(
                            "onFailure",
                            oneOf(OnFailure.values(), OnFailure::text),
                            GroupSpec::onFailure,
                            OnFailure.HOLD)
                    .onlyIf(spec -> spec.ordering() == Ordering.KEY)
                    .doc("Whether a failed message holds up its key. Needs ordering: key.");
    public static final Field<Integer> MAX_IN_FLIGHT =
            SPEC.defaulted(
                            "maxInFlight",
                            number(1, DeliveryPolicy.MAX_IN_FLIGHT),
                            spec -> spec.delivery().maxInFlight(),
                            USUAL.maxInFlight())
                    .doc("The unsettled messages of one partition that all members may hold.");
    public static final Field<Integer> MAX_DELIVERIES =
            SPEC.defaulted(
                            "maxDeliveries",
                            number(1, DeliveryPolicy.MAX_DELIVERIES),
                            spec -> spec.delivery().maxDeliveries(),
                            USUAL.maxDeliveries())
                    .defaultVaries()
                    .onlyIf(GroupSpec::limitsDeliveries)
                    .doc(
                            "Attempts before a message is given up. By default 10 with a deadLetter stream, and otherwise no limit.");
    private static final BackoffFields BACKOFF =
            BackoffFields.in(SPEC, spec -> spec.delivery().backoff());
    public static final LimitFields LIMIT = LimitFields.in(SPEC, GroupSpec::limit, "messages");
    public static final Field<Duration> LATER_WITHIN =
            SPEC.defaulted(
                            "laterWithin",
                            DURATION.checked(Postponement::checkWithin),
                            GroupSpec::laterWithin,
                            Postponement.DEFAULT_WITHIN)
                    .onlyIf(GroupSpec::hasOwnLaterWithin)
                    .since(FeatureLevel.HANDLERS, "laterWithin")
                    .doc(
                            "After this time from a message's first later, without pauses, later counts as a failed attempt.");

    public static final Field<Duration> ACK_TIMEOUT =
            SPEC.optional(
                            "ackTimeout",
                            duration(
                                    DeliveryPolicy.MIN_ACK_TIMEOUT,
                                    DeliveryPolicy.MAX_ACK_TIMEOUT,
                                    "100ms to 7d"),
                            spec -> spec.delivery().ackTimeout())
                    .doc("A message that is not settled in this time goes to another consumer.");
    public static final Field<Duration> COMMIT_WITHIN =
            SPEC.defaulted(
                            "commitWithin",
                            duration(Duration.ZERO, GroupSpec.MAX_COMMIT_WITHIN, "0s to 1m"),
                            GroupSpec::commitWithin,
                            GroupSpec.DEFAULT_COMMIT_WITHIN)
                    .onlyIf(GroupSpec::hasOwnCommitWithin)
                    .since(FeatureLevel.HANDLERS, "commitWithin")
                    .doc(
                            "The time in which an ack that nobody awaits is durable. A crash repeats the messages of this time.");
    public static final Field<Integer> MAX_OUTSTANDING =
            SPEC.optional(
                            "maxOutstanding",
                            number(1, DeliveryPolicy.MAX_OUTSTANDING),
                            spec -> spec.delivery().maxOutstanding())
                    .doc(
                            "The most unfinished messages of one partition. By default 1000000, or 100000 with ordering: key.");
    public static final Field<ObjectName> DEAD_LETTER =
            SPEC.optional("deadLetter", STREAM_NAME, GroupFields::deadLetter)
                    .doc(
                            "The stream for messages that are given up; none drops them. By default the group keeps them.");
    public static final Field<StartPosition> START =
            SPEC.defaulted("start", POSITION, GroupSpec::start, new StartPosition.First())
                    .doc("Where a new group begins: first, latest, an offset or a time.");
    public static final Field<OpenTransactions> OPEN_TRANSACTIONS =
            SPEC.defaulted(
                            "openTransactions",
                            oneOf(OpenTransactions.values(), OpenTransactions::text),
                            GroupSpec::openTransactions,
                            OpenTransactions.SKIP)
                    .since(FeatureLevel.TRANSACTIONS, "openTransactions: wait")
                    .doc("Whether the group passes open transactions, or waits for them.");

    private GroupFields() {}

    static Optional<GroupSpec> read(FieldSource spec, ObjectRef self) {
        Optional<ObjectName> stream = spec.find(STREAM);
        Ordering ordering = spec.get(ORDERING);
        OnFailure onFailure = onFailure(spec, ordering);
        DeliveryPolicy delivery = delivery(spec, ordering);
        ObjectName named = spec.find(DEAD_LETTER).orElse(null);
        ObjectName deadLetter = NO_LETTERS.equals(named) ? null : named;
        GroupChoices choices =
                new GroupChoices(
                        spec.has(ORDERING) && ordering == Ordering.NONE,
                        spec.has(MAX_DELIVERIES)
                                && deadLetter == null
                                && delivery.maxDeliveries() == USUAL.maxDeliveries(),
                        NO_LETTERS.equals(named));
        StartPosition start = spec.get(START);
        OpenTransactions open = spec.get(OPEN_TRANSACTIONS);
        boolean mirror = spec.get(MIRROR);
        List<String> types = spec.get(TYPES);
        if (spec.isEmptyList(TYPES)) {
            spec.problem(TYPES, "is empty", "name a type, or remove 'types' to get all records");
        }
        Duration laterWithin = spec.get(LATER_WITHIN);
        StartLimit limit = LIMIT.read(spec);
        Duration commitWithin = spec.get(COMMIT_WITHIN);
        return stream.flatMap(name ->
                spec.valid(
                        DEAD_LETTER,
                        () ->
                                new GroupSpec(
                                        name,
                                        ordering,
                                        delivery,
                                        deadLetter,
                                        start,
                                        open,
                                        onFailure,
                                        mirror,
                                        types,
                                        laterWithin,
                                        limit,
                                        commitWithin,
                                        choices)));
    }

    private static @Nullable ObjectName deadLetter(GroupSpec spec) {
        return spec.choices().noLetters() ? NO_LETTERS : spec.deadLetter();
    }

    private static OnFailure onFailure(FieldSource spec, Ordering ordering) {
        OnFailure chosen = spec.get(ON_FAILURE);
        if (chosen != OnFailure.HOLD && ordering != Ordering.KEY && !spec.isWrong(ORDERING)) {
            spec.problem(ON_FAILURE, chosen.text() + " needs ordering: key");
        }
        return chosen;
    }

    private static DeliveryPolicy delivery(FieldSource spec, Ordering ordering) {
        int maxInFlight = spec.get(MAX_IN_FLIGHT);
        int maxDeliveries = spec.get(MAX_DELIVERIES);
        int usual =
                ordering == Ordering.KEY
                        ? DeliveryPolicy.KEYED_OUTSTANDING
                        : USUAL.maxOutstanding();
        int maxOutstanding = spec.find(MAX_OUTSTANDING).orElse(usual);
        Backoff backoff = BACKOFF.read(spec);
        Duration ackTimeout = spec.find(ACK_TIMEOUT).orElse(null);
        return new DeliveryPolicy(maxInFlight, maxDeliveries, backoff, ackTimeout, maxOutstanding);
    }
}
