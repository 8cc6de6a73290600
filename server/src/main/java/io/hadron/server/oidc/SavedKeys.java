package io.hadron.server.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of one issuer's public keys on disk, for a node that starts during the issuer's outage.
 * Blocks; thread-safe.
 */
final class SavedKeys {
    private static final Logger LOG = LoggerFactory.getLogger(SavedKeys.class);

    /** A stopped node misses the removal of a key, so an old copy is not trusted. */
    private static final long MAX_AGE_MS = Duration.ofDays(1).toMillis();

    private static final long REWRITE_MS = Duration.ofMinutes(10).toMillis();

    private final Path folder;
    private final Path file;
    private final List<String> source;
    private final InstantSource clock;
    private List<JWK> saved = List.of();
    private long savedMs;
    private boolean dropped;

    SavedKeys(Path folder, KeySource from, InstantSource clock) {
        this.folder = folder;
        this.source = List.of(from.issuer(), from.keys(), from.authorities());
        this.file =
                folder.resolve(
                        UUID.nameUUIDFromBytes(source.toString().getBytes(StandardCharsets.UTF_8))
                                + ".json");
        this.clock = clock;
    }

    /** Returns no keys if the copy is missing, damaged or too old. */
    synchronized List<JWK> read() {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            JWKSet set = JWKSet.parse(Files.readString(file));
            Map<String, Object> about = set.getAdditionalMembers();
            if (source.equals(about.get("source"))
                    && about.get("downloadedMs") instanceof Long time
                    && Math.abs(clock.millis() - time) < MAX_AGE_MS) {
                return set.getKeys();
            }
        } catch (IOException | ParseException | RuntimeException e) {
            LOG.warn("ignoring the saved keys in {}: {}", file, e.toString());
        }
        return List.of();
    }

    synchronized void write(List<JWK> keys) {
        long now = clock.millis();
        if (dropped || (keys.equals(saved) && Math.abs(now - savedMs) < REWRITE_MS)) {
            return;
        }
        saved = keys;
        savedMs = now;
        JWKSet set = new JWKSet(keys, Map.of("source", source, "downloadedMs", now));
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectory(folder);
            }
            DurableFile.replace(file, set.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("cannot save the keys of an issuer in {}: {}", file, e.toString());
            delete(); // the old copy may hold a removed key
        }
    }

    /** Deletes the copy, and ignores a download that is still running. */
    synchronized void drop() {
        dropped = true;
        delete();
    }

    private void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete the outdated keys in {}: {}", file, e.toString());
        }
    }
}
