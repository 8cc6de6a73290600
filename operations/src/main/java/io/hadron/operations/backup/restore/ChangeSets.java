package io.hadron.operations.backup.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Problem;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Applies documents in as few change sets as their limits allow. Most clusters need one. */
final class ChangeSets {
    private static final int MAX_BYTES = 3 << 20;
    private static final int MAX_DOCUMENTS = 9_000;

    /** JSON takes these characters as they are, and YAML only as escapes. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}\\x{fffe}\\x{ffff}]");

    private final List<ChangeSet> sets = new ArrayList<>();

    /** Takes documents in an order in which each follows those that it needs. */
    ChangeSets(List<Draft> drafts, Function<Draft, ObjectNode> form) {
        List<String> texts = new ArrayList<>();
        long bytes = 0;
        for (Draft draft : drafts) {
            String text =
                    UNPRINTABLE
                            .matcher(Json.compact(form.apply(draft)))
                            .replaceAll(found ->
                                    "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
            int size = text.getBytes(StandardCharsets.UTF_8).length;
            if (bytes + size > MAX_BYTES || texts.size() == MAX_DOCUMENTS) {
                endSet(texts);
                bytes = 0;
            }
            texts.add(text);
            bytes += size;
        }
        endSet(texts);
    }

    private void endSet(List<String> texts) {
        if (!texts.isEmpty()) {
            sets.add(ChangeSet.of("backup", String.join("\n---\n", texts)));
            texts.clear();
        }
    }

    /** Throws if the cluster would refuse a document. Changes nothing. */
    void check(Admin admin) {
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < sets.size(); i++) {
            for (Problem problem : admin.plan(sets.get(i)).problems()) {
                // The objects of the earlier sets do not exist yet.
                if (i == 0 || !problem.code().matches("UNKNOWN_(NAMESPACE|STREAM|OBJECT|ROLE)")) {
                    problems.add(problem);
                }
            }
        }
        if (!problems.isEmpty()) {
            boolean tooFewNodes =
                    problems.stream().anyMatch(problem -> problem.code().equals("TOO_FEW_NODES"));
            throw new OperationFailure(
                    FailureKind.of(problems),
                    "the cluster refuses the documents of the point: "
                            + ClusterObjects.names(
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
        sets.forEach(set -> admin.apply(set.withBranch(branch.name(), branch.revision())));
    }
}
