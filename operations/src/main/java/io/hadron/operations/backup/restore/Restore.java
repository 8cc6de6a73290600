package io.hadron.operations.backup.restore;

import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.PromoteCalls;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.Owned;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Call;
import io.hadron.operations.Figures;
import io.hadron.operations.backup.format.Attachment;
import io.hadron.operations.backup.format.AttachmentReader;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.LostRanges;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.PointReader;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.format.SavedProgress;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.inspect.PointChoice;
import io.hadron.operations.backup.inspect.StatusLines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps of {@code hadron backup restore}. Each step may be repeated. */
public final class Restore {
    private static final int CALLS_AT_ONCE = 16;
    private static final int DEFAULT_REPLICAS = 3;

    private final Call call;
    private final StatusLines status;
    private final RestoreOptions options;
    private final SavedPoint point;
    private final LostRanges lost;
    private final OwnedStreams owned;
    private final SavedPipelines pipelines;
    private final SavedAccess access;
    private final String tag;
    private final Set<String> warnings = new LinkedHashSet<>();

    private Restore(
            Call call,
            StatusLines status,
            RestoreOptions options,
            SavedPoint point,
            LostRanges lost) {
        this.lost = lost;
        this.call = call;
        this.status = status;
        this.options = options;
        this.point = point;
        this.owned = new OwnedStreams(point);
        this.pipelines = new SavedPipelines(point.contents());
        this.access = new SavedAccess(point, options);
        this.tag = options.tag(point.manifest());
    }

    /** Restores a point, or finishes its restore. */
    public static RestoreResult run(Call call, ObjectStore store, RestoreOptions options) {
        try (StatusLines status = new StatusLines(call::say, "Reading the manifests")) {
            Catalog catalog = Catalog.read(store);
            LostRanges lost = new LostRanges();
            List<Manifest> chain =
                    PointChoice.intact(
                            catalog, options.at(), options.acceptLoss() ? lost : null, call::say);
            SavedPoint point = catalog.open(chain.getLast());
            Readers.check(point);
            return new Restore(call, status, options, point, lost).run(catalog, chain);
        } catch (BadFile e) {
            throw e.failure();
        }
    }

