package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceOverview;
import org.jspecify.annotations.Nullable;

/**
 * The other end of a call.
 *
 * @param pipeline the name with its namespace
 * @param id of the instance; null while the call is on its way
 * @param stage the stage that calls
 * @param index the item of that stage; null = it has no each
 * @param state of the calling task; empty in a link to the caller
 */
public record CallLink(
        String pipeline, @Nullable String id, String stage, @Nullable Integer index, String state) {
    static CallLink of(InstanceOverview.Link link) {
        return new CallLink(link.pipeline(), link.id(), link.stage(), link.index(), link.state());
    }
}
