package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.proto.wire.Failure;
import org.jspecify.annotations.Nullable;

/**
 * A change of one object that depends on its present state, such as "create it if it is missing".
 */
public interface SchemaEdit {
    /**
     * Returns the change for this state, or null to change nothing. Called again whenever another
     * change came first.
     */
    @Nullable ChangeSet changeAt(MetadataView view);

    /** The change was refused, or its outcome is unknown. */
    void failed(Failure failure);
}
