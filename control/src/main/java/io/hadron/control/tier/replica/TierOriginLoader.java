package io.hadron.control.tier.replica;

import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.PackReads;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.tier.Catalog;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TieredLog;
import io.hadron.proto.batch.Origins;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Restores origins from the newest catalog. A replica lacks some if it has lost records, or has
 * trimmed its log before it knew of the tier. Shard thread only.
 */
final class TierOriginLoader {
    private static final TierAnswer<Boolean> LOADING =
            new TierAnswer.Waiting<>("the ids of its records are being downloaded", false);

    private final StreamController partition;
    private final ReplicaTier tier;
    private final List<Consumer<TierAnswer<Boolean>>> waiting = new ArrayList<>(0);
    private long loadedTerm = -1;
    private long retryFromMs;
    private TierAnswer<Boolean> last = LOADING;

    TierOriginLoader(StreamController partition, ReplicaTier tier) {
        this.partition = partition;
        this.tier = tier;
    }

    boolean areKnown() {
        TierRow row = tier.row();
        List<Origins.Run> runs = partition.log().origins().runs();
        return loadedTerm == partition.log().term()
                || !row.hasPacks()
                || (tier.paddedEnd() <= row.first()
                        && (runs.isEmpty() || runs.getFirst().offset() <= row.first()));
    }

    /** Begins to load them, unless that is under way or has just failed. */
    void load() {
        if (waiting.isEmpty() && partition.clock().millis() >= retryFromMs) {
            load(_ -> {});
        }
    }

    void load(Consumer<TierAnswer<Boolean>> then) {
        if (areKnown()) {
            then.accept(new TierAnswer.Found<>(true));
            return;
        }
        waiting.add(then);
        if (waiting.size() == 1) {
            fetch(partition.log().term(), tier.packsOf(tier.row()));
        }
    }

    /** Every catalog from the padding's end on has the origins, so a damaged one is passed over. */
    private void fetch(long term, TieredLog packs) {
        PackReads reads = Objects.requireNonNull(tier.node()).reads();
        long base = packs.newest().base();
        boolean earlierHasThem = base > packs.first() && base >= tier.paddedEnd();
        reads.readBack(
                packs.folder(),
                packs.newest(),
                answer -> {
                    if (answer instanceof TierAnswer.Damaged && earlierHasThem) {
                        reads.packAt(
                                packs,
                                base - 1,
                                earlier ->
                                        partition
                                                .shard()
                                                .execute(() ->
                                                        passOver(term, packs, answer, earlier)));
                    } else {
                        partition.shard().execute(() -> loaded(term, packs, answer));
                    }
                });
    }

    private void passOver(
            long term, TieredLog packs, TierAnswer<Catalog> damage, TierAnswer<PackRef> earlier) {
        if (earlier instanceof TierAnswer.Found<PackRef>(PackRef pack)) {
            fetch(
                    term,
                    new TieredLog(packs.folder(), pack, packs.first(), packs.gaps(), packs.owns()));
        } else {
            loaded(term, packs, damage);
        }
    }

    private void loaded(long term, TieredLog packs, TierAnswer<Catalog> answer) {
        last =
                switch (answer) {
                    case TierAnswer.Found<Catalog>(Catalog catalog) ->
                            restore(term, packs, catalog);
                    case TierAnswer.Waiting<Catalog>(String what, boolean failed) ->
                            new TierAnswer.Waiting<>(what, failed);
                    case TierAnswer.Damaged<Catalog>(PackDamage damage) ->
                            new TierAnswer.Damaged<>(damage);
                };
        retryFromMs = partition.clock().millis() + tier.times().pauseMs();
        var served = List.copyOf(waiting);
        waiting.clear();
        served.forEach(then -> then.accept(last));
    }

    private TierAnswer<Boolean> restore(long term, TieredLog packs, Catalog catalog) {
        try {
            partition
                    .log()
                    .originIndex()
                    .restore(
                            Origins.decode(catalog.origins().duplicate()),
                            packs.first(),
                            packs.end());
            loadedTerm = term;
            return new TierAnswer.Found<>(true);
        } catch (IllegalArgumentException e) {
            return new TierAnswer.Damaged<>(
                    new PackDamage(
                            packs.newest().name().in(packs.folder()),
                            packs.first(),
                            packs.end(),
                            "has malformed origins"));
        }
    }

    /** Returns why the origins are not known yet. */
    TierAnswer<Boolean> obstacle() {
        return last instanceof TierAnswer.Found ? LOADING : last;
    }
}
