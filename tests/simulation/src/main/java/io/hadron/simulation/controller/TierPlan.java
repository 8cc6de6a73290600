package io.hadron.simulation.controller;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.tier.TierSettings;
import io.hadron.simulation.world.Dice;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The features of one run with a tier. A seed draws only some, to stay short.
 *
 * @param totalMs the total retention; 0 = unlimited
 */
public record TierPlan(Set<Feature> features, int totalMs, int packBytes) implements RunPlan {
    public static final QualifiedName STREAM = QualifiedName.parse("simulated/clicks");
    public static final Duration LOCAL_TIME = Duration.ofSeconds(1);

    public enum Feature {
        TRANSACTIONS(0.3),
        GROUP(0.1),
        /** A group is created when its first messages may have left the disks. */
        LATE_GROUP(0.4),
        TRIMS(0.35),
        /** The stream begins without {@code retention.local}. */
        LATE_TIER(0.25),
        /** An operator removes and sets {@code retention.local}. */
        SWITCHES(0.2),
        /** The stream is deleted, and another one gets its name. */
        DELETION(0.08),
        DORMANCY(0.2),
        FORCED_RECOVERY(0.25),
        /** The log gets more terms than it would remember below its low mark without a tier. */
        MANY_TERMS(0.005),
        OUTAGES(0.4),
        /** Files are missing, cut or changed for a while. */
        DAMAGE(0.4),
        /** Node 2 has an empty directory in place of the tier, until the faults end. */
        BLIND_NODE(0.3),
        /** A copy of the cluster deletes the stream, or its records. */
        CLONE(0.4);

        private final double chance;

        Feature(double chance) {
            this.chance = chance;
        }
    }

    static TierPlan draw(Dice dice) {
        Set<Feature> drawn = EnumSet.allOf(Feature.class);
        drawn.removeIf(feature -> !dice.chance(feature.chance));
        if (drawn.contains(Feature.FORCED_RECOVERY)) {
            drawn.add(Feature.GROUP);
        }
        return new TierPlan(
                Collections.unmodifiableSet(drawn),
                dice.chance(0.25) ? dice.between(1_500, 3_500) : 0,
                dice.pick(List.of(250, 500, 1_500)));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    public boolean blinds(NodeId node) {
        return has(Feature.BLIND_NODE) && node.value() == 2;
    }

    /** Packs, pages and the cache are tiny. The second sweep comes after the last late upload. */
    public TierSettings settings() {
        return new TierSettings(
                4_000,
                1 << 20,
                new TierSettings.Sizes(packBytes, 200, 500, 3, 10_000),
                new TierSettings.Times(40, 300, 50, 50, 200, 6_000, 0));
    }

    /** Returns the command that creates or changes the stream. */
    public MetadataCommand stream(StreamSpec spec, boolean tiered) {
        Retention retention =
                new Retention(totalMs == 0 ? null : Duration.ofMillis(totalMs), null)
                        .withLocal(tiered ? new LocalRetention(LOCAL_TIME, null) : null);
        return change(
                new DesiredObject(STREAM, Labels.NONE, spec.withRetention(retention), Origin.NONE));
    }

    /** Returns the command that creates a group, which starts at the first record. */
    public static MetadataCommand group(QualifiedName name, OpenTransactions mode) {
        return change(Founding.endless(name.name().value(), STREAM.name().value(), mode));
    }

    static MetadataCommand change(DesiredObject wish) {
        return MetadataCommand.ApplyChangeSet.of(
                ChangeSet.apply("", List.of(wish), ChangeSet.Options.NONE), 0);
    }
}
