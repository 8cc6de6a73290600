package io.hadron.tier;

import io.hadron.core.model.FileText;
import io.hadron.objectstore.SharedS3Store;
import io.hadron.objectstore.SharedStore;
import io.hadron.server.config.TierConfig;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Turns the tier's settings into {@code AWS_} variables, and makes a new client when the
 * credentials change.
 */
final class S3Access implements StoreAccess {
    private static final long REREAD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_FILE_BYTES = 1 << 20;

    /** A shorter secret would match the ordinary words of a message. */
    private static final int SHORTEST_HIDDEN = 8;

    private static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
    private static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";
    private static final String SESSION_TOKEN = "AWS_SESSION_TOKEN";
    private static final String AUTHORITIES = "AWS_CA_BUNDLE";

    private final TierConfig config;
    private final Map<String, String> environment;
    private volatile Map<String, String> variables = Map.of();
    private String authorities = "";
    private @Nullable SharedStore store;
    private long readNanos;

    S3Access(TierConfig config, Map<String, String> environment) {
        this.config = config;
        this.environment = new HashMap<>(environment);
        this.environment.putIfAbsent("AWS_ROLE_SESSION_NAME", "hadron-tier");
        if (!config.endpoint().isEmpty()) {
            this.environment.put("AWS_ENDPOINT_URL_S3", config.endpoint());
        }
        if (!config.region().isEmpty()) {
            this.environment.put("AWS_REGION", config.region());
        }
    }

    @Override
    public synchronized SharedStore store() throws IOException {
        if (store != null && System.nanoTime() - readNanos < REREAD_NANOS) {
            return store;
        }
        Map<String, String> current = new HashMap<>(environment);
        String trusted = "";
        if (hasFolder()) {
            current.put(ACCESS_KEY, requiredKey("access-key"));
            current.put(SECRET_KEY, requiredKey("secret-key"));
            current.put(SESSION_TOKEN, key("session-token"));
            trusted = text("ca.pem");
        }
        if (!trusted.isEmpty()) {
            current.put(AUTHORITIES, config.credentials().resolve("ca.pem").toString());
        }
        if (store == null || !current.equals(variables) || !trusted.equals(authorities)) {
            // Open requests go on with the old client, which owns no threads or connections.
            store = new SharedS3Store(config.url(), current);
            variables = current;
            authorities = trusted;
        }
        readNanos = System.nanoTime();
        return store;
    }

    private String settings() {
        return " (tier.url is "
                + config.url()
                + (config.endpoint().isEmpty() ? "" : ", tier.endpoint is " + config.endpoint())
                + (hasFolder() ? ")" : ", tier.credentials is not set)");
    }

    private boolean hasFolder() {
        return !config.credentials().toString().isEmpty();
    }

    /**
     * Without this check, the node would fall back to the machine's role, and act as somebody else.
     */
    private String requiredKey(String name) throws IOException {
        String key = key(name);
        if (key.isEmpty()) {
            throw unfit(name, "is missing or empty; write the key into it");
        }
        return key;
    }

    private String key(String name) throws IOException {
        String key = text(name);
        if (key.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw unfit(name, "must be one line of ASCII text; save it again");
        }
        return key;
    }

    /** Returns an empty text if the file does not exist. */
    private String text(String name) throws IOException {
        Path file = config.credentials().resolve(name);
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            if (found.isRegularFile() && found.size() <= MAX_FILE_BYTES) {
                return FileText.decode(Files.readAllBytes(file)).strip();
            }
        } catch (NoSuchFileException _) {
            return "";
        } catch (AccessDeniedException _) {
            throw unfit(name, "cannot be read; allow the node's user to read it");
        } catch (IOException | IllegalArgumentException e) {
            throw unfit(name, "cannot be read: " + e.getMessage());
        }
        throw unfit(name, "must be a file of at most 1 MiB");
    }

    private IOException unfit(String name, String problem) {
        return new IOException(
                "tier.credentials: " + config.credentials().resolve(name) + " " + problem);
    }

    /**
     * Turns the names of the variables back into those of the settings, and hides secrets that a
     * server has quoted.
     */
    @Override
    public String explain(String message) {
        String text =
                message.replace("--endpoint", "tier.endpoint").replace("AWS_REGION", "tier.region")
                        + settings();
        for (String name : List.of(SECRET_KEY, SESSION_TOKEN)) {
            String secret = variables.getOrDefault(name, "").strip();
            if (secret.length() >= SHORTEST_HIDDEN) {
                text = text.replace(secret, "***");
            }
        }
        if (!hasFolder()) {
            return text;
        }
        return text.replace("the AWS_ variables", "tier.credentials")
                .replace(ACCESS_KEY, "access-key in tier.credentials")
                .replace(SECRET_KEY, "secret-key in tier.credentials")
                .replace(SESSION_TOKEN, "session-token in tier.credentials")
                .replace(AUTHORITIES, "ca.pem in tier.credentials");
    }
}