    private RestoreResult run(Catalog catalog, List<Manifest> chain) {
        status.step("Checking the cluster");
        Admission.checkCaller(call);
        Admission.checkLevel(call, point, this::warn);
        ClusterObjects cluster = survey();
        Scope scope = new Scope(point, options, cluster);
        List<Draft> drafts = scope.drafts();
        access.checkChoice(options, drafts);
        Admission.checkTier(call, drafts);
        var _ = Admission.missing(call, scope, cluster, tag);
        Set<String> kafkaGroups = kafkaGroups(drafts, cluster);
        Admission.checkIdle(call, kafkaGroups);

        // The operator should read these before a check of hours.
        scope.warnings().forEach(this::warn);
        new Capacity(call.admin(), this::warn).checkNodes(!kafkaGroups.isEmpty());

        if (!options.ignoreSpace()) {
            new Capacity(call.admin(), this::warn)
                    .checkHeap(
                            states(drafts, SavedPipelines::heapBytes),
                            pipelines.largestBytes(drafts));
        }
        List<SavedStream> saved = savedStreams(drafts);
        List<String> lacked = LossWarnings.shortfalls(point.manifest().coverage(), options, saved);
        if (options.streams().isEmpty()) {
            point.manifest().coverage().missing().forEach(part -> warn("the point lacks " + part));
        } else {
            lacked.forEach(part -> warn("the point lacks " + part));
            LossWarnings.unsaved(drafts).forEach(this::warn);
        }
        AttachmentReader pages = checkAttachments(catalog, drafts);
        Expiry expiry = new Expiry(point.contents().streams());
        LongConsumer checked =
                status.step(
                        "Checking the backup",
                        options.streams().isEmpty()
                                ? chain.stream().mapToLong(Manifest::bytes).sum()
                                : -1);
        PointReader records =
                options.acceptLoss()
                        ? PointReader.salvage(catalog, chain, saved, lost, expiry, checked)
                        : PointReader.check(
                                catalog,
                                chain,
                                saved,
                                options.streams().isEmpty(),
                                expiry,
                                checked);
        LossWarnings.damaged(lost, saved).forEach(this::warn);

        // The check may have taken hours.
        status.step("Checking the cluster");
        ClusterObjects now = survey();
        ChangeSets missing = Admission.missing(call, scope, now, tag);
        if (!options.ignoreSpace()) {
            List<Draft> absent =
                    drafts.stream().filter(draft -> now.find(draft.ref()) == null).toList();
            new Capacity(call.admin(), this::warn)
                    .checkSpace(
                            Stream.concat(
                                            absent.stream().map(draft -> load(draft, expiry)),
                                            states(absent, SavedPipelines::diskBytes).stream())
                                    .toList());
        }
        call.say(
                "Restoring point "
                        + point.manifest().point()
                        + " of "
                        + point.manifest().time()
                        + ": "
                        + Figures.size(records.bytes() + bytes(pipelines.of(drafts)))
                        + ".");
        expiry.warnings(drafts, Instant.now()).forEach(this::warn);
        try {
            status.step("Creating the objects");
            missing.apply(call.admin(), Draft.Branch.NONE);
            complete(drafts, records, pages);
        } catch (RuntimeException e) {
            call.say(
                    "The restore is unfinished. To resume it, repeat the command with --at "
                            + point.manifest().time()
                            + ". Add --give-up to delete its objects instead.");
            throw e;
        }
        expiry.warnings(drafts, Instant.now()).forEach(this::warn);
        if (access.attachments().isEmpty() && drafts.stream().anyMatch(draft -> draft.is("Role"))) {
            warn(
                    "the restore brings roles, but no users and tokens. Create them with hadron user create and hadron token create");
        }
        return result(drafts, records.bytes(), lacked);
    }

    private AttachmentReader checkAttachments(Catalog catalog, List<Draft> drafts) {
        List<Attachment> wanted =
                Stream.concat(pipelines.of(drafts).stream(), access.attachments().stream())
                        .toList();
        AttachmentReader pages =
                AttachmentReader.check(
                        catalog,
                        point.manifest(),
                        wanted,
                        status.step("Checking the saved state", bytes(wanted)));
        access.check(call, pages);
        return pages;
    }

    private static long bytes(List<Attachment> attachments) {
        return attachments.stream().mapToLong(Attachment::bytes).sum();
    }

    /** Measures the state of each pipeline in each partition. It has the replicas of its input. */
    private List<Capacity.Load> states(List<Draft> drafts, ToLongFunction<Attachment> size) {
        Map<ObjectRef, Integer> replicas =
                drafts.stream().collect(Collectors.toMap(Draft::ref, Restore::replicas));
        return drafts.stream()
                .flatMap(draft ->
                        pipelines.of(draft).stream()
                                .map(state ->
                                        new Capacity.Load(
                                                size.applyAsLong(state),
                                                replicas.getOrDefault(
                                                        draft.input(), DEFAULT_REPLICAS))))
                .toList();
    }

    private static int replicas(Draft stream) {
        return stream.spec().find(StreamFields.REPLICAS).orElse(DEFAULT_REPLICAS);
    }

