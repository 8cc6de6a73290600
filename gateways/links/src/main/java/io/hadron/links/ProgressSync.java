package io.hadron.links;

import io.hadron.core.model.ObjectId;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.link.LinkHost;
import java.util.List;
import java.util.Map;

/** Copies the progress of following groups over one link. One call at a time. */
interface ProgressSync {
    /** Blocks. Returns the problems by the id of the mirror. */
    Map<Long, String> sync(
            LinkHost host, ApiConnection door, SourceLook source, List<LedMirror> led)
            throws InterruptedException;

    /** Returns the last round's findings that do not prevent a promotion. Any thread. */
    List<String> warnings(ObjectId mirror);
}
