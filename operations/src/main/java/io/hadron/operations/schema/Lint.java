package io.hadron.operations.schema;

import io.hadron.client.Problem;
import io.hadron.client.admin.SourceFile;
import io.hadron.core.model.NamespaceName;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlResult;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.ProblemRow;
import io.hadron.operations.Problems;
import io.hadron.operations.Report;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks documents without a cluster. */
public final class Lint {

    private Lint() {}

    /** Returns all problems and warnings of the files; a namespace of null = the default one. */
    public static Report<LintResult> check(List<SourceFile> files, @Nullable String namespace) {
        DdlResult result =
                DdlParser.parse(
                        files.stream()
                                .map(file -> new io.hadron.ddl.SourceFile(file.name(), file.text()))
                                .toList(),
                        namespace == null ? NamespaceName.DEFAULT : new NamespaceName(namespace));
        List<Problem> problems = result.lint().stream().map(Lint::problem).toList();
        List<String> warnings =
                result.warnings().stream().map(one -> one.object() + ": " + one.text()).toList();
        LintResult found =
                new LintResult(result.documents().size(), ProblemRow.all(problems), warnings);
        List<String> notes = new ArrayList<>();
        warnings.forEach(warning -> notes.add("warning: " + warning));
        if (problems.isEmpty()) {
            return Report.of(found, notes);
        }
        problems.forEach(problem -> notes.add(Problems.line(problem)));
        return Report.of(found, notes)
                .withFailure(
                        OperationFailure.failed(
                                Problems.count(problems),
                                "correct the problems above; hadron plan also compares the documents to the cluster"));
    }

    private static Problem problem(io.hadron.core.model.Problem found) {
        return new Problem(
                found.place().file(),
                found.place().line(),
                found.code().name(),
                found.message(),
                found.advice());
    }
}
