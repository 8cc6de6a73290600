package io.hadron.operations.backup.inspect;

import io.hadron.objectstore.ObjectStore;
import io.hadron.objectstore.StoreSettingsException;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.backup.format.BackupPoint;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The work of {@code hadron backup list} and {@code verify}. */
public final class Inspection {
    private static final int MAX_NOTES = 100;

    private final Catalog catalog;
    private final List<ChainCheck> checks;

    private Inspection(Catalog catalog, List<ChainCheck> checks) {
        this.catalog = catalog;
        this.checks = checks;
    }

    /** Lists the points, oldest first. Reads no pack, but reports a missing or cut one. */
    public static Report<List<BackupPoint>> list(ObjectStore store, Consumer<String> say) {
        try (var _ = new StatusLines(say, "Reading the manifests")) {
            Inspection all = ofAll(Catalog.read(store)).withoutDeleted(say);
            return all.report(all.manifests().map(Manifest::row).toList());
        }
    }

    /**
     * Checks every byte of all points, or of the point at a time and the points that it rests on.
     */
    public static Report<VerifyResult> verify(
            ObjectStore store, @Nullable Instant at, Consumer<String> say) {
        try (StatusLines status = new StatusLines(say, "Reading the manifests")) {
            Catalog catalog = Catalog.read(store);
            if (catalog.chains().isEmpty()) {
                throw PointChoice.nothing(catalog);
            }
            Inspection chosen =
                    at == null
                            ? ofAll(catalog)
                            : new Inspection(
                                    catalog, List.of(PointChoice.choose(catalog, at, say)));
            LongConsumer read = status.step("Verifying", chosen.bytes());
            chosen.checks.forEach(check -> check.readPacks(read));
            chosen = at == null ? chosen.withoutDeleted(say) : chosen;
            chosen.endDamagedChain(say);
            List<VerifyResult.Damage> problems = chosen.problems();
            // A restore takes the newest point, and nobody can mend the older ones.
            List<String> lacked =
                    chosen.manifests()
                            .max(Comparator.comparingLong(Manifest::point))
                            .map(newest -> newest.coverage().shortfalls())
                            .orElse(List.of());
            Report<VerifyResult> report =
                    chosen.report(
                            new VerifyResult(
                                    problems.isEmpty() && lacked.isEmpty(),
                                    chosen.manifests().count(),
                                    chosen.bytes(),
                                    problems,
                                    chosen.incomplete().count()));
            return lacked.isEmpty() || !problems.isEmpty()
                    ? report
                    : report.withFailure(
                            OperationFailure.failed(
                                    "the last point lacks " + String.join(", and ", lacked),
                                    "mend the cause in the cluster, and run the backup again"));
        }
    }

    private static Inspection ofAll(Catalog catalog) {
        Inspection all =
                new Inspection(
                        catalog,
                        catalog.chains().stream()
                                .map(chain -> ChainCheck.of(catalog, chain))
                                .toList());
        all.manifests()
                .findFirst()
                .ifPresent(oldest -> all.checks.forEach(check -> check.checkCluster(oldest)));
        return all;
    }

    /** Leaves out the chains that {@code --keep} has deleted during the check. */
    private Inspection withoutDeleted(Consumer<String> say) {
        List<ChainCheck> kept = new ArrayList<>();
        for (ChainCheck check : checks) {
            Chain chain = check.chain();
            if (check.badFiles().isEmpty() || !catalog.isDeletedMeanwhile(chain)) {
                kept.add(check);
            } else {
                say.accept(
                        "The points "
                                + chain.first()
                                + " to "
                                + chain.last()
                                + " were deleted meanwhile.");
            }
        }
        return new Inspection(catalog, kept);
    }

