package io.hadron.operations.backup.inspect;

import io.hadron.client.StartAt;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.data.Starts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the point for {@code --at}. A bad file never makes it take an older point. */
public final class PointChoice {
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
            case StartAt.Time(Instant time) -> time;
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
            fullPoint(catalog, chain).ifPresent(chosen::checkCluster);
        }
        return chosen;
    }

    private static ChainCheck search(Catalog catalog, Instant at, Consumer<String> say) {
        Manifest later = null;
        // The oldest file of a point whose time is unknown, and may be the wanted one.
        BadFile doubt = null;
        for (Chain chain : catalog.chains().reversed()) {
            Optional<Manifest> full = fullPoint(catalog, chain);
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
    private static Optional<Manifest> fullPoint(Catalog catalog, Chain chain) {
        try {
            return Optional.of(catalog.manifest(chain, chain.first()));
        } catch (BadFile e) {
            return Optional.empty();
        }
    }

    static OperationFailure nothing(Catalog catalog) {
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
