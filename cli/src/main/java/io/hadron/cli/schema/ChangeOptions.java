package io.hadron.cli.schema;

import io.hadron.cli.session.Session;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.schema.ChangeOperations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code plan} and {@code apply}. */
final class ChangeOptions {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE|DIR|-",
            description = "File or directory of documents; - = standard input. May be repeated.")
    private List<String> files = new ArrayList<>();

    @Parameters(paramLabel = "FILE", arity = "0..*", description = "The same as --file.")
    private List<String> more = new ArrayList<>();

    @Option(
            names = "--branch",
            paramLabel = "NAME",
            defaultValue = "",
            description =
                    "Name of the branch that manages these objects, for instance a Git branch.")
    private String branch = "";

    @Option(
            names = "--revision",
            paramLabel = "N",
            defaultValue = "0",
            description =
                    "Revision of the branch. Revisions older than the last applied one are refused.")
    private long revision;

    @Option(
            names = "--allow-data-loss",
            paramLabel = "KIND/NS/NAME",
            description = "Object that may lose data. May be repeated.")
    private List<String> allowDataLoss = new ArrayList<>();

    @Option(names = "--take-over", description = "Change objects that another branch manages.")
    private boolean takeOver;

    @Option(names = "--prune", description = "Delete the branch's objects that the files lack.")
    private boolean prune;

    @Option(
            names = "--keep",
            description = "Leave the branch's objects that the files lack as they are, this time.")
    private boolean keep;

    LeftoverPolicy leftovers() {
        return ChangeOperations.leftovers(branch, prune, keep);
    }

    ChangeSet read(Session session) throws IOException {
        List<String> all = Stream.concat(files.stream(), more.stream()).toList();
        if (all.isEmpty()) {
            throw OperationFailure.usage(
                    "no documents are named",
                    "name a file or a directory, or - for standard input, as an argument or with --file");
        }
        if (revision < 0 || (revision > 0 && branch.isEmpty())) {
            throw OperationFailure.usage(
                    "--revision must be positive and needs --branch",
                    "for instance --branch main --revision 42");
        }
        List<String> allowed =
                allowDataLoss.stream().map(text -> session.names().parse(text).toString()).toList();
        return ChangeSet.of(SourceFiles.read(session.env(), all))
                .withNamespace(session.target().namespace())
                .withAllowDataLoss(allowed)
                .withBranch(branch, revision)
                .withTakeOver(takeOver);
    }
}
