package io.hadron.operations.backup.run;

import io.hadron.core.backup.ChainExpiry;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.SavedPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The chains that a run finds in its destination. */
final class EarlierPoints {
    private static final int MOST_FILES = ObjectStore.MAX_FILES / 5 * 4;
    private static final int MANY_FILES = ObjectStore.MAX_FILES / 5 * 3;

    private static final int SAMPLE_BYTES = 4 << 20;

    private record Ends(Chain chain, Manifest first, Manifest last) {
        boolean has(String part) {
            return !first.coverage().lackedParts().contains(part)
                    || !last.coverage().lackedParts().contains(part);
        }
    }

    private final Catalog catalog;
    private final Consumer<String> say;

    /** The chains whose first and last manifests are readable, oldest first. */
    private final List<Ends> chains = new ArrayList<>();

    /**
     * Refuses a destination with foreign files, another cluster's points, or a newer format.
     * Changes nothing.
     */
    EarlierPoints(Catalog catalog, String cluster, Consumer<String> say) {
        this.catalog = catalog;
        this.say = say;
        refuseForeign(catalog);
        for (Chain chain : catalog.chains()) {
            Manifest first = manifest(chain, chain.first(), cluster);
            Manifest last =
                    chain.last() == chain.first() ? first : manifest(chain, chain.last(), cluster);
            if (first != null && last != null) {
                chains.add(new Ends(chain, first, last));
            }
        }
    }

    /** Returns the streams that the newest point was limited to. */
    static List<String> lastSelection(Catalog catalog) {
        if (catalog.chains().isEmpty()) {
            return List.of();
        }
        Chain newest = catalog.chains().getLast();
        return catalog.open(catalog.manifest(newest, newest.last())).contents().selection();
    }

    static void refuseForeign(Catalog catalog) {
        if (!catalog.foreign().isEmpty()) {
            throw catalog.foreign().getFirst().failure();
        }
    }

    private @Nullable Manifest manifest(Chain chain, long point, String cluster) {
        try {
            Manifest manifest = catalog.manifest(chain, point);
            if (!manifest.cluster().equals(cluster)) {
                throw new OperationFailure(
                        FailureKind.CONFLICT,
                        manifest.file()
                                + " in "
                                + catalog.location()
                                + " belongs to another cluster, "
                                + manifest.cluster(),
                        "check --url, and give each cluster its own destination");
            }
            return manifest;
        } catch (BadFile bad) {
            warn(bad, "Its chain is neither continued nor deleted");
            return null;
        }
    }

    /** Damage must not stop the backups: a new chain is its cure. */
    private void warn(BadFile bad, String effect) {
        if (bad.reason() == BadFile.Reason.FOREIGN || bad.reason() == BadFile.Reason.NEWER) {
            throw bad.failure();
        }
        say.accept("warning: " + bad.getMessage() + ". " + effect + "; see hadron backup verify.");
    }

    /** Returns the newest point, or null if there is none or it is damaged. */
    @Nullable SavedPoint newest() {
        if (chains.isEmpty() || chains.getLast().last().point() + 1 != catalog.nextPoint()) {
            return null;
        }
        try {
            return catalog.open(chains.getLast().last());
        } catch (BadFile bad) {
            warn(bad, "A new chain begins");
            return null;
        }
    }

    /** Whether the newest chain is young enough for another point. Times rise within a chain. */
    boolean isOpenAt(Instant now, Duration fullEvery) {
        Ends newest = chains.getLast();
        if (!now.isAfter(newest.last().time())) {
            say.accept(
                    "warning: the clock shows "
                            + now
                            + ", but the last point is from "
                            + newest.last().time()
                            + ". A new chain begins.");
            return false;
        }
        return Duration.between(newest.first().time(), now).compareTo(fullEvery) < 0;
    }

    /** True if {@code hadron backup verify} has found damage in the newest chain. */
    boolean isKnownDamaged() {
        Chain newest = chains.getLast().chain();
        boolean marked = catalog.isMarkedDamaged(newest);
        if (marked) {
            say.accept(
                    "warning: hadron backup verify has found damage in the chain from point "
                            + newest.first()
                            + ". A new chain begins.");
        }
        return marked;
    }

