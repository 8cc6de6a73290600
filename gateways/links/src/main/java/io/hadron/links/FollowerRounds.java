package io.hadron.links;

import io.hadron.client.HadronClient;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.planner.MirrorRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.operations.link.MissingFollowers;
import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.link.LinkHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates followers for the groups, pipelines, schedules and connectors of a link's source, deletes
 * them with their originals, and stores the names of those that get none. The leader of a mirror's
 * first partition does that, one round at a time. Link thread only.
 */
final class FollowerRounds {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerRounds.class);

    private static final long INTERVAL_MS = 3_000;

    /** An obstacle such as a lack of heap can end without a change of any object. */
    private static final long REPEAT_MS = 60_000;

    /** The inputs of a comparison. A new token brings a new client. */
    private record Inputs(
            HadronClient client, long there, long here, List<ObjectId> mirrors, long period) {}

    private final LinkHost host;
    private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(false);
    private long begunMs = LinkThread.nowMs();

    /** The last inputs that left nothing to do. */
    private volatile @Nullable Inputs settled;

    /** The source's highest schema version, by mirror. A node that lags proves no deletion. */
    private final Map<ObjectId, Long> newest = new ConcurrentHashMap<>();

    /** A deletion needs two rounds, since the token's rights may change during one listing. */
    private volatile Set<SchemaObject> goneBefore = Set.of();

    FollowerRounds(LinkHost host) {
        this.host = host;
    }

    void tick(SourceLook source, List<PartitionCopy> copies) {
        if (LinkThread.nowMs() - begunMs >= INTERVAL_MS) {
            var _ = next(source, copies);
        }
    }

    /** Begins a round unless one runs. The result tells whether it has applied documents. */
    CompletableFuture<Boolean> next(SourceLook source, List<PartitionCopy> copies) {
        if (last.isDone()
                && source instanceof SourceView hadron
                && host.metadata().featureLevel() >= FeatureLevel.SAFE_DEFAULTS) {
            begunMs = LinkThread.nowMs();
            List<ObjectId> led =
                    copies.stream()
                            .filter(copy -> copy.partition == 0 && copy.machine.isReading())
                            .filter(copy -> !copy.mirror().stream().name().name().isOwned())
                            .map(copy -> copy.mirror().id())
                            .toList();
            last =
                    LinkThread.aside(() -> round(hadron.client(), led))
                            .exceptionally(failure -> {
                                LOG.debug("a link's source did not list its objects", failure);
                                return false;
                            });
        }
        return last.copy();
    }

    private boolean round(HadronClient client, List<ObjectId> led) {
        MetadataView view = host.metadata();
        List<Mirror> mirrors =
                led.stream().flatMap(id -> Stream.ofNullable(Mirror.of(view.stream(id)))).toList();
        if (mirrors.isEmpty()) {
            return false;
        }
        Mirror first = mirrors.getFirst();
        long there = ClientTools.of(client.admin()).progress().schemaVersion(first.source());
        var inputs =
                new Inputs(
                        client, there, view.schemaVersion(), led, LinkThread.nowMs() / REPEAT_MS);
        if (inputs.equals(settled)) {
            return false;
        }
        var missing = new MissingFollowers(view, first.link(), SourceListing.survey(client));
        var change =
                missing.change(
                        mirrors.stream()
                                .map(Mirror::stream)
                                .filter(each -> MirrorRules.followsAll(view.featureLevel(), each))
                                .map(each -> each.name())
                                .toList(),
                        host.config().cluster().streamDefaults(),
                        System.currentTimeMillis());
        // The originals are stored first, so that the link adds no follower that it cannot delete.
        boolean noted = note(mirrors, missing, change == null);
        List<SchemaObject> gone =
                mirrors.stream()
                        .filter(mirror -> newest.merge(mirror.id(), there, Long::max) == there)
                        .flatMap(mirror -> missing.orphans().deletedAtSource(mirror.stream()))
                        .distinct()
                        .toList();
        List<SchemaObject> confirmed = gone.stream().filter(goneBefore::contains).toList();
        goneBefore = Set.copyOf(gone);
        if (change != null) {
            LOG.info(
                    "link {} applies {}",
                    first.link(),
                    change.changes().objects().stream().map(each -> each.ref()).toList());
            send(change);
            return true;
        }
        var deletion = missing.orphans().deletion(confirmed, System.currentTimeMillis());
        if (deletion != null) {
            LOG.info(
                    "link {} deletes {}, as its source did",
                    first.link(),
                    deletion.changes().deletes());
            send(deletion);
            return true;
        }
        if (!noted && confirmed.size() == gone.size()) {
            settled = inputs;
        }
        return false;
    }

    /**
     * Stores the findings of a round. Returns false if they are stored already.
     *
     * @param complete false while the link still adds followers
     */
    private boolean note(List<Mirror> mirrors, MissingFollowers missing, boolean complete) {
        List<MirrorCommand.Note> notes = new ArrayList<>();
        for (Mirror mirror : mirrors) {
            MirrorState stored = mirror.stream().copy();
            String text =
                    complete
                            ? SourceErrors.cut(
                                    missing.leftBehind(
                                            mirror.stream().name(), mirror.spec().stream()))
                            : stored.leftBehind();
            List<Long> originals = missing.orphans().originals(mirror.stream());
            if (!stored.withFollowers(text, originals).equals(stored)
                    && notes.size() < MetadataCommand.STEP) {
                notes.add(
                        new MirrorCommand.LeftBehind(mirror.id(), mirror.epoch(), text, originals));
            }
        }
        if (!notes.isEmpty()) {
            send(new MirrorCommand.Report(notes, System.currentTimeMillis()));
        }
        return !notes.isEmpty();
    }

    /** A lost or refused command leaves the difference, so the next round repeats it. */
    private void send(MetadataCommand command) {
        var _ =
                LinkAccess.of(host.api())
                        .node()
                        .sender()
                        .submit(command)
                        .toCompletableFuture()
                        .join();
    }
}
