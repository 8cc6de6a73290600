package io.hadron.kafka.share;

import io.hadron.kafka.api.Area;
import io.hadron.kafka.api.Routes;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests of share groups. All state belongs to connections, or to the native groups. */
public final class ShareArea implements Area {
    @Override
    public void register(Routes routes) {
        routes.feature("share.version", 1);
        routes.addBlocking(ApiKeys.SHARE_GROUP_HEARTBEAT, Heartbeat::handle);
        routes.add(ApiKeys.SHARE_FETCH, ShareFetch::handle);
        routes.add(ApiKeys.SHARE_ACKNOWLEDGE, ShareAcknowledge::handle);
        routes.addBlocking(ApiKeys.SHARE_GROUP_DESCRIBE, ShareDescriptions::groups);
        routes.addBlocking(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, ShareDescriptions::offsets);
    }
}
