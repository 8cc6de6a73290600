package io.hadron.worker.load;

import io.hadron.client.HadronClient;
import io.hadron.operations.Figures;
import io.hadron.operations.plugin.PluginFile;
import io.hadron.operations.plugin.PluginStore;
import io.hadron.operations.plugin.PluginVersion;
import io.hadron.operations.work.Document;
import io.hadron.plugin.Fatal;
import io.hadron.worker.program.Workspace;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches each pushed version once, and unloads it after its last use. Thread-safe. */
final class PushedVersions {
    private static final Logger LOG = LoggerFactory.getLogger(PushedVersions.class);

    private final HadronClient client;
    private final Workspace workspace;
    private final Map<String, Shared> inUse = new HashMap<>();

    PushedVersions(HadronClient client, Workspace workspace) {
        this.client = client;
        this.workspace = workspace;
    }

    /**
     * A version and the number of its users. Its own lock lets other plugins open during a fetch.
     */
    final class Shared {
        private final String key;
        private final Document plugin;
        private final String sha256;
        private volatile @Nullable Installed installed;
        private int users;

        private Shared(String key, Document plugin, String sha256) {
            this.key = key;
            this.plugin = plugin;
            this.sha256 = sha256;
        }

        synchronized Installed installed() {
            if (installed == null) {
                installed = install(plugin, sha256);
            }
            return installed;
        }

        boolean isLost() {
            return installed != null && installed.isLost();
        }

        void release() {
            synchronized (inUse) {
                if (--users > 0) {
                    return;
                }
                inUse.remove(key, this);
            }
            if (installed != null) {
                installed.close();
            }
        }
    }

    /** The caller must release the result once. */
    Shared hold(Document plugin, String sha256) {
        String key = plugin.id() + "@" + sha256;
        synchronized (inUse) {
            Shared shared = inUse.get(key);
            if (shared == null || shared.isLost()) {
                shared = new Shared(key, plugin, sha256);
                inUse.put(key, shared);
            }
            shared.users++;
            return shared;
        }
    }

    private Installed install(Document plugin, String sha256) {
        String name = plugin.name();
        PluginStore store = new PluginStore(client, plugin);
        PluginVersion version =
                store.find(sha256)
                        .orElseThrow(() ->
                                new Fatal(
                                        "The plugin "
                                                + name
                                                + " has no version "
                                                + sha256
                                                + ". Push that file, or name a version from hadron plugin list."));
        LOG.info("Fetching the plugin {}@{} ({})", name, sha256, Figures.size(version.size()));
        try {
            return new Installed(
                    workspace,
                    name,
                    version.isJar(),
                    file -> {
                        try (OutputStream out = Files.newOutputStream(file)) {
                            if (!store.fetch(version, out)) {
                                throw new Fatal(
                                        "The stored bytes of the plugin "
                                                + name
                                                + " do not have the SHA-256 "
                                                + sha256
                                                + ". Push it again.");
                            }
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The plugin "
                            + name
                            + " cannot be stored in "
                            + PluginFile.temporaryFolder()
                            + ". Make room there, or set TMPDIR.",
                    e);
        }
    }
}
