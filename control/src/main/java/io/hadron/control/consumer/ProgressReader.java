package io.hadron.control.consumer;

import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.schedule.ScheduleCopies;
import io.hadron.control.schedule.ScheduleEvents;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Names;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineProgress;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.rows.DamagedRowException;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ProgressDetails;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressOwner;
import io.hadron.proto.wire.ProgressPage;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Reads one page of the committed progress of a partition. Shard thread only. */
public final class ProgressReader {
    private final ReadablePartition partition;
    private final @Nullable ConsumerController controller;
    private final IntPredicate room;
    private final ProgressPage.Builder page = ProgressPage.newBuilder();

    /** The index of the owner to read. */
    private int next;

    /** Set while that owner needs another turn. */
    private @Nullable UnfinishedWalk walk;

    /**
     * @param room takes the bytes of an entry; false ends the page before that entry
     */
    public ProgressReader(
            ReadablePartition partition,
            @Nullable ConsumerController controller,
            IntPredicate room) {
        this.partition = partition;
        this.controller = controller;
        this.room = room;
    }

    /**
     * Reads groups, pipelines and schedules of the partition's stream. A deposed leader may answer,
     * in its term.
     */
    public void read(List<? extends SchemaObject> owners, Reply<ProgressPage> reply) {
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
            return;
        }
        page.setGroup(partition.log().group()).setTerm(partition.log().term());
        if (owners.stream().allMatch(ScheduleInfo.class::isInstance)) {
            owners.forEach(owner -> addSchedule((ScheduleInfo) owner));
            reply.answer(page.build());
            return;
        }
        if (controller == null || !controller.isLeading()) {
            reply.fail(
                    controller == null
                            ? starting(partition, owners.getFirst().ref().name())
                            : controller.notLeading());
            return;
        }
        page.setConsumerLog(controller.log().group()).setConsumerTerm(controller.log().term());
        readOn(controller, owners, reply);
    }

    private void readOn(
            ConsumerController leader,
            List<? extends SchemaObject> owners,
            Reply<ProgressPage> reply) {
        if (!leader.isLeading() || leader.log().term() != page.getConsumerTerm()) {
            reply.fail(leader.notLeading());
            return;
        }
        if (!partition.isServing() || partition.log().term() != page.getTerm()) {
            reply.fail(partition.notServing());
            return;
        }
        for (; next < owners.size(); next++) {
            SchemaObject owner = owners.get(next);
            if (page.getMore() || !room.test(0)) {
                page.setMore(true);
                break;
            }
            if (owner instanceof ScheduleInfo schedule) {
                addSchedule(schedule);
            } else if (!(owner instanceof SchemaObject.GroupInfo
                    ? addGroup(leader.machine(), owner)
                    : addPipeline(leader.pipelines(), owner))) {
                reply.fail(starting(partition, owner.ref().name()));
                return;
            }
            if (walk != null) {
                Shard shard = partition.shard();
                shard.atTurnEnd(() -> shard.execute(() -> readOn(leader, owners, reply)));
                return;
            }
        }
        leader.afterCommit(page.build(), reply);
    }

    static Failure starting(ReadablePartition partition, String name) {
        return Failures.of(
                ErrorCode.UNAVAILABLE,
                Names.quoted(name) + " is starting on " + partition.place() + ", or was deleted");
    }

    private void addSchedule(ScheduleInfo schedule) {
        if (!page.getMore()
                && ScheduleEvents.partitionIndex(schedule) == partition.place().index()) {
            add(ScheduleCopies.read(schedule, partition));
        }
    }

    private boolean addGroup(ConsumerMachine machine, SchemaObject group) {
        GroupProgress progress = machine.progress(group.id());
        if (progress == null) {
            return false;
        }
        ProgressEntry.Builder entry =
                entry(group, progress)
                        .setPaused(machine.isPaused(group.id()))
                        .setHasLetters(
                                group instanceof SchemaObject.GroupInfo info
                                        && LetterStreams.of(partition.metadata(), info) != null);
        firstRecord(
                        progress.unfinished().isEmpty()
                                ? progress.head()
                                : progress.unfinished().first())
                .ifPresent(entry::setOldest);
        entry.getDetailsBuilder()
                .addAllCancelled(ProgressWire.set(progress.cancelled()))
                .setSourceCreatedMs(sourceCreatedMs(group));
        add(entry.build());
        return true;
    }

    /** Returns 0 unless the group has the tasks of a source connector. */
    private long sourceCreatedMs(SchemaObject group) {
        MetadataView view = partition.metadata();
        return Owned.part(group.ref().name()) == Owned.TASKS
                        && view.featureLevel() >= FeatureLevel.SURVIVAL
                        && view.object(Owned.ownerOrSelf(group.ref()))
                                instanceof SchemaObject.WorkInfo owner
                        && Owned.PROGRESS.belongsTo(owner.spec())
                ? owner.meta().createdMs()
                : 0;
    }

    /** The head of an idle group may stand before entries that are no records. */
    private OptionalLong firstRecord(long from) {
        long low = Math.max(from, partition.firstOffset());
        long high = partition.log().committedEnd();
        if (low >= high || partition.visible().recordsBetween(low, high) == 0) {
            return OptionalLong.empty();
        }
        while (low + 1 < high && partition.visible().recordsBetween(low, low + 1) == 0) {
            long middle = (low + high) >>> 1;
            if (partition.visible().recordsBetween(low, middle) == 0) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return OptionalLong.of(low);
    }

    private boolean addPipeline(@Nullable PipelineTerm term, SchemaObject pipeline) {
        PipelineView view = term == null ? null : term.view().pipeline(pipeline.id());
        if (view == null) {
            return false;
        }
        if (walk == null && view.counts().open() > PipelineLimits.OPEN_INSTANCES) {
            page.addWarned(pipeline.ref().toString());
            page.addWarnings(
                    pipeline.ref()
                            + " has too many open instances on "
                            + partition.place()
                            + " to list them; its copy is paused, and would start all events again");
            add(
                    entry(pipeline, new GroupProgress(0, OffsetRanges.empty()))
                            .setOwner(ProgressOwner.OWNER_PIPELINE)
                            .setPaused(true)
                            .setDetails(keyDetails(view))
                            .build());
            return true;
        }
        UnfinishedWalk own = walk != null ? walk : new UnfinishedWalk(view);
        try {
            walk = own.advance(view) ? null : own;
        } catch (DamagedRowException _) {
            return false; // the term has ended
        }
        if (walk != null) {
            return true;
        }
        ProgressEntry.Builder entry =
                entry(pipeline, own.all())
                        .setOwner(ProgressOwner.OWNER_PIPELINE)
                        .setPaused(view.isPaused());
        ProgressDetails.Builder details = keyDetails(view);
        details.addAllInstances(ProgressWire.set(own.instances().limited().unfinished()));
        add(entry.setDetails(details).build());
        return true;
    }

    private ProgressDetails.Builder keyDetails(PipelineView view) {
        ProgressDetails.Builder details = ProgressDetails.newBuilder();
        keyIds(view).forEach((from, id) -> details.addKeyIds(from).addKeyIds(id));
        return details;
    }

    /**
     * An older backup command may drop origins. Its restore then makes the same keys from these
     * ids.
     */
    private Map<Long, Long> keyIds(PipelineView view) {
        NavigableMap<Long, Long> ids = new TreeMap<>(view.keyIds());
        partition.log().origins().below(partition.log().endOffset()).runs().reversed().stream()
                .filter(run -> run.origin() != 0)
                .limit(Math.max(0, PipelineProgress.MAX_KEY_IDS - ids.size() - 1))
                .forEach(run -> ids.put(run.offset(), run.origin()));
        return ids;
    }

    private ProgressEntry.Builder entry(SchemaObject owner, GroupProgress whole) {
        GroupProgress progress = whole.limited();
        if (progress.head() < whole.head()) {
            page.addWarned(owner.ref().toString());
            page.addWarnings(
                    owner.ref()
                            + " has more than "
                            + GroupProgress.MAX_RANGES
                            + " unfinished ranges on "
                            + partition.place()
                            + "; its copy repeats the messages after them");
        }
        return ProgressEntry.newBuilder()
                .setStream(partition.place().stream().value())
                .setPartition(partition.place().index())
                .setName(owner.ref().name())
                .setHead(progress.head())
                .addAllUnfinished(ProgressWire.set(progress.unfinished()));
    }

    private void add(ProgressEntry entry) {
        if (room.test(entry.getSerializedSize())) {
            page.addEntries(entry);
        } else {
            page.setMore(true);
        }
    }
}