    private void complete(List<Draft> drafts, PointReader records, AttachmentReader pages) {
        ClusterObjects cluster = survey();
        List<Draft> staged =
                drafts.stream().filter(draft -> cluster.isStaged(draft.ref())).toList();
        List<Mirror> streams = streams(staged, cluster);
        List<Mirror> mirrors =
                streams.stream()
                        .filter(stream -> !cluster.isPromoted(Draft.stream(stream.name())))
                        .toList();
        Readers readers = new Readers(call, cluster, progress(), point.hasState(), pipelines);
        if (!mirrors.isEmpty()) {
            // A time that came during the import would get its event at the resume.
            each(
                    staged.stream()
                            .filter(draft -> draft.is("Schedule") && draft.paused())
                            .toList(),
                    draft -> call.admin().schedules().pause(draft.name()));
            new RecordImport(
                            call.client(),
                            mirrors,
                            new UploadPace(call, staged),
                            status.step("Restoring records", records.bytes()))
                    .run(records, lost);
            status.step("Restoring progress");
            Admission.checkIdle(call, kafkaGroups(staged, cluster));
            each(mirrors, mirror -> readers.install(mirror).forEach(this::warn));
            List<Attachment> states =
                    pipelines.of(
                            staged.stream()
                                    .filter(draft ->
                                            draft.is("Pipeline")
                                                    && !cluster.isPromoted(draft.input()))
                                    .toList());
            LongConsumer installed = status.step("Restoring instances", bytes(states));
            each(states, state -> pipelines.install(call, pages, state, installed));
            // Before the progress, groups would count the trimmed offsets as lost.
            each(mirrors, this::trim);
            each(staged, readers::pause);
            status.step("Making the streams writable");
            promote(mirrors, staged);
        }
        // From here on no restore can be given up, which would have to withdraw the secrets.
        access.install(call, pages, this::warn);
        status.step("Applying the documents");
        staged.stream().flatMap(readers::warnings).forEach(this::warn);
        // An object that was deleted meanwhile must not come back empty.
        ClusterObjects now = survey();
        drafts.stream().filter(Draft::hasState).forEach(draft -> now.get(draft.ref()));
        FinalDocuments.apply(
                call.admin(),
                drafts.stream().filter(draft -> isOpen(draft, now)).toList(),
                this::warn);
    }

    /**
     * One command takes a limited number of streams. Those that get outputs and dead letters go
     * first.
     */
    private void promote(List<Mirror> mirrors, List<Draft> staged) {
        Set<ObjectRef> written =
                staged.stream()
                        .flatMap(draft ->
                                Stream.concat(draft.outputs().stream(), pipelines.outputs(draft)))
                        .collect(Collectors.toSet());
        mirrors.stream()
                .sorted(
                        Comparator.comparing(mirror -> {
                            ObjectRef ref = Draft.stream(mirror.name());
                            return !written.contains(ref) && Owned.part(ref.name()) != Owned.PARKED;
                        }))
                .map(mirror -> new PromoteCalls.Checked(mirror.id(), 0, mirror.ends()))
                .gather(Gatherers.windowFixed(MetadataCommand.MAX_BATCH))
                .forEachOrdered(
                        some -> ClientTools.of(call.admin()).promotions().promote(some, false));
    }

    /** An object without state only lacks its branch, unless somebody has changed it meanwhile. */
    private static boolean isOpen(Draft draft, ClusterObjects cluster) {
        return draft.hasState()
                ? cluster.isStaged(draft.ref())
                : !draft.branch().equals(Draft.Branch.NONE)
                        && cluster.view(draft.ref()).equals(draft.view())
                        && cluster.get(draft.ref()).branch().isEmpty();
    }

    private Capacity.Load load(Draft draft, Expiry sizes) {
        long onDisk = UploadPace.localSize(draft);
        return new Capacity.Load(
                savedStreams(List.of(draft)).stream()
                        .flatMapToLong(sizes::sizes)
                        .map(bytes -> Math.min(bytes, onDisk))
                        .sum(),
                replicas(draft));
    }