    /** Every later point of a damaged chain would be worthless too. */
    private void endDamagedChain(Consumer<String> say) {
        Chain newest = catalog.chains().getLast();
        boolean damaged =
                checks.stream()
                        .filter(check -> check.chain().first() == newest.first())
                        .flatMap(check -> check.badFiles().stream())
                        .anyMatch(file ->
                                file.reason() == BadFile.Reason.DAMAGED
                                        || file.reason() == BadFile.Reason.MISSING);
        if (!damaged) {
            return;
        }
        try {
            catalog.markDamaged(newest);
            say.accept(
                    "The newest chain is marked as damaged, so the next backup run begins a new one.");
        } catch (IOException | StoreSettingsException e) {
            say.accept(
                    "warning: the newest chain could not be marked as damaged: "
                            + e.getMessage()
                            + ". Begin a new chain now: hadron backup run DEST --full-every 1s");
        }
    }

    private long bytes() {
        return manifests().mapToLong(Manifest::bytes).sum();
    }

    private Stream<Manifest> manifests() {
        return checks.stream().flatMap(check -> check.manifests().stream());
    }

    private Stream<Manifest> incomplete() {
        return manifests().filter(point -> !point.coverage().shortfalls().isEmpty());
    }

    /** Names each lack once, since all points of a chain may share it. */
    private Stream<String> lacks() {
        Map<String, List<Long>> points = new LinkedHashMap<>();
        for (Manifest point : incomplete().toList()) {
            for (String part : point.coverage().shortfalls()) {
                points.computeIfAbsent(part, _ -> new ArrayList<>()).add(point.point());
            }
        }
        return points.entrySet().stream()
                .map(lack ->
                        "warning: the backup lacks "
                                + lack.getKey()
                                + ". Affected points: "
                                + NameList.of(lack.getValue().reversed())
                                + ".");
    }

    private List<VerifyResult.Damage> problems() {
        List<VerifyResult.Damage> problems = new ArrayList<>();
        for (ChainCheck check : checks) {
            for (BadFile file : check.badFiles()) {
                Chain affected = check.affected(file);
                problems.add(VerifyResult.Damage.of(file, affected.first(), affected.last()));
            }
        }
        catalog.foreign().forEach(file -> problems.add(VerifyResult.Damage.of(file, null, null)));
        return problems;
    }

    private static String line(VerifyResult.Damage problem) {
        long first = Objects.requireNonNullElse(problem.firstPoint(), 0L);
        long last = Objects.requireNonNullElse(problem.lastPoint(), 0L);
        String points =
                last - first > 5
                        ? first + " to " + last
                        : LongStream.rangeClosed(first, last)
                                .mapToObj(Long::toString)
                                .collect(Collectors.joining(", "));
        return problem.problem() + (first == 0 ? "." : ". Affected points: " + points + ".");
    }

    private <T> Report<T> report(T json) {
        List<String> notes =
                Stream.concat(
                                Stream.concat(problems().stream().map(Inspection::line), lacks()),
                                checks.stream()
                                        .flatMap(check -> check.strays().stream())
                                        .map(file -> "warning: " + file + " belongs to no point."))
                        .limit(MAX_NOTES)
                        .toList();
        Report<T> report =
                Report.of(json, notes)
                        .withNoteIf(
                                catalog.hasLeftovers(),
                                "A run is at work or was stopped. Its unfinished files affect no point.");
        List<BadFile> bad =
                Stream.concat(
                                checks.stream().flatMap(check -> check.badFiles().stream()),
                                catalog.foreign().stream())
                        .sorted(
                                Comparator.comparing(
                                        file -> file.reason() == BadFile.Reason.FOREIGN))
                        .toList();
        if (checks.isEmpty()) {
            return report.withFailure(PointChoice.nothing(catalog));
        }
        if (bad.isEmpty()) {
            return report;
        }
        OperationFailure worst = bad.getFirst().failure();
        return report.withFailure(
                new OperationFailure(
                        worst.kind(),
                        bad.size() == 1
                                ? worst.text()
                                : Figures.count(bad.size()) + " files are bad. " + worst.text(),
                        worst.advice()));
    }
}
