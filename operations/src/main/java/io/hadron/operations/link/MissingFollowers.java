package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlRenderer;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.SourceFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the mirrors of a running link with their source. It finds the objects that {@code link
 * mirror} would create now, and changes no existing one.
 */
public final class MissingFollowers {
    /** The parser limits the number of files. The next comparison finds the rest. */
    private static final int MOST_AT_ONCE = 500;

    private final MetadataView view;
    private final List<String> roles;
    private final MirrorDocuments documents;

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
    }

    /**
     * Returns the change that creates the missing objects, or null if none can be created. A
     * refused document holds up only those that need it. Call it once.
     */
    public @Nullable ApplyChangeSet creation(List<QualifiedName> mirrors, long timeMs) {
        Map<ObjectRef, String> open =
                documents.missing(mirrors.stream().map(MissingFollowers::ref).toList());
        while (!open.isEmpty()) {
            Map<String, ObjectRef> tried = new LinkedHashMap<>();
            List<SourceFile> files = new ArrayList<>();
            for (var document : open.entrySet().stream().limit(MOST_AT_ONCE).toList()) {
                tried.put(document.getKey().toString(), document.getKey());
                files.add(new SourceFile(document.getKey().toString(), document.getValue()));
            }
            DdlResult parsed = DdlParser.parse(files);
            // An object that somebody has created or promoted meanwhile must stay as it is.
            var options = new ChangeSet.Options(null, false, new TreeSet<>(), view.schemaVersion());
            var command =
                    ApplyChangeSet.of(ChangeSet.apply("", parsed.documents(), options), timeMs);
            List<Problem> problems = parsed.problems().isEmpty() ? check(command) : parsed.problems();
            if (problems.isEmpty()) {
                return command;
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

    private List<Problem> check(ApplyChangeSet command) {
        List<Problem> problems = Planner.plan(view, command.changes()).problems();
        return problems.isEmpty() ? HeapNeed.refusals(view, command) : problems;
    }

    /** Names the objects that a promotion of the mirror would leave behind; empty = none. */
    public String leftBehind(QualifiedName mirror, QualifiedName source) {
        List<String> all =
                new ArrayList<>(documents.leftBehind(ref(source), mirror.namespace().value()));
        if (!SourceDifferences.hiddenNamespaces(roles, List.of(source.namespace().value()))
                .isEmpty()) {
            all.add("all that the link's token may not view");
        }
        return Omission.some(all);
    }

    private static ObjectRef ref(QualifiedName stream) {
        return new ObjectRef("Stream", stream.namespace().value(), stream.name().value());
    }
}
