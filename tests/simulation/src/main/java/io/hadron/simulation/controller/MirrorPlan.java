package io.hadron.simulation.controller;

import io.hadron.simulation.world.Dice;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiConsumer;

/** The features of one run with a mirror or backups. A seed draws only some, to stay short. */
public record MirrorPlan(Set<Feature> features) implements RunPlan {
    public enum Feature {
        /** A link copies the source to a mirror. */
        LINK,
        /** Points are taken of the source and the ledger. */
        BACKUPS,
        /** A group handles the source's messages. On a mirror, a group follows it. */
        GROUP,
        TRANSACTIONS,
        KAFKA,
        /** A pipeline reads the source, and writes to the ledger. */
        PIPELINE,
        /** Retention deletes records of the source and of the mirror. */
        TRIMS,
        COMPACTION,
        /** The mirror and the restored stream are compacted like their source. */
        COMPACTED_COPY,
        /** From some moment on, the link leads to another log. */
        DIVERGENCE,
        /** The mirror has a group of its own. */
        LOCAL_GROUP,
        PROMOTION,
        RESTORE
    }

    public static MirrorPlan draw(Dice dice) {
        Set<Feature> drawn = EnumSet.noneOf(Feature.class);
        BiConsumer<Feature, Double> maybe =
                (feature, chance) -> {
                    if (dice.chance(chance)) {
                        drawn.add(feature);
                    }
                };
        maybe.accept(Feature.LINK, 0.6);
        boolean link = drawn.contains(Feature.LINK);
        maybe.accept(Feature.BACKUPS, link ? 0.05 : 1);
        boolean backups = drawn.contains(Feature.BACKUPS);
        maybe.accept(Feature.GROUP, backups ? 0.5 : 0.4);
        maybe.accept(Feature.TRANSACTIONS, backups ? 0.6 : 0.3);
        maybe.accept(Feature.KAFKA, backups ? 0.15 : 0.05);
        maybe.accept(Feature.DIVERGENCE, link ? 0.12 : 0);
        maybe.accept(Feature.TRIMS, drawn.contains(Feature.DIVERGENCE) ? 0 : 0.3);
        maybe.accept(Feature.COMPACTION, 0.25);
        maybe.accept(Feature.COMPACTED_COPY, drawn.contains(Feature.COMPACTION) ? 0.6 : 0);
        maybe.accept(Feature.PIPELINE, backups && !drawn.contains(Feature.GROUP) ? 0.3 : 0);
        maybe.accept(Feature.LOCAL_GROUP, link ? 0.2 : 0);
        maybe.accept(Feature.PROMOTION, link ? 0.4 : 0);
        maybe.accept(Feature.RESTORE, backups ? 0.4 : 0);
        return new MirrorPlan(Collections.unmodifiableSet(drawn));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Whether the run has a transaction controller. */
    public boolean hasController() {
        return has(Feature.TRANSACTIONS) || has(Feature.KAFKA);
    }

    /** Whether the run has a second stream, for the results of handlers and transactions. */
    public boolean hasLedger() {
        return has(Feature.BACKUPS)
                && (hasController() || has(Feature.GROUP) || has(Feature.PIPELINE));
    }
}
