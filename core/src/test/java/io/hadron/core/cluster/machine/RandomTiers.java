package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.Tombstone;
import io.hadron.core.tier.Checksum;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackFile;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.Totals;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;

/** Commands of tiered storage. Some name an old term, another row, or falling offsets. */
record RandomTiers(Random random) {
    static TierRow row(long first, long end) {
        return first == end
                ? TierRow.startingAt(end)
                : new TierRow(
                        first,
                        end,
                        9,
                        new PackRef(
                                new PackFile(
                                        new PackName(end, 1, 0), 9, 1, new Checksum(1, 2, 3, 4)),
                                new Extent(0, end, 9, 1, 0, 0, false),
                                Totals.NONE,
                                null));
    }

    MetadataCommand command(MetadataView state) {
        List<Tombstone> deleted = List.copyOf(state.tombstones());
        if (!deleted.isEmpty() && random.nextInt(3) == 0) {
            return new TierCommand.FolderEmptied(
                    deleted.get(random.nextInt(deleted.size())).id(), random.nextInt(3), 1);
        }
        return random.nextInt(8) == 0
                ? new TierCommand.SetIdentity(new UUID(3, random.nextInt(2)))
                : new AdvanceTier(state.controlGroups().stream().map(this::step).toList());
    }

    private AdvanceTier.Step step(ControlGroup group) {
        TierRow now = Objects.requireNonNullElse(group.tier(), row(0, 0));
        long first = Math.max(0, now.first() + random.nextInt(-1, 4));
        return new AdvanceTier.Step(
                group.id(),
                group.term() - random.nextInt(5) / 4,
                random.nextInt(5) == 0 ? null : group.tier(),
                row(first, Math.max(first, now.tierEnd() + random.nextInt(-1, 4))));
    }
}
