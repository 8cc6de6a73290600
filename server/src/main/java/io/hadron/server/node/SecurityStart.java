package io.hadron.server.node;

import io.hadron.server.cluster.Search;
import io.hadron.server.cluster.SecurityFit;
import io.hadron.server.config.SecurityWarning;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NodePorts;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the security mode of a starting node against its cluster. Blocks. */
final class SecurityStart {

    private static final Logger LOG = LoggerFactory.getLogger(SecurityStart.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long PAUSE_MS = 500;

    private SecurityStart() {}

    /** Warns of weak settings, and begins to make the node key if this node dials with it. */
    static void begin(ServerConfig config, NodePorts ports) {
        for (SecurityWarning warning : SecurityWarning.of(config)) {
            LOG.warn("{}; {}", warning.text(), warning.advice());
        }
        if (ports.mode().dialsTls()) {
            LOG.info("security.mode is {}", ports.mode().word());
            var _ = ports.nodeKey().load();
        }
    }

    static void check(SecurityFit fit) throws NodeStartException {
        SecurityFit.Misfit misfit = fit.misfit();
        if (misfit != null) {
            throw new NodeStartException(misfit.message(), misfit.advice());
        }
    }

    /**
     * Checks before the controller's port opens. Old metadata alone refuse the node only after the
     * other members had time to answer.
     *
     * @param first the answers so far
     * @return the latest answers
     */
    static Search.SearchResult check(Search others, Search.SearchResult first)
            throws NodeStartException, InterruptedException {
        Search.SearchResult found = first;
        if (found.session().isEmpty() && others.fit().misfit() != null) {
            LOG.info(
                    "asking the other nodes for up to {} s whether security.mode is allowed",
                    PATIENCE.toSeconds());
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (found.session().isEmpty() && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                found = others.ask();
            }
        }
        check(others.fit());
        return found;
    }
}