    /**
     * Checks the manifests of the newest chain, the sizes of its packs, and a sample of their
     * bytes.
     */
    boolean isIntact() {
        List<BadFile> bad = badFilesOfNewest();
        bad.stream().limit(1).forEach(file -> warn(file, "A new chain begins"));
        return bad.isEmpty();
    }

    private List<BadFile> badFilesOfNewest() {
        return ChainCheck.of(catalog, chains.getLast().chain())
                .sample(SAMPLE_BYTES, ThreadLocalRandom.current())
                .badFiles();
    }

    /**
     * Refuses a point well before the destination has too many files to be listed, and restored.
     */
    static void checkRoom(int files, Consumer<String> say) {
        String text =
                "the destination has "
                        + Figures.count(files)
                        + " files, and takes no point from "
                        + Figures.count(MOST_FILES)
                        + " on";
        String advice =
                "use a shorter --keep and --full-every, a longer --every, or a new destination";
        if (files >= MOST_FILES) {
            throw OperationFailure.failed(text, advice);
        }
        if (files >= MANY_FILES) {
            say.accept("warning: " + text + "; " + advice);
        }
    }

    /**
     * Deletes the chains that had expired at the last point, so a shorter {@code keep} frees a full
     * destination.
     */
    void expireOverdue(Duration keep) {
        int expired = ChainExpiry.expired(spans(), keep);
        if (expired > 0
                && !catalog.isMarkedDamaged(chains.getLast().chain())
                && badFilesOfNewest().isEmpty()) {
            SavedPoint newest = newest();
            if (newest != null) {
                delete(expired, newest);
            }
        }
    }

    /** Deletes the chains that end more than {@code keep} before the new point. */
    void expire(SavedPoint point, Duration keep) {
        Manifest added = point.manifest();
        List<ChainExpiry.Span> spans = new ArrayList<>(spans());
        long nowMs = added.time().toEpochMilli();
        long firstMs = added.full() ? nowMs : spans.removeLast().firstMs();
        spans.add(new ChainExpiry.Span(firstMs, nowMs));
        delete(ChainExpiry.expired(spans, keep), point);
    }

    private List<ChainExpiry.Span> spans() {
        return chains.stream()
                .map(ends ->
                        new ChainExpiry.Span(
                                ends.first().time().toEpochMilli(),
                                ends.last().time().toEpochMilli()))
                .toList();
    }

    private void spareLastCopies(List<Ends> expired, Contents newest) {
        LastCopies copies = new LastCopies(newest);
        for (Ends ends : chains.reversed()) {
            if (expired.isEmpty() || copies.areFound()) {
                return;
            }
            if (mayHave(copies, ends) && expired.remove(ends)) {
                say.accept(
                        "Kept the chain from point "
                                + ends.chain().first()
                                + ", which may have the last copy of damaged records.");
            }
        }
    }

    private boolean mayHave(LastCopies copies, Ends ends) {
        try {
            return copies.mayBeIn(
                    catalog.open(ends.first()).contents(), catalog.open(ends.last()).contents());
        } catch (BadFile _) {
            return true; // its other points may be intact
        }
    }

    /** Spares the last chains with the parts and damaged records that the newest point lacks. */
    private void delete(int oldest, SavedPoint newest) {
        List<Ends> expired = new ArrayList<>(chains.subList(0, oldest));
        for (String part : newest.manifest().coverage().lackedParts()) {
            chains.reversed().stream()
                    .filter(ends -> ends.has(part))
                    .findFirst()
                    .ifPresent(expired::remove);
        }
        spareLastCopies(expired, newest.contents());
        for (Ends old : expired) {
            chains.remove(old);
            catalog.delete(old.chain());
            say.accept(
                    "Deleted the chain from point "
                            + old.chain().first()
                            + ", which ended at "
                            + old.last().time()
                            + ".");
        }
    }
}
