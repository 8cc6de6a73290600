package io.hadron.operations.backup.inspect;

import io.hadron.client.StartAt;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.LostRanges;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.data.Starts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the point for {@code --at}. A bad file never makes it take an older point. */
public final class PointChoice {
    private static final int MAX_WARNINGS = 10;

    private PointChoice() {}

    /** Parses {@code --at}: a time, or how long ago. Returns null for the newest point. */
    public static @Nullable Instant time(Call call, @Nullable String text) {
        if (text == null) {
            return null;
        }
        String advice =
                "use a time that hadron backup list prints, such as 2026-01-31T08:00:00Z, or 15m for fifteen minutes ago";
        StartAt start;
        try {
            start = Starts.parse(call, "--at", text);
        } catch (OperationFailure e) {
            throw new OperationFailure(FailureKind.USAGE, e.text(), advice, e);
        }
        return switch (start) {
            case StartAt.Time(Instant time) -> {
                if (time.isAfter(Instant.now())) {
                    call.say("warning: --at " + time + " is in the future. Check its time zone.");
                }
                yield time;
            }
            case StartAt.Latest _ -> null;
            case StartAt.First _, StartAt.Offset _ ->
                    throw OperationFailure.usage("--at " + text + " is not a time", advice);
        };
    }

    /** Returns the chain up to the newest point that is not after the time. */
    public static ChainCheck choose(Catalog catalog, @Nullable Instant at, Consumer<String> say) {
        List<Chain> chains = catalog.chains();
        if (chains.isEmpty()) {
            throw nothing(catalog);
        }
        ChainCheck chosen =
                at == null ? ChainCheck.of(catalog, chains.getLast()) : search(catalog, at, say);
        for (Chain chain : chains) {
            manifest(catalog, chain, chain.first()).ifPresent(chosen::checkCluster);
        }
        return chosen;
    }

    /**
     * Returns the manifests that a restore needs. Refuses bad files, and names the way around them.
     *
     * @param lost takes the damaged files that the restore passes; null = it passes none
     */
    public static List<Manifest> intact(
            Catalog catalog,
            @Nullable Instant at,
            @Nullable LostRanges lost,
            Consumer<String> say) {
        ChainCheck chain = choose(catalog, at, say);
        // Without its own manifest, nothing is known of a point.
        BadFile own = chain.badManifest(chain.chain().last());
        if (own != null && lost != null) {
            throw refusal(catalog, chain, own);
        }
        for (BadFile file : chain.badFiles()) {
            if (lost == null || !file.isDamage()) {
                throw refusal(catalog, chain, file);
            }
            lost.add(file);
        }
        List<BadFile> foreign = catalog.foreign();
        for (BadFile file : foreign) {
            // A renamed folder may have the wanted point.
            if (!file.isUnrelated()) {
                throw file.failure();
            }
        }
        // On a read-only medium, nobody can move such a file away.
        foreign.stream()
                .limit(MAX_WARNINGS)
                .forEach(file -> say.accept("warning: " + file.getMessage() + "."));
        return chain.manifests();
    }

    private static OperationFailure refusal(Catalog catalog, ChainCheck check, BadFile file) {
        OperationFailure failure = file.failure();
        long before = check.affected(file).first() - 1;
        if (file.reason() == BadFile.Reason.NEWER || file.reason() == BadFile.Reason.FOREIGN) {
            return failure;
        }
        return catalog.chains().stream()
                .filter(chain -> chain.first() <= before && before <= chain.last())
                .findAny()
                .flatMap(chain -> manifest(catalog, chain, before))
                .map(older ->
                        new OperationFailure(
                                failure.kind(),
                                failure.text(),
                                "put the file back from a copy, or take the point before it with --at "
                                        + older.time()
                                        + (file == check.badManifest(check.chain().last())
                                                ? ""
                                                : BadFile.SALVAGE_ADVICE),
                                file))
                .orElse(failure);
    }

    private static ChainCheck search(Catalog catalog, Instant at, Consumer<String> say) {
        Manifest later = null;
        // The oldest file of a point whose time is unknown, and may be the wanted one.
        BadFile doubt = null;
        for (Chain chain : catalog.chains().reversed()) {
            Optional<Manifest> full = manifest(catalog, chain, chain.first());
            if (full.isPresent() && full.get().time().isAfter(at)) {
                later = full.get();
                doubt = null;
                continue;
            }
            ChainCheck check = ChainCheck.of(catalog, chain);
            for (Manifest manifest : check.manifests().reversed()) {
                if (manifest.time().isAfter(at)) {
                    later = manifest;
                    continue;
                }
                long next = manifest.point() + 1;
                if (manifest.time().isBefore(at)) {
                    refuse(next <= chain.last() ? check.badManifest(next) : doubt, manifest);
                    if (later != null && later.point() > next) {
                        say.accept(
                                "warning: the points "
                                        + next
                                        + " to "
                                        + (later.point() - 1)
                                        + " were deleted. The newest point before them is from "
                                        + manifest.time()
                                        + ".");
                    }
                }
                return check.upTo(manifest.point());
            }
            doubt = check.badManifest(chain.first());
        }
        if (doubt != null) {
            throw doubt.failure();
        }
        throw new OperationFailure(
                FailureKind.NOT_FOUND,
                catalog.location()
                        + " has no point at or before "
                        + at
                        + (later == null ? "" : "; its oldest is from " + later.time()),
                "hadron backup list shows the points");
    }

    private static void refuse(@Nullable BadFile doubt, Manifest older) {
        if (doubt != null) {
            throw new OperationFailure(
                    doubt.failure().kind(),
                    doubt.getMessage() + ". Its point may be the wanted one",
                    "to take the point before it, use --at " + older.time(),
                    doubt);
        }
    }

    /** Is empty for a bad manifest, which the check of its own chain reports. */
    private static Optional<Manifest> manifest(Catalog catalog, Chain chain, long point) {
        try {
            return Optional.of(catalog.manifest(chain, point));
        } catch (BadFile e) {
            return Optional.empty();
        }
    }

    static OperationFailure nothing(Catalog catalog) {
        for (BadFile file : catalog.foreign()) {
            if (!file.isUnrelated()) {
                int folder = file.file().lastIndexOf("/chain-");
                return new OperationFailure(
                        FailureKind.CONFLICT,
                        catalog.location() + " has no point, but has " + file.file(),
                        "DEST is the folder above the folders chain-*"
                                + (folder < 0
                                        ? ""
                                        : ": "
                                                + catalog.location()
                                                + "/"
                                                + file.file().substring(0, folder)));
            }
        }
        return catalog.foreign().isEmpty()
                ? new OperationFailure(
                        FailureKind.NOT_FOUND,
                        catalog.location()
                                + " has no point"
                                + (catalog.hasLeftovers()
                                        ? ", only the files of an unfinished run"
                                        : ""),
                        "check DEST; hadron backup run makes a point")
                : catalog.foreign().getFirst().failure();
    }
}
