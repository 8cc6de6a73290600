package io.hadron.control.node;

import io.hadron.control.session.LeaderHints;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The leaders according to this node's copy of the metadata. Thread-safe. */
public record KnownLeaders(Supplier<MetadataView> metadata) implements LeaderHints {
    @Override
    public @Nullable Leader leaderOf(long group) {
        MetadataView view = metadata.get();
        ControlGroup known = view.controlGroup(new ControlGroupId(group));
        return known == null
                ? null
                : new Leader(Dormancy.contact(view, known).toString(), known.term());
    }
}
