package io.hadron.server.node;

import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierBucket;
import io.hadron.core.model.NodeId;
import io.hadron.core.tier.TierSettings;
import io.hadron.server.cluster.NodeClock;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.config.StoreConfig;
import java.security.SecureRandom;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a node its tier. Neither the start nor the stop waits for the bucket. */
final class TierStart {
    private static final Logger LOG = LoggerFactory.getLogger(TierStart.class);
    private static final int UPLOAD_THREADS = 2;

    private TierStart() {}

    static NodeTier open(
            ServerConfig config,
            NodeStorage storage,
            ControllerLink controller,
            HostedGroups groups,
            NodeId self,
            StartedParts parts)
            throws NodeStartException {
        TierBucket bucket = parts.add(service().open(config.tier()));
        ExecutorService uploads = Workers.named("tier-upload-", UPLOAD_THREADS);
        // An interrupt would close the journal's files.
        parts.undoWith(uploads::shutdown);
        SecureRandom random = new SecureRandom();
        NodeClock clock = groups.clock();
        var host =
                new NodeTier.Host(
                        controller::metadata,
                        controller::submit,
                        (delayMs, action) ->
                                storage.timer().schedule(action, delayMs, TimeUnit.MILLISECONDS),
                        clock,
                        () -> random.nextLong(1, Long.MAX_VALUE),
                        storage.diskReads(),
                        () -> clock.instant().plusMillis(clock.termAheadMs().orElse(0)));
        NodeTier tier =
                parts.add(new NodeTier(bucket, settings(config), storage.buffers(), uploads, host));
        tier.owner().livesIn(new TierHome(config.node().data()));
        StoreConfig store = config.storage();
        long scrubMs = store.scrubRate().bytes() == 0 ? 0 : store.scrubInterval().toMillis();
        Runnable janitor =
                () -> {
                    // Before that, the metadata do not say yet that this start holds up deletions.
                    if (groups.director().isRegistered() && clock.agreedMs().isPresent()) {
                        tier.tick(self, controller.isLeader(), scrubMs);
                    }
                };
        long tickMs = tier.settings().times().retryMs();
        Future<?> ticks =
                storage.timer()
                        .scheduleWithFixedDelay(janitor, tickMs, tickMs, TimeUnit.MILLISECONDS);
        parts.undoWith(() -> ticks.cancel(false));
        LOG.info("the tier is {}", bucket.location());
        return tier;
    }

    private static TierService service() throws NodeStartException {
        return ServiceLoader.load(TierService.class, TierService.class.getClassLoader())
                .findFirst()
                .orElseThrow(() ->
                        new NodeStartException(
                                "tier.url is set, but the class path lacks hadron-tier",
                                "Add that library, or remove tier.url."));
    }

    /**
     * The tier carries out retention, so it keeps pace with a short {@code
     * storage.retentionInterval}.
     */
    private static TierSettings settings(ServerConfig config) {
        long mostMs = config.storage().retentionInterval().toMillis();
        TierSettings.Times usual = TierSettings.Times.DEFAULT;
        var times =
                new TierSettings.Times(
                        usual.pauseMs(),
                        usual.waitMs(),
                        Math.min(usual.commitMs(), mostMs),
                        Math.min(usual.retryMs(), mostMs),
                        Math.min(usual.sweepMs(), mostMs),
                        usual.secondSweepMs(),
                        config.tier().deleteAfter().toMillis());
        return new TierSettings(
                config.tier().cache().bytes(),
                config.tier().rate().bytes(),
                TierSettings.Sizes.DEFAULT,
                times);
    }
}
