package io.hadron.aws;

import io.hadron.client.Event;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Lag;
import io.hadron.plugin.Next;
import io.hadron.plugin.Origin;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import io.hadron.plugin.Start;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.kinesis.model.DescribeStreamSummaryResponse;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.HashKeyRange;
import software.amazon.awssdk.services.kinesis.model.RecordDistributionStrategy;
import software.amazon.awssdk.services.kinesis.model.Shard;
import software.amazon.awssdk.services.kinesis.model.StreamDescriptionSummary;
import software.amazon.awssdk.services.kinesis.model.StreamStatus;
import software.amazon.awssdk.utils.DateUtils;

/**
 * Reads each shard as a task, after its parents. A split's id is {@code SHARD@CREATED}, since a
 * stream that is made anew repeats the names of its shards. Its data is the time from which no
 * record may be lost, with {@link #LISTED_IN_AUTO} if the stream ignored keys at the listing.
 */
final class KinesisSource implements Source {
    private static final Logger LOG = LoggerFactory.getLogger(KinesisSource.class);

    /** A shard allows five reads a second. */
    private static final Duration BUSY = Duration.ofMillis(200);

    private static final Duration IDLE = Duration.ofSeconds(1);

    /**
     * A shard gives this much in a second. A full page of 10 MiB would be throttled, and takes
     * several times its size in memory.
     */
    private static final long PAGE_BYTES = 2 << 20;

    /** An AWS account may describe its streams only twenty times a second. */
    private static final Duration DESCRIPTION_AGE = Duration.ofSeconds(10);

    /** The time in which a reader that starts at the oldest record must get ahead of the expiry. */
    private static final Duration HEAD_START = Duration.ofMinutes(5);

    private static final String LISTED_IN_AUTO = " AUTO";

    private static final String NO_ORDER =
            "The Kinesis stream has the record distribution AUTO, so the records of a key arrive in any order. If their order matters, let the connector catch up, and then give the stream USER_PARTITION_KEY.";

    /** The time {@code asked} is the worker's; {@code answered} is the service's. */
    private record Description(
            StreamStatus status,
            Instant created,
            Duration retention,
            boolean ignoresKeys,
            Instant asked,
            Instant answered) {
        String splitId(String shard) {
            return shard + "@" + created.getEpochSecond();
        }
    }

    private final Context context;
    private final InstantSource clock;
    private final Start start;
    private final KinesisStream stream;
    private final AtomicBoolean reportsNoOrder = new AtomicBoolean();
    private volatile String lastLoss = "";
    private volatile @Nullable Description described;

    /**
     * An aggregate from before this time may have been placed by AUTO, and has no second copy. The
     * checkpoints keep this time for the next worker.
     */
    private final AtomicReference<Instant> keysIgnoredUntil =
            new AtomicReference<>(ShardPosition.NEVER_AUTO);

    /** The shards of the last listing, by the ids of their splits. */
    private volatile Map<String, Shard> known = Map.of();

    KinesisSource(Context context, InstantSource clock) {
        this.context = context;
        this.clock = clock;
        start = context.start();
        stream = new KinesisStream(context);
    }

    @Override
    public void list(Splits found) throws IOException, InterruptedException {
        Description now = describe();
        if (now.status() == StreamStatus.CREATING) {
            throw new IOException(
                    "The Kinesis stream is being created. The connector waits for it.");
        }
        if (reportsNoOrder.getAndSet(now.ignoresKeys()) || now.ignoresKeys()) {
            report();
        }
        List<Shard> shards = shards(now);
        Set<String> listed = shards.stream().map(Shard::shardId).collect(Collectors.toSet());
        for (Shard shard : shards) {
            List<String> parents =
                    Stream.of(shard.parentShardId(), shard.adjacentParentShardId())
                            .filter(Objects::nonNull)
                            .toList();
            boolean beginsAtStart =
                    start.kind() != Start.Kind.FIRST && Collections.disjoint(listed, parents);
            Instant owed = beginsAtStart ? start.time() : now.answered();
            found.add(
                    new Split(
                            now.splitId(shard.shardId()),
                            owed
                                    + (now.answered().isBefore(keysIgnoredUntil.get())
                                            ? LISTED_IN_AUTO
                                            : ""),
                            Split.ENDLESS,
                            parents.stream().map(now::splitId).toList()));
        }
    }

    private List<Shard> shards(Description now) throws IOException, InterruptedException {
        List<Shard> shards = stream.shards();
        Map<String, Shard> byId = new HashMap<>();
        shards.forEach(shard -> byId.put(now.splitId(shard.shardId()), shard));
        known = byId;
        return shards;
    }

