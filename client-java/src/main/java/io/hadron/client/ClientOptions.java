package io.hadron.client;

import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a client's connections.
 *
 * @param addresses nodes to connect to, tried in this order
 * @param name the client's name in node logs and in {@code group describe}; 1 to 100 characters
 * @param token access token; null = none
 * @param connectTimeout how long {@link HadronClient#connect} keeps trying
 * @param requestTimeout time limit of every call except publishing, retries included
 * @param eventLoops number of network threads, 1 to 64
 * @param maxFrameBytes largest frame accepted from a node, in bytes; 1 MiB to 1 GiB
 * @param notices listener for notices; null = the client logs them
 * @param lazy see {@link ClientBuilder#lazy}
 * @param interceptors see {@link ClientBuilder#intercept}
 * @param tls see {@link ClientBuilder#tls}; null = plain connections
 * @param tokenSource supplies the current access token; null = none
 */
public record ClientOptions(
        List<NodeAddress> addresses,
        String name,
        @Nullable String token,
        Duration connectTimeout,
        Duration requestTimeout,
        int eventLoops,
        int maxFrameBytes,
        @Nullable NoticeListener notices,
        boolean lazy,
        List<Interceptor> interceptors,
        @Nullable TlsOptions tls,
        @Nullable Supplier<String> tokenSource) {
    private static final int MAX_NAME = 100;

    public ClientOptions {
        Checks.that(token == null || tokenSource == null, "give either a token or a token source");
        addresses = List.copyOf(addresses);
        interceptors = List.copyOf(interceptors);
        Checks.that(!addresses.isEmpty(), "the url names no node");
        Checks.that(
                !name.isEmpty() && name.length() <= MAX_NAME, "name must have 1-100 characters");
        Checks.positive("connectTimeout", connectTimeout);
        Checks.positive("requestTimeout", requestTimeout);
        Checks.that(eventLoops >= 1 && eventLoops <= 64, "eventLoops must be 1-64");
        Checks.that(
                maxFrameBytes >= 1 << 20 && maxFrameBytes <= 1 << 30,
                "maxFrameBytes must be 1 MiB to 1 GiB");
    }

    /** Creates options for plain connections without a token source. */
    public ClientOptions(
            List<NodeAddress> addresses,
            String name,
            @Nullable String token,
            Duration connectTimeout,
            Duration requestTimeout,
            int eventLoops,
            int maxFrameBytes,
            @Nullable NoticeListener notices,
            boolean lazy,
            List<Interceptor> interceptors) {
        this(
                addresses,
                name,
                token,
                connectTimeout,
                requestTimeout,
                eventLoops,
                maxFrameBytes,
                notices,
                lazy,
                interceptors,
                null,
                null);
    }

    /** Creates options that connect at once and have no interceptors. */
    public ClientOptions(
            List<NodeAddress> addresses,
            String name,
            @Nullable String token,
            Duration connectTimeout,
            Duration requestTimeout,
            int eventLoops,
            int maxFrameBytes,
            @Nullable NoticeListener notices) {
        this(
                addresses,
                name,
                token,
                connectTimeout,
                requestTimeout,
                eventLoops,
                maxFrameBytes,
                notices,
                false,
                List.of());
    }

    /** Creates options without a notice listener. */
    public ClientOptions(
            List<NodeAddress> addresses,
            String name,
            @Nullable String token,
            Duration connectTimeout,
            Duration requestTimeout,
            int eventLoops,
            int maxFrameBytes) {
        this(
                addresses,
                name,
                token,
                connectTimeout,
                requestTimeout,
                eventLoops,
                maxFrameBytes,
                null);
    }

    /**
     * Returns the default options for a URL.
     *
     * @param url {@code hadron[+tls]://host[:port][,host[:port]...]}
     * @throws HadronException.Invalid if the URL is malformed
     */
    public static ClientOptions of(String url) {
        return new ClientOptions(
                NodeAddress.parseUrl(url),
                "hadron-java",
                null,
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                1,
                256 << 20,
                null,
                false,
                List.of(),
                NodeAddress.asksForTls(url) ? TlsOptions.defaults() : null,
                null);
    }

    /** Hides the token. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "ClientOptions[addresses=%s, name=%s, token=%s, tls=%s, connectTimeout=%s, requestTimeout=%s, eventLoops=%s, maxFrameBytes=%s, lazy=%s]",
                addresses,
                name,
                token == null && tokenSource == null ? "none" : "hidden",
                tls != null,
                connectTimeout,
                requestTimeout,
                eventLoops,
                maxFrameBytes,
                lazy);
    }

    static HadronException invalid(String message) {
        return HadronException.of(Fault.of(ErrorCode.INVALID_REQUEST, message));
    }
}
