package io.hadron.links;

import static org.awaitility.Awaitility.await;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls.Probe;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.objectstore.DirectoryStore;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.run.BackupPlan;
import io.hadron.operations.backup.run.BackupRun;
import io.hadron.operations.link.LinkStatus;
import io.hadron.operations.link.MirrorPartition;
import io.hadron.operations.link.Promotion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Steps that the tests of progress share. */
final class ProgressSteps {
    private ProgressSteps() {}

    static List<ProgressRow> rows(Site site, String stream) {
        return await().atMost(Site.PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(
                        () ->
                                ClientTools.of(site.admin())
                                        .progress()
                                        .prepare(List.of(stream))
                                        .get(),
                        reading -> reading.problems().isEmpty())
                .rows();
    }

    /** Returns sorted lines of name, partition, head and unfinished bounds. */
    static List<String> progress(Site site, String stream) {
        return rows(site, stream).stream()
                .map(row ->
                        row.name()
                                + "/"
                                + row.partition()
                                + "@"
                                + row.head()
                                + Arrays.toString(row.unfinished()))
                .sorted()
                .toList();
    }

    static String awaitProblem(Site site, String stream, String text) {
        return await().atMost(Site.PATIENCE)
                .until(
                        () -> site.status(stream, Probe.SOURCE_AND_PROGRESS).getFirst().problem(),
                        problem -> problem.contains(text));
    }

    static void promote(Site site, String link) {
        // The other streams of a shared source stay where they are.
        List<String> mirrors =
                LinkStatus.of(site, link).stream().map(MirrorPartition::stream).distinct().toList();
        Promotion.run(site, new Promotion.Order(link, mirrors, false, false), _ -> {});
    }

    /** Takes a stream through a backup, and returns the warnings of the restore. */
    static String restore(Site from, Site to, String stream) throws InterruptedException {
        Path folder = from.folder.resolve("backup-" + stream);
        Supplier<ObjectStore> files = () -> new DirectoryStore(folder);
        try (BackupRun run =
                new BackupRun(
                        from,
                        files,
                        new BackupPlan(List.of("default/" + stream), BackupPlan.FULL_EVERY, null),
                        InstantSource.system())) {
            run.once(_ -> {});
        }
        try (ObjectStore store = files.get()) {
            return Restore.run(
                            to,
                            store,
                            new RestoreOptions(null, List.of("default/" + stream), null, 1, false))
                    .warnings()
                    .toString();
        }
    }
}
