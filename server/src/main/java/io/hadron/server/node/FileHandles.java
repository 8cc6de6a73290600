package io.hadron.server.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.hadron.server.config.LimitsConfig;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.ConnectionLimit;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the file handles of this process. The store comes first: a store that cannot open a file
 * fails, while a refused client retries.
 *
 * @param limit number of files that the process may open, sockets included
 */
record FileHandles(long limit) {
    private static final Logger LOG = LoggerFactory.getLogger(FileHandles.class);

    /** Libraries, threads of the network, logs, and the cluster controller. */
    private static final int PROCESS = 110;

    /** Table files of the metadata, and files that are open for a moment. */
    private static final int STORE_BESIDE = 80;

    /** Connections of other nodes, and the first ones of the admin port. */
    private static final int OTHERS = 64;

    private static final int LEAST_HTTP = 32;

    /** An HTTP connection, and one of the gateway's clients to a broker. */
    private static final int FILES_PER_HTTP = 2;

    private static final int MOST_TABLES = 512;
    private static final int LEAST_TABLES = 32;
    private static final int LEAST_CONNECTIONS = 16;
    private static final long LEAST = own(LEAST_TABLES) + LEAST_CONNECTIONS;

    private static final String ADVICE =
            "raise it: ulimit -n 16384 before the start, LimitNOFILE=16384 with systemd, --ulimit nofile=16384 in a container";

    /** The file handles of this process. No limit if the system does not report one. */
    static FileHandles ofProcess() {
        return new FileHandles(
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean system
                        ? system.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE);
    }

    /** Refuses a limit that is too low: the node would fail later. */
    void check() throws NodeStartException {
        if (limit < LEAST) {
            throw new NodeStartException(
                    "this process may open " + limit + " files" + hard() + ", and needs " + LEAST,
                    "The limit is too low; " + ADVICE + ".");
        }
    }

    /** The hard limit of the system. The JVM has raised its own limit to this value. */
    private static String hard() {
        try {
            return Files.readAllLines(Path.of("/proc/self/limits")).stream()
                    .filter(line -> line.startsWith("Max open files"))
                    .map(line -> line.split(" {2,}"))
                    .filter(words -> words.length > 2)
                    .map(words -> " (hard limit " + words[2] + ")")
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return ""; // not Linux
        }
    }

    /** The number of table files that the store may keep open. */
    int tables() {
        return Math.clamp((limit - LEAST) / 4 + LEAST_TABLES, LEAST_TABLES, MOST_TABLES);
    }

    /** The files of the node itself. The store has half as many payload files as table files. */
    private static long own(int tables) {
        return (long) PROCESS + STORE_BESIDE + OTHERS + tables + tables / 2;
    }

    /**
     * The admin port gets the files that clients do not need, and with the API at least an eighth.
     */
    int httpConnections(ServerConfig config) {
        long left = limit - own(tables());
        long share = config.servesApi() ? left / 8 : 0;
        long spare = Math.max(left - config.limits().maxConnections(), share);
        return (int) Math.min(config.admin().maxConnections(), LEAST_HTTP + spare / FILES_PER_HTTP);
    }

    /** The connections that are left for clients. */
    ConnectionLimit connections(ServerConfig config) {
        LimitsConfig limits = config.limits();
        int http = httpConnections(config);
        if (http < config.admin().maxConnections() && config.servesApi()) {
            LOG.warn(
                    "the limit of open files ({}) lowers admin.maxConnections to {}; {}",
                    limit,
                    http,
                    ADVICE);
        }
        long left = limit - own(tables()) - Math.max(0L, http - LEAST_HTTP) * FILES_PER_HTTP;
        if (left >= limits.maxConnections()) {
            return ConnectionLimit.of(limits);
        }
        LOG.warn(
                "this process may open {} files, which is enough for {} connections, not for limits.maxConnections"
                        + " ({}); {}",
                limit,
                left,
                limits.maxConnections(),
                ADVICE);
        return new ConnectionLimit(
                (int) left, "the limit of open files (" + limit + "); " + ADVICE);
    }
}
