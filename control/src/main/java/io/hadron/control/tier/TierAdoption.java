package io.hadron.control.tier;

import io.hadron.core.tier.AdoptedRow;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TieredLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the packs whose rows a forced recovery of the cluster controller has lost. It lists the
 * partition's folder, and takes the longest catalog that continues the known row. It deletes
 * nothing. Thread-safe.
 */
public final class TierAdoption {
    /** Only this many of the last packs are tried, which bounds memory and requests. */
    private static final int MOST_CANDIDATES = 1_000;

    private final TierBucket bucket;
    private final TierIdentity identity;
    private final PackReads reads;

    public TierAdoption(TierBucket bucket, TierIdentity identity, PackReads reads) {
        this.bucket = bucket;
        this.identity = identity;
        this.reads = reads;
    }

    /**
     * Answers with the row to commit, which may still end below the low mark. If no pack continues
     * the known row, the answer is that row, or the damage of a pack that might.
     *
     * @param row null if the partition has none; it then begins at the low mark unless packs are
     *     found
     * @param fits false for a pack that may hold other records than the log. Any thread calls it
     */
    public void find(
            String folder,
            @Nullable TierRow row,
            long lowMark,
            Predicate<PackName> fits,
            Consumer<TierAnswer<TierRow>> then) {
        new Search(folder, row, lowMark, fits, then).start();
    }

    private record Candidate(PackName name, long size) {}

    /** Has one request at a time. */
    private final class Search {
        private final String folder;
        private final FolderPass pass;
        private final TierRow known;
        private final Predicate<PackName> fits;
        private final Consumer<TierAnswer<TierRow>> then;
        private final Deque<Candidate> candidates = new ArrayDeque<>();
        private TierAnswer<TierRow> otherwise;

        Search(
                String folder,
                @Nullable TierRow row,
                long lowMark,
                Predicate<PackName> fits,
                Consumer<TierAnswer<TierRow>> then) {
            this.folder = folder;
            this.pass =
                    new FolderPass(
                            bucket,
                            identity,
                            folder,
                            what -> then.accept(new TierAnswer.Waiting<>(what, true)));
            this.known = row != null ? row : TierRow.startingAt(0);
            this.otherwise =
                    new TierAnswer.Found<>(row != null ? row : TierRow.startingAt(lowMark));
            this.fits = fits;
            this.then = then;
        }

        /** The identity may have been lost with the rows. */
        void start() {
            identity.claim(problem -> {
                if (problem == null) {
                    pass.list(PackName.after(folder, known.tierEnd()), this::listed);
                } else {
                    pass.failed().accept(problem);
                }
            });
        }

        private void listed(List<TierBucket.Entry> page) {
            for (TierBucket.Entry file : page) {
                PackName name = PackName.parse(folder, file.name());
                if (name != null && fits.test(name)) {
                    candidates.addLast(new Candidate(name, file.size()));
                }
                if (candidates.size() > MOST_CANDIDATES) {
                    candidates.removeFirst();
                }
            }
            if (page.size() == FolderPass.PAGE) {
                pass.list(page.getLast().name(), this::listed);
            } else {
                pass.checkIdentity(this::tryNext);
            }
        }

        private void tryNext() {
            Candidate last = candidates.pollLast();
            if (last == null) {
                then.accept(otherwise);
                return;
            }
            reads.inspect(
                    folder,
                    last.name(),
                    last.size(),
                    on(pack -> compare(new AdoptedRow(known, pack)), this::passOver));
        }

        private void compare(AdoptedRow offer) {
            TieredLog log = new TieredLog(folder, offer.pack().ref(), offer.first());
            if (log.first() >= log.end()) {
                tryNext();
            } else if (!offer.overlaps()) {
                measure(offer, log);
            } else {
                reads.packAt(
                        log,
                        offer.joint(),
                        on(
                                pack -> {
                                    if (offer.continuesWith(pack)) {
                                        measure(offer, log);
                                    } else {
                                        tryNext();
                                    }
                                },
                                this::passOver));
            }
        }

        /**
         * The oldest packs may have expired after this one was written. That must not cost the
         * others.
         */
        private void measure(AdoptedRow offer, TieredLog log) {
            LongConsumer adopt = bytes -> then.accept(new TierAnswer.Found<>(offer.row(bytes)));
            reads.cutAt(
                    log,
                    Lane.UPKEEP,
                    log.first(),
                    on(
                            cut ->
                                    adopt.accept(
                                            log.newest().totals().bytes() - cut.before().bytes()),
                            _ -> adopt.accept(offer.mostBytes())));
        }

        private void passOver(PackDamage damage) {
            otherwise = new TierAnswer.Damaged<>(damage);
            tryNext();
        }

        private <T> Consumer<TierAnswer<T>> on(Consumer<T> found, Consumer<PackDamage> damaged) {
            return answer -> {
                switch (answer) {
                    case TierAnswer.Found<T>(T value) -> found.accept(value);
                    case TierAnswer.Damaged<T>(PackDamage damage) -> damaged.accept(damage);
                    case TierAnswer.Waiting<T>(String what, boolean failed) ->
                            then.accept(new TierAnswer.Waiting<>(what, failed));
                }
            };
        }
    }
}