    /**
     * Returns null if no aggregate of the page can be in the wrong shard, or if nobody can tell.
     */
    private @Nullable HashKeyRange hashKeys(Split split, GetRecordsResponse page, Description now)
            throws IOException, InterruptedException {
        if (now.ignoresKeys()
                || page.records().stream()
                        .noneMatch(
                                each -> Aggregates.looksLikeOne(each.data().asByteArrayUnsafe()))) {
            return null;
        }
        if (!known.containsKey(split.id())) {
            var _ = shards(now);
        }
        Shard shard = known.get(split.id());
        return shard == null ? null : shard.hashKeyRange();
    }

    @Override
    public Next read(Split split, byte[] checkpoint, Emitter out)
            throws IOException, InterruptedException {
        String shard = split.id().substring(0, split.id().indexOf('@'));
        Description now = described;
        if (now == null
                || !now.splitId(shard).equals(split.id())
                || Duration.between(now.asked(), clock.instant()).abs().compareTo(DESCRIPTION_AGE)
                        > 0) {
            now = describe();
        }
        if (!now.splitId(shard).equals(split.id())) {
            lose(
                    "The Kinesis stream was made anew; any unread records of "
                            + split.id()
                            + " are lost.");
            return Next.done();
        }
        ShardPosition at = withAuto(position(split, checkpoint, now), now);
        Optional<GetRecordsResponse> page = stream.resume(at);
        if (page.isPresent()) {
            return emit(split, page.get(), at, now, out);
        }
        if (!at.iterator().isEmpty()) {
            // The iterator has expired, or its stream is gone.
            described = null;
            return Next.again(at.asking(at.limit(), "").checkpoint());
        }
        Optional<String> iterator = stream.iterator(shard, at, start);
        if (iterator.isEmpty()) {
            var _ = describe(); // fails if the whole stream is missing
            lose("The shard " + split.id() + " is gone, and was not read to its end.");
            return Next.done();
        }
        return emit(split, stream.read(iterator.get(), at.limit()), at, now, out);
    }

    /** Kinesis passes over expired records without an error, so only its clock shows a loss. */
    private ShardPosition position(Split split, byte[] checkpoint, Description now) {
        Instant expiry = now.answered().plus(DESCRIPTION_AGE).minus(now.retention());
        Instant safe = expiry.plus(HEAD_START);
        ShardPosition at =
                checkpoint.length > 0
                        ? ShardPosition.of(checkpoint)
                        : first(split, safe).notBefore(now.created()).notBefore(start.time());
        if (!at.time().isBefore(expiry)) {
            return at;
        }
        lose(
                "Any records of "
                        + split.id()
                        + " from "
                        + at.time()
                        + " to "
                        + expiry
                        + " have expired unread.");
        return at.notBefore(safe);
    }

    private static ShardPosition first(Split split, Instant latest) {
        Instant owed = Instant.parse(split.data().replace(LISTED_IN_AUTO, ""));
        ShardPosition at = ShardPosition.first(Collections.min(List.of(owed, latest)));
        return split.data().endsWith(LISTED_IN_AUTO)
                ? at.withAutoUntil(ShardPosition.STILL_AUTO)
                : at;
    }

    /** Joins the checkpoint's knowledge of AUTO with this worker's. */
    private ShardPosition withAuto(ShardPosition at, Description now) {
        if (now.ignoresKeys()) {
            return at.withAutoUntil(ShardPosition.STILL_AUTO);
        }
        // Kinesis does not tell when AUTO ended, so it counts until a worker sees the change.
        return at.withAutoUntil(
                extendAuto(
                        at.autoUntil().equals(ShardPosition.STILL_AUTO)
                                ? now.answered().plus(DESCRIPTION_AGE)
                                : at.autoUntil()));
    }

    private Instant extendAuto(Instant end) {
        return keysIgnoredUntil.updateAndGet(until -> until.isAfter(end) ? until : end);
    }

