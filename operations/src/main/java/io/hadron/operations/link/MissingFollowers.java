package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.cluster.planner.MirrorRules;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.model.Kind;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlRenderer;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.DocumentViews;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the mirrors of a running link with their source. It finds the objects that {@code link
 * mirror} would create now, and the pipelines and schedules that it would update.
 */
public final class MissingFollowers {
    /** The parser limits the number of files. The next comparison finds the rest. */
    private static final int MOST_AT_ONCE = 500;

    private final MetadataView view;
    private final List<String> roles;
    private final MirrorDocuments documents;
    private final OrphanedFollowers orphans;

    /** The source's streams that have consumers and no mirror, by the mirror that names them. */
    private final Map<QualifiedName, List<String>> unmirrored = new HashMap<>();

    public MissingFollowers(MetadataView view, String link, LinkCalls.Survey source) {
        this.view = view;
        this.roles = source.roles();
        List<ObjectInfo> here = new ArrayList<>();
        for (SchemaObject object : view.objects()) {
            var ref = object.ref();
            if (!Owned.isOwned(ref.name()) && ref.kind() != Kind.JOB) {
                var name = new ObjectRef(ref.kind().text(), ref.namespace(), ref.name());
                here.add(new ObjectInfo(name, 0, 0, DdlRenderer.yaml(object), "", "", 0));
            }
        }
        this.documents =
                new MirrorDocuments(
                        new Mirroring.Order(link, List.of(), "", false, false, false),
                        source,
                        here,
                        view.featureLevel(),
                        view.nodes().stream().allMatch(node -> node.profile().hasTier()));
        this.orphans = new OrphanedFollowers(view, source, documents);
        findUnmirrored(link, source);
    }

    /** The first mirror of each of the source's namespaces names the streams that stay behind. */
    private void findUnmirrored(String link, LinkCalls.Survey source) {
        Set<ObjectRef> covered = new HashSet<>();
        Map<String, QualifiedName> first = new HashMap<>();
        for (var stream : view.streams()) {
            covered.add(ref(stream.name()));
            if (stream.spec().mirror() instanceof MirrorSpec.Linked linked
                    && linked.link().equals(link)) {
                covered.add(ref(linked.stream()));
                if (MirrorRules.followsAll(view.featureLevel(), stream)) {
                    first.merge(
                            linked.stream().namespace().value(),
                            stream.name(),
                            (one, other) -> one.compareTo(other) < 0 ? one : other);
                }
            }
        }
        for (ObjectInfo object : source.objects()) {
            ObjectRef ref = object.ref();
            QualifiedName mirror = first.get(ref.namespace());
            if (mirror != null
                    && ref.kind().equals("Stream")
                    && !covered.contains(ref)
                    && !Owned.isOwned(ref.name())
                    && (!documents.users(ref).isEmpty()
                            || source.kafkaStreams().contains(MirrorDocuments.name(ref)))
                    && !DocumentViews.of(object).isMirror()) {
                unmirrored.computeIfAbsent(mirror, _ -> new ArrayList<>()).add(ref.toString());
            }
        }
    }

    public OrphanedFollowers orphans() {
        return orphans;
    }

    /**
     * Returns the change that creates and updates objects, or null if nothing can be done. A
     * refused document holds up only those that need it. Call it once.
     */
    public @Nullable ApplyChangeSet change(
            List<QualifiedName> mirrors, StreamDefaults defaults, long timeMs) {
        Map<ObjectRef, String> open =
                documents.missing(mirrors.stream().map(MissingFollowers::ref).toList());
        int most = MOST_AT_ONCE;
        while (!open.isEmpty()) {
            Map<String, ObjectRef> tried = new LinkedHashMap<>();
            List<SourceFile> files = new ArrayList<>();
            for (var document : open.entrySet().stream().limit(most).toList()) {
                tried.put(document.getKey().toString(), document.getKey());
                files.add(new SourceFile(document.getKey().toString(), document.getValue()));
            }
            DdlResult parsed = DdlParser.parse(files);
            // An object that somebody has created or promoted meanwhile must stay as it is.
            var options = new ChangeSet.Options(null, false, new TreeSet<>(), view.schemaVersion());
            List<DesiredObject> wishes = defaults.fill(view, parsed.documents());
            List<Problem> problems = parsed.problems();
            if (problems.isEmpty()) {
                var command = ApplyChangeSet.of(ChangeSet.apply("", wishes, options), timeMs);
                Plan plan = Planner.plan(view, command.changes());
                problems = plan.isApplicable() ? HeapNeed.refusals(view, command) : plan.problems();
                if (problems.isEmpty()) {
                    if (plan.changes().stream()
                            .anyMatch(each -> each.action() != ChangeAction.NONE)) {
                        return command;
                    }
                    // Another version may print the same document with other words.
                    open.keySet().removeAll(tried.values());
                }
            }
            // A change set that exceeds a limit says nothing about its single documents.
            if (tried.size() > 1
                    && problems.stream()
                            .anyMatch(each ->
                                    each.code() == ProblemCode.LIMIT_EXCEEDED
                                            && !tried.containsKey(each.place().file()))) {
                most = tried.size() / 2;
                continue;
            }
            for (Problem problem : problems) {
                ObjectRef named = tried.get(problem.place().file());
                for (ObjectRef ref : named == null ? tried.values() : List.of(named)) {
                    documents.leaveBehind(ref, problem.message());
                    open.remove(ref);
                }
            }
        }
        return null;
    }

    /** Says which followers a mirror lacks or has too many, as a predicate; empty = none. */
    public String leftBehind(QualifiedName mirror, QualifiedName source) {
        List<String> all =
                new ArrayList<>(documents.leftBehind(ref(source), mirror.namespace().value()));
        if (!SourceDifferences.hiddenNamespaces(roles, List.of(source.namespace().value()))
                .isEmpty()) {
            all.add("all that the link's token may not view");
        }
        List<String> parts = new ArrayList<>();
        if (!all.isEmpty()) {
            parts.add("lacks " + Omission.some(all));
        }
        List<SchemaObject> unmatched = orphans.of(mirror, source);
        if (!unmatched.isEmpty()) {
            parts.add(
                    "still has "
                            + Omission.some(
                                    unmatched.stream().map(each -> each.ref().toString()).toList())
                            + ", which the source does not show");
        }
        List<String> streams = unmirrored.getOrDefault(mirror, List.of());
        if (!streams.isEmpty()) {
            parts.add(
                    "is in a namespace whose "
                            + Omission.some(new TreeSet<>(streams))
                            + " would stay behind with all consumers");
        }
        return String.join(", and ", parts);
    }

    static ObjectRef ref(QualifiedName stream) {
        return new ObjectRef("Stream", stream.namespace().value(), stream.name().value());
    }
}
