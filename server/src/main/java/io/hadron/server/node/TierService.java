package io.hadron.server.node;

import io.hadron.control.tier.TierBucket;
import io.hadron.server.config.TierConfig;

/** Connects a node to its tier. Found by {@link java.util.ServiceLoader}. */
public interface TierService {
    /** A bucket that its node closes. */
    interface Bucket extends TierBucket, AutoCloseable {
        /** Fails the open requests and all later ones, without waiting for the bucket. */
        @Override
        void close();
    }

    /** Returns at once, and touches neither the bucket nor its credentials before a request. */
    Bucket open(TierConfig config);
}
