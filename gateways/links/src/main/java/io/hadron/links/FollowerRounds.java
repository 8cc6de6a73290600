package io.hadron.links;

import io.hadron.client.HadronClient;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.planner.MirrorRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.operations.link.MissingFollowers;
import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.link.LinkHost;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates followers for the groups, pipelines, schedules and connectors of a link's source, and
 * stores the names of those that get none. The leader of a mirror's first partition does that, one
 * round at a time. Link thread only.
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
        if (change != null) {
            LOG.info(
                    "link {} applies {}",
                    first.link(),
                    change.changes().objects().stream().map(each -> each.ref()).toList());
            send(change);
            return true;
        }
        List<MirrorCommand.Note> notes = new ArrayList<>();
        for (Mirror mirror : mirrors) {
            String text =
                    SourceErrors.cut(
                            missing.leftBehind(mirror.stream().name(), mirror.spec().stream()));
            if (!text.equals(mirror.stream().copy().leftBehind())
                    && notes.size() < MetadataCommand.STEP) {
                notes.add(new MirrorCommand.LeftBehind(mirror.id(), mirror.epoch(), text));
            }
        }
        if (notes.isEmpty()) {
            settled = inputs;
        } else {
            send(new MirrorCommand.Report(notes, System.currentTimeMillis()));
        }
        return false;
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