    /** Returns the Kafka groups whose offsets are still to be installed. */
    private Set<String> kafkaGroups(List<Draft> drafts, ClusterObjects cluster) {
        Set<Long> streams =
                drafts.stream()
                        .filter(draft -> draft.is("Stream") && !cluster.isPromoted(draft.ref()))
                        .flatMap(draft -> Stream.ofNullable(draft.records()))
                        .map(SavedStream::id)
                        .collect(Collectors.toSet());
        return progress().stream()
                .filter(saved -> saved.owner() == SavedProgress.Owner.KAFKA_GROUP)
                .filter(saved -> streams.contains(saved.partition().stream()))
                .map(SavedProgress::name)
                .collect(Collectors.toSet());
    }

    private List<SavedProgress> progress() {
        return options.as() == null ? point.contents().progress() : List.of();
    }

    /**
     * Returns the offsets to read. The deleted records of an OutTable stream still give their ids.
     */
    private List<SavedStream> savedStreams(List<Draft> drafts) {
        List<SavedStream> streams = new ArrayList<>();
        for (Draft draft : drafts) {
            if (draft.records() != null) {
                streams.add(ids(draft) == null ? draft.records() : draft.records().fromStart());
            }
            owned.letters(draft).ifPresent(streams::add);
            owned.saved(draft)
                    .forEach((part, saved) ->
                            streams.add(owned.ids(part) == null ? saved : saved.fromStart()));
        }
        return streams;
    }

    private Dedupe.@Nullable IdKind ids(Draft stream) {
        String kind = stream.spec().text(StreamFields.IDS);
        return Stream.of(Dedupe.IdKind.values())
                .filter(each -> point.hasState() && each.text().equals(kind))
                .findAny()
                .orElse(null);
    }

    private List<Mirror> streams(List<Draft> staged, ClusterObjects cluster) {
        List<Mirror> streams = new ArrayList<>();
        for (Draft draft : staged) {
            if (draft.is("Stream")) {
                streams.add(
                        new Mirror(
                                draft.name(),
                                cluster.get(draft.ref()).id(),
                                draft.records(),
                                ids(draft),
                                draft.spec()
                                        .text(StreamFields.OFFSETS)
                                        .equals(OffsetKind.DENSE.text())));
            } else if (draft.ownsStreams()) {
                streams.addAll(owned.mirrors(draft, cluster));
            } else {
                owned.letters(draft).map(this::mirrorOfLetters).ifPresent(streams::add);
            }
        }
        return streams;
    }

    /** The node creates the stream of a staged group when it is asked for the leaders. */
    private Mirror mirrorOfLetters(SavedStream saved) {
        long id = call.admin().metadata(List.of(saved.name())).getFirst().id();
        return new Mirror(saved.name(), id, saved, null);
    }

    /** Gives each partition its first offset, which may lie within a batch. */
    private void trim(Mirror mirror) {
        List<SavedPartition> saved =
                mirror.saved() == null ? List.of() : mirror.saved().partitions();
        each(
                IntStream.range(0, saved.size())
                        .filter(index -> saved.get(index).firstShown() > 0)
                        .boxed()
                        .toList(),
                index -> call.admin().trim(mirror.name(), index, saved.get(index).firstShown()));
    }

    private ClusterObjects survey() {
        return new ClusterObjects(call.admin(), tag);
    }

    private static <T> void each(List<T> items, Consumer<T> work) {
        var _ =
                items.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        CALLS_AT_ONCE,
                                        item -> {
                                            work.accept(item);
                                            return item;
                                        }))
                        .toList();
    }

    private synchronized void warn(String text) {
        if (warnings.add(text)) {
            call.say("warning: " + text);
        }
    }

    private RestoreResult result(List<Draft> drafts, long bytes, List<String> lacked) {
        long streams = drafts.stream().filter(draft -> draft.is("Stream")).count();
        long instances = pipelines.of(drafts).stream().mapToLong(SavedPipelines::open).sum();
        return new RestoreResult(
                point.manifest().row().withFigures(bytes, streams, instances),
                drafts.stream().map(draft -> draft.ref().toString()).toList(),
                List.copyOf(access.revived()),
                List.copyOf(warnings),
                lacked);
    }
}
