package io.hadron.operations.backup.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Problem;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.cluster.planner.ChangeHeap;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.inspect.NameList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Applies documents in as few change sets as their limits allow. Most clusters need one. */
final class ChangeSets {
    private static final int MAX_BYTES = 3 << 20;
    private static final int MAX_DOCUMENTS = 9_000;

    /** A node with a heap of 128 MiB takes such a change set. */
    private static final long MAX_HEAP = ChangeHeap.limit(112 << 20);

    /** JSON takes these characters as they are, and YAML only as escapes. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}\\x{fffe}\\x{ffff}]");

    final List<ChangeSet> sets = new ArrayList<>();

    /**
     * Takes documents in an order in which each follows those that it needs.
     *
     * @param quotas by name, the namespaces whose documents go with each set of their objects. Such
     *     a set may exceed the quota, as the saved cluster did
     */
    ChangeSets(List<Draft> drafts, Function<Draft, ObjectNode> form, Map<String, Draft> quotas) {
        Map<ObjectRef, String> texts = new LinkedHashMap<>();
        long bytes = 0;
        long heap = 0;
        for (Draft draft : drafts) {
            String text = text(form.apply(draft));
            long needed = heap(text);
            if (bytes + size(text) > MAX_BYTES
                    || heap + needed > MAX_HEAP
                    || texts.size() >= MAX_DOCUMENTS) {
                endSet(texts.values());
                bytes = 0;
                heap = 0;
            }
            Draft namespace = quotas.get(draft.ref().namespace());
            if (namespace != null && !texts.containsKey(namespace.ref())) {
                bytes +=
                        size(
                                texts.computeIfAbsent(
                                        namespace.ref(), _ -> text(namespace.document())));
            }
            texts.put(draft.ref(), text);
            bytes += size(text);
            heap += needed;
        }
        endSet(texts.values());
    }

    private static String text(ObjectNode document) {
        return UNPRINTABLE
                .matcher(Json.compact(document))
                .replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    private static int size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The length of a text says little, since stages and partitions take few bytes. */
    private static long heap(String text) {
        return DdlParser.parse(List.of(new SourceFile("backup", text))).documents().stream()
                .mapToLong(ChangeHeap::ofNew)
                .sum();
    }

    private void endSet(Collection<String> texts) {
        if (!texts.isEmpty()) {
            sets.add(ChangeSet.generated(String.join("\n---\n", texts)));
            texts.clear();
        }
    }

    /** Throws if the cluster would refuse a document. Changes nothing. */
    void check(Admin admin) {
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < sets.size(); i++) {
            // The objects of the earlier sets do not exist yet.
            problems.addAll(
                    i == 0
                            ? admin.plan(sets.get(i)).problems()
                            : ClientTools.of(admin)
                                    .causes()
                                    .problemsBesideMissingObjects(sets.get(i)));
        }
        if (!problems.isEmpty()) {
            boolean tooFewNodes =
                    problems.stream().anyMatch(problem -> problem.code().equals("TOO_FEW_NODES"));
            throw new OperationFailure(
                    FailureKind.of(problems),
                    "the cluster refuses the documents of the point: "
                            + NameList.of(
                                    problems.stream()
                                            .map(problem ->
                                                    problem.message() + " [" + problem.code() + "]")
                                            .distinct()
                                            .toList()),
                    tooFewNodes
                            ? "start or add nodes, or restore with fewer replicas, as in --replicas 1"
                            : problems.getFirst().advice());
        }
    }

    /** Returns true if the cluster has a higher revision of the branch. */
    boolean isStale(Admin admin, Draft.Branch branch) {
        return !branch.equals(Draft.Branch.NONE)
                && admin
                        .plan(sets.getFirst().withBranch(branch.name(), branch.revision()))
                        .problems()
                        .stream()
                        .anyMatch(problem -> problem.code().equals("STALE_REVISION"));
    }

    void apply(Admin admin, Draft.Branch branch) {
        // Each set has only a part of the branch's objects.
        LeftoverPolicy others =
                branch.equals(Draft.Branch.NONE) ? LeftoverPolicy.REFUSE : LeftoverPolicy.KEEP;
        sets.forEach(set -> admin.apply(set.withBranch(branch.name(), branch.revision()), others));
    }
}