    private Next emit(
            Split split, GetRecordsResponse page, ShardPosition from, Description now, Emitter out)
            throws IOException, InterruptedException {
        HashKeyRange hashKeys = hashKeys(split, page, now);
        ShardPosition at = from;
        int finished = 0;
        boolean emitted = false;
        boolean describedAgain = false;
        for (var record : page.records()) {
            String sequence = record.sequenceNumber();
            Instant arrival = record.approximateArrivalTimestamp();
            byte[] data = record.data().asByteArrayUnsafe();
            boolean wanted = !arrival.isBefore(start.time());
            List<Event> parts =
                    wanted ? Aggregates.unpack(record.partitionKey(), data, hashKeys) : List.of();
            if (wanted && parts.isEmpty()) {
                if (!describedAgain) {
                    at = withAuto(at, describe()); // the distribution may have just changed
                    describedAgain = true;
                }
                if (arrival.isBefore(at.autoUntil())) {
                    parts = Aggregates.unpack(record.partitionKey(), data, null);
                } else {
                    LOG.warn(
                            "{}: skipped the aggregate {} of {}, which has keys of other shards",
                            context.name(),
                            sequence,
                            split.id());
                    context.count("misrouted", 1);
                }
            }
            at = at.notBefore(arrival);
            for (int i = sequence.equals(from.sequence()) ? from.parts() : 0;
                    i != ShardPosition.WHOLE && i < parts.size();
                    i++) {
                String place =
                        split.id()
                                + ": sequence "
                                + sequence
                                + (parts.size() > 1 ? ", part " + (i + 1) : "");
                Origin origin =
                        new Origin(place, "kinesis/" + split.id() + "/" + sequence + "/" + i);
                if (!offer(parts.get(i).timestamp(arrival.toEpochMilli()), origin, out, emitted)) {
                    // The rest of the page is fetched again, so the next page is smaller.
                    return Next.again(at.at(sequence, i).asking(finished, "").checkpoint(), BUSY);
                }
                emitted = true;
            }
            at = at.at(sequence, ShardPosition.WHOLE);
            finished++;
        }
        if (page.nextShardIterator() == null) {
            return Next.done();
        }
        long behindMs = Objects.requireNonNullElse(page.millisBehindLatest(), 0L);
        if (finished == 0) {
            at = at.notBefore(now.answered().minusMillis(behindMs));
            return Next.again(
                    at.asking(at.limit(), page.nextShardIterator()).checkpoint(),
                    behindMs == 0 ? IDLE : BUSY);
        }
        long bytes =
                1
                        + page.records().stream()
                                .mapToLong(record -> record.data().asByteArrayUnsafe().length)
                                .sum();
        int fitting = (int) Math.min(4L * at.limit(), finished * PAGE_BYTES / bytes);
        return Next.again(
                at.asking(fitting, page.nextShardIterator()).checkpoint(),
                Duration.ofMillis(Math.max(BUSY.toMillis(), 1_000 * bytes / PAGE_BYTES)));
    }

    /**
     * A refused record fails only a read that begins with it, so the records before it are stored.
     */
    private static boolean offer(Event record, Origin origin, Emitter out, boolean afterOthers) {
        if (out.full()) {
            return false;
        }
        try {
            out.emit(record, origin);
            return true;
        } catch (Fatal e) {
            if (afterOthers) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public Lag lag(Map<Split, byte[]> checkpoints) throws IOException, InterruptedException {
        Description now = describe();
        Map<String, ShardPosition> positions = new HashMap<>();
        checkpoints.forEach((split, checkpoint) -> {
            String shard = split.id().substring(0, split.id().indexOf('@'));
            if (now.splitId(shard).equals(split.id())) {
                positions.put(
                        shard,
                        checkpoint.length > 0
                                ? ShardPosition.of(checkpoint)
                                : ShardPosition.first(now.created()).notBefore(start.time()));
            }
        });
        return new KinesisLag(stream, start, now.answered()).of(positions);
    }

    private Description describe() throws IOException, InterruptedException {
        DescribeStreamSummaryResponse answer = stream.describe();
        StreamDescriptionSummary summary = answer.streamDescriptionSummary();
        Description now =
                new Description(
                        summary.streamStatus(),
                        summary.streamCreationTimestamp(),
                        Duration.ofHours(summary.retentionPeriodHours()),
                        summary.recordDistributionStrategy() == RecordDistributionStrategy.AUTO,
                        clock.instant(),
                        answer.sdkHttpResponse()
                                .firstMatchingHeader("Date")
                                .map(DateUtils::parseRfc1123Date)
                                .orElseGet(clock::instant));
        Description before = described;
        if (now.ignoresKeys() || (before != null && before.ignoresKeys())) {
            var _ = extendAuto(now.answered().plus(DESCRIPTION_AGE));
        }
        described = now;
        return now;
    }

    private void lose(String loss) {
        if (!context.config().text("onLoss", "park").equals("continue")) {
            throw new Fatal(
                    loss + " To go on, set config.onLoss to continue, and retry the connector.");
        }
        LOG.warn("{}: {}", context.name(), loss);
        context.count("losses", 1);
        lastLoss = loss;
        report();
    }

    /** A status has one note, so neither a loss nor AUTO may replace the other. */
    private void report() {
        context.report((lastLoss + (reportsNoOrder.get() ? " " + NO_ORDER : "")).strip());
    }

    @Override
    public void close() {
        stream.close();
    }
}
