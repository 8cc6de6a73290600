package io.hadron.links;

import io.hadron.client.HadronException;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.QualifiedName;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstall;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.progress.ProgressInstalls;
import io.hadron.server.link.LinkHost;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the progress of the source's groups, and installs it in the mirrors that this node leads.
 */
final class FollowingGroups implements ProgressSync {
    private static final Logger LOG = LoggerFactory.getLogger(FollowingGroups.class);

    /** The offsets of one step must fit a call between nodes. */
    private static final int STEP_BYTES = 256 << 10;

    private static final int NAMED_PROBLEMS = 5;

    /** Copied offsets of Kafka's groups are written this often within their retention. */
    private static final int RENEWALS = 20;

    private record Subject(ObjectId mirror, String name) {}

    private record Install(MirrorProgress owner, ProgressInstall wire, List<Mirror> needed) {}

    private final SourceEnds ends;
    private final DeletedGroups deleted = new DeletedGroups();
    private Map<Subject, Long> copiedNanos = Map.of();
    private volatile Map<ObjectId, List<String>> warnings = Map.of();
    private long renewNanos = System.nanoTime();

    FollowingGroups(SourceEnds ends) {
        this.ends = ends;
    }

    @Override
    public Map<Long, String> sync(
            LinkHost host, ApiConnection door, SourceLook source, List<LedMirror> led)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        Map<ObjectId, Followers> followers = Followers.of(host.metadata());
        List<MirrorProgress> mirrors = new ArrayList<>();
        for (LedMirror mirror : led) {
            Followers own = followers.get(mirror.stream().id());
            if (own != null) {
                mirrors.add(
                        new MirrorProgress(
                                mirror,
                                own,
                                host.metadata().featureLevel() >= FeatureLevel.SURVIVAL));
            }
        }
        try {
            if (!mirrors.isEmpty()) {
                GroupCalls calls = new GroupCalls(host, door);
                deleted.recall(calls, mirrors);
                copy(host, source, mirrors);
                deleted.finish(mirrors);
            }
        } catch (HadronException e) {
            mirrors.forEach(
                    mirror -> mirror.problems.put(MirrorProgress.ALL, MirrorProgress.reason(e)));
        }
        keepWarnings(mirrors, followers.keySet());
        return report(mirrors, startNanos);
    }

    @Override
    public List<String> warnings(ObjectId mirror) {
        return warnings.getOrDefault(mirror, List.of());
    }

    private void keepWarnings(List<MirrorProgress> mirrors, Set<ObjectId> existing) {
        Map<ObjectId, List<String>> next = new HashMap<>(warnings);
        Set<String> logged = new HashSet<>();
        warnings.values().forEach(logged::addAll);
        for (MirrorProgress each : mirrors) {
            List<String> texts = each.warnings();
            next.put(each.mirror.stream().id(), texts);
            for (String text : texts) {
                if (logged.add(text)) {
                    LOG.warn("link {}: {}", each.followers.spec().link(), text);
                }
            }
        }
        next.keySet().retainAll(existing);
        warnings = next;
    }

    private void copy(LinkHost host, SourceLook source, List<MirrorProgress> mirrors)
            throws InterruptedException {
        Function<LedMirror, SourceProgress> reading = source.progress(mirrors);
        Map<ObjectId, Long> epochs = new HashMap<>();
        mirrors.forEach(
                each -> epochs.put(each.mirror.stream().id(), each.mirror.stream().copy().epoch()));
        boolean renew = System.nanoTime() - renewNanos >= 0;
        Deque<Install> open = choose(host, reading, mirrors);
        dropEarly(open);
        while (!open.isEmpty()) {
            List<Install> step = nextStep(open);
            Iterator<ProgressInstalled> results =
                    ProgressInstalls.of(host.api())
                            .install(
                                    step.stream().map(Install::wire).toList(),
                                    id -> Objects.requireNonNull(epochs.get(id)),
                                    renew)
                            .iterator();
            for (Install install : step) {
                install.owner.installed(install.wire.getEntry(), results.next());
            }
        }
        if (renew) {
            renewNanos =
                    System.nanoTime()
                            + host.config()
                                    .kafka()
                                    .offsetsRetention()
                                    .dividedBy(RENEWALS)
                                    .toNanos();
        }
    }

    /** Leaves out the progress that may be ahead of a mirror that it needs. */
    private void dropEarly(Deque<Install> open) {
        Set<String> behind =
                ends.behind(
                        open.stream().flatMap(each -> each.needed.stream()).distinct().toList());
        for (Iterator<Install> all = open.iterator(); all.hasNext(); ) {
            Install install = all.next();
            if (install.needed.stream().map(Mirror::name).anyMatch(behind::contains)) {
                install.owner.problems.put(
                        "the group " + install.wire.getEntry().getName(),
                        "it waits for the mirror " + install.needed.getFirst().name());
                all.remove();
            }
        }
    }

    private static Deque<Install> choose(
            LinkHost host,
            Function<LedMirror, SourceProgress> reading,
            List<MirrorProgress> mirrors)
            throws InterruptedException {
        MetadataView view = host.metadata();
        Deque<Install> installs = new ArrayDeque<>();
        ConnectorGroups connectors = new ConnectorGroups(view);
        for (MirrorProgress each : mirrors) {
            SourceProgress found = reading.apply(each.mirror);
            for (ProgressEntry entry : each.choose(found.reading(), found.entries())) {
                ControlGroup group =
                        view.controlGroup(
                                ControlGroupKind.SPC,
                                each.mirror.stream().id(),
                                entry.getPartition());
                List<Mirror> needed =
                        entry.getHasLetters()
                                ? letters(host, each, entry.getName())
                                : connectors.needed(each.followers.mirror(), entry);
                if (group != null && needed != null) {
                    installs.add(
                            new Install(
                                    each,
                                    ProgressInstall.newBuilder()
                                            .setGroup(group.id().value())
                                            .setEntry(
                                                    connectors.local(
                                                            each.followers.mirror(), entry))
                                            .build(),
                                    needed));
                }
            }
        }
        return installs;
    }

    /**
     * Returns the mirror of a group's own letters, which its progress counts as finished. Creates
     * the mirror at the source's first letter, and returns null while it is missing.
     */
    private static @Nullable List<Mirror> letters(LinkHost host, MirrorProgress owner, String name)
            throws InterruptedException {
        QualifiedName group = owner.followers.mirror().sibling(new ObjectName(name));
        String subject = "the group " + name;
        String problem = "it waits for the mirror of its dead letters";
        if (host.metadata().stream(OwnLetters.of(group)) == null
                && !owner.problems.containsKey(subject)) {
            try {
                host.api().systemStreams().createLetters(group);
            } catch (RequestFailure e) {
                problem += ": " + e.failure().getMessage();
            }
        }
        Mirror letters = Mirror.of(host.metadata().stream(OwnLetters.of(group)));
        if (letters == null) {
            owner.problems.putIfAbsent(subject, problem);
            return null;
        }
        return List.of(letters);
    }

    private static List<Install> nextStep(Deque<Install> open) {
        List<Install> step = new ArrayList<>();
        for (int bytes = 0; bytes < STEP_BYTES && !open.isEmpty(); ) {
            step.add(open.remove());
            bytes += step.getLast().wire.getSerializedSize();
        }
        return step;
    }

    private Map<Long, String> report(List<MirrorProgress> mirrors, long startNanos) {
        Map<Subject, Long> copied = new HashMap<>();
        Map<Long, String> problems = new HashMap<>();
        for (MirrorProgress each : mirrors) {
            ObjectId id = each.mirror.stream().id();
            for (String name : each.subjects()) {
                Subject subject = new Subject(id, name);
                if (!each.problems.containsKey(name)
                        && !each.problems.containsKey(MirrorProgress.ALL)) {
                    copied.put(subject, startNanos);
                } else {
                    copied.computeIfAbsent(subject, copiedNanos::get);
                }
            }
            if (!each.problems.isEmpty()) {
                problems.put(id.value(), text(id, each.problems));
            }
        }
        copiedNanos = copied;
        return problems;
    }

    private String text(ObjectId mirror, SortedMap<String, String> problems) {
        int more = problems.size() - NAMED_PROBLEMS;
        return problems.entrySet().stream()
                .limit(NAMED_PROBLEMS)
                .map(problem ->
                        "the progress of "
                                + problem.getKey()
                                + age(new Subject(mirror, problem.getKey()))
                                + ": "
                                + problem.getValue())
                .collect(Collectors.joining("; ", "", more > 0 ? "; and " + more + " more" : ""));
    }

    private String age(Subject subject) {
        Long last = copiedNanos.get(subject);
        return last == null
                ? " is not copied"
                : " is " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - last) + " s old";
    }
}
