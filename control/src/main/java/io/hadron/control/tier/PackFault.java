package io.hadron.control.tier;

import io.hadron.core.tier.PackDamage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Ends the work on a question about packs. Futures pass it on without wrapping it. */
abstract sealed class PackFault extends CompletionException {
    private static final long serialVersionUID = 1L;

    private PackFault(String message) {
        super(message);
    }

    /** Trying again may help. */
    static final class Unavailable extends PackFault {
        private static final long serialVersionUID = 1L;

        final boolean ofBucket;

        Unavailable(String what, boolean ofBucket) {
            super(what);
            this.ofBucket = ofBucket;
        }
    }

    static final class Damage extends PackFault {
        private static final long serialVersionUID = 1L;

        final transient PackDamage damage;

        Damage(PackDamage damage) {
            super(damage.what());
            this.damage = damage;
        }

        Damage(String file, long from, long to, String reason) {
            this(new PackDamage(file, from, to, reason));
        }
    }

    /** Continues another way if the work meets damage. */
    static <T> CompletableFuture<T> onDamage(
            CompletableFuture<T> work, Function<PackDamage, CompletableFuture<T>> otherwise) {
        return work.exceptionallyCompose(fault ->
                fault instanceof Damage found
                        ? otherwise.apply(found.damage)
                        : CompletableFuture.failedFuture(fault));
    }
}
