package io.hadron.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The way to another cluster.
 *
 * @param url the source's nodes, in the form that clients take
 * @param credentials the folder below {@code links.directory} with the token and the authorities;
 *     null = none
 * @param rate the most bytes that one node copies in a second; null = no limit
 */
public record LinkSpec(String url, @Nullable String credentials, @Nullable DataSize rate)
        implements Spec {
    public static final int MAX_LINKS = 100;

    /** Returns the entries of the URL, each as {@code host} or {@code host:port}. */
    public List<String> addresses() {
        return List.of(url.replaceFirst("^hadron(\\+tls)?://", "").split(",", -1));
    }

    public boolean usesTls() {
        return url.startsWith("hadron+tls://");
    }

    @Override
    public Kind kind() {
        return Kind.LINK;
    }
}
