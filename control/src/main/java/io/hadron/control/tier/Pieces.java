package io.hadron.control.tier;

import io.hadron.control.session.Payload;
import io.hadron.control.tier.Downloads.Download;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.Piece;
import io.hadron.core.tier.TierSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Gets pieces from the cache or the bucket, with one request for all who want them. {@link
 * ReadLoop} only.
 */
final class Pieces {
    private final Downloads downloads;
    private final PieceCache cache;
    private final ReadLoop loop;
    private final TierSettings settings;
    private final RecentDamage<PieceId> damaged;
    private final Map<PieceId, Load> loading = new LinkedHashMap<>();
    private long aheadBytes;

    /** The result of a download, with the damage of each piece that has some. */
    record Checked(Payload memory, Map<PieceId, PackDamage> damage) {}

    private record Load(Download<Checked> download, CompletableFuture<Checked> stored) {}

    Pieces(Downloads downloads, PieceCache cache, ReadLoop loop, TierSettings settings) {
        this.downloads = downloads;
        this.cache = cache;
        this.loop = loop;
        this.settings = settings;
        this.damaged = new RecentDamage<>(loop, settings);
    }

    static int size(List<PieceId> run) {
        return run.stream().mapToInt(key -> key.piece().size()).sum();
    }

    /** Returns the request for consecutive pieces of one pack. */
    static Download<Checked> download(List<PieceId> run) {
        Piece first = run.getFirst().piece();
        var range =
                new Downloads.Range(
                        run.getFirst().file(),
                        first.position(),
                        size(run),
                        first.extent().base(),
                        run.getLast().piece().extent().end());
        return new Download<>(
                range,
                (bytes, memory) -> {
                    Map<PieceId, PackDamage> damage = new LinkedHashMap<>();
                    for (PieceId key : run) {
                        Piece piece = key.piece();
                        String problem =
                                PieceBatches.problem(
                                        piece, bytes, (int) (piece.position() - first.position()));
                        if (problem != null) {
                            damage.put(
                                    key,
                                    new PackDamage(
                                            key.file(),
                                            piece.extent().base(),
                                            piece.extent().end(),
                                            problem));
                        }
                    }
                    return new Checked(memory, damage);
                });
    }

    /**
     * The bytes are valid only while the future's dependents run. These run before the next
     * download can evict the piece, so every download serves its readers.
     */
    CompletableFuture<Payload> get(Lane lane, PieceId key) {
        Payload cached = cache.get(key);
        if (cached != null) {
            return CompletableFuture.completedFuture(cached);
        }
        PackDamage known = damaged.of(key);
        if (known != null) {
            return CompletableFuture.failedFuture(new PackFault.Damage(known));
        }
        Load shared = loading.get(key);
        Load load = shared == null ? prepare(List.of(key), false) : shared;
        var _ = downloads.want(lane, load.download());
        return load.stored()
                .thenApply(checked -> {
                    PackDamage damage = checked.damage().get(key);
                    if (damage != null) {
                        throw new PackFault.Damage(damage);
                    }
                    return Objects.requireNonNull(cache.get(key));
                });
    }

    boolean isCalm(Lane lane) {
        return downloads.isCalm(lane);
    }

    boolean isAbsent(PieceId key) {
        return !cache.has(key) && !loading.containsKey(key) && damaged.of(key) == null;
    }

    /**
     * Downloads absent pieces for a sequential reader.
     *
     * @param room the limit for all such pieces; beyond it readers would evict each other's
     * @return whether there was room
     */
    boolean prefetch(Lane lane, List<PieceId> run, long room) {
        if (!downloads.isCalm(lane) || aheadBytes + cache.awaitedBytes() + size(run) > room) {
            return false;
        }
        var _ = downloads.want(lane, prepare(run, true).download());
        return true;
    }

    private Load prepare(List<PieceId> run, boolean ahead) {
        Download<Checked> download = download(run);
        long reserved = ahead ? size(run) : 0;
        aheadBytes += reserved;
        Load load =
                new Load(
                        download,
                        download.result.whenComplete((checked, fault) -> {
                            aheadBytes -= reserved;
                            run.forEach(loading::remove);
                            if (fault == null) {
                                store(run, checked, ahead);
                            } else if (fault instanceof PackFault.Damage found) {
                                run.forEach(key -> damaged.note(key, found.damage));
                            }
                        }));
        run.forEach(key -> loading.put(key, load));
        return load;
    }

    private void store(List<PieceId> run, Checked checked, boolean ahead) {
        checked.damage().forEach(damaged::note);
        List<PieceId> sound =
                run.stream().filter(key -> !checked.damage().containsKey(key)).toList();
        if (!sound.isEmpty()) {
            cache.add(sound, run.getFirst().piece().position(), checked.memory(), ahead);
        }
        if (cache.bytes() > settings.cacheBytes()) {
            // The reader of a batch above the cache's size may be between two attempts.
            loop.schedule(settings.times().waitMs(), () -> cache.shrinkTo(settings.cacheBytes()));
        }
    }
}
