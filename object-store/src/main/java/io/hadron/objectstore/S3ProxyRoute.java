package io.hadron.objectstore;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between a direct connection and the proxy of {@code HTTPS_PROXY} or {@code HTTP_PROXY}.
 * Thread-safe.
 *
 * <p>A server that can be reached directly gets no detour, since these variables are often set for
 * other programs. The first route that works is kept, so an outage does not change it.
 */
final class S3ProxyRoute {
    private static final int PROBE_MS = 1_500;

    private enum State {
        UNTRIED,
        DIRECT_FAILED,
        DIRECT,
        PROXY
    }

    private final AwsSettings settings;
    private final Map<String, State> states = new ConcurrentHashMap<>();

    S3ProxyRoute(AwsSettings settings) {
        this.settings = settings;
    }

    /** Returns the proxy for the next request, or null for a direct connection. */
    @Nullable URI proxyFor(URI url) throws IOException {
        State state = states.getOrDefault(url.getAuthority(), State.UNTRIED);
        String name = url.getScheme() + "_proxy";
        String proxy =
                state == State.DIRECT ? null : settings.text(name, name.toUpperCase(Locale.ROOT));
        if (proxy == null
                || isExempt(url.getHost())
                || hasProxyOfJvm(url)
                || (state == State.UNTRIED && accepts(url))) {
            return null;
        }
        note(url, State.UNTRIED);
        return parse(proxy, name.toUpperCase(Locale.ROOT));
    }

    /** A proxy answers with errors of its own, so only a success proves its route. */
    void answered(URI url, @Nullable URI proxy, boolean success) {
        note(url, proxy == null ? State.DIRECT : success ? State.PROXY : State.UNTRIED);
    }

    /** Some firewalls accept a connection and then break it, so the routes take turns. */
    void failedDirectly(URI url) {
        note(url, State.DIRECT_FAILED);
    }

    private void note(URI url, State next) {
        states.merge(
                url.getAuthority(),
                next,
                (old, _) -> old == State.DIRECT || old == State.PROXY ? old : next);
    }

    private boolean isExempt(String host) {
        String name = "." + host.toLowerCase(Locale.ROOT);
        String list = Objects.requireNonNullElse(settings.text("no_proxy", "NO_PROXY"), "");
        return Arrays.stream(list.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .anyMatch(entry ->
                        entry.equals("*")
                                || name.endsWith("." + entry.replaceAll("^\\*?\\.|:\\d+$", "")));
    }

    private static boolean hasProxyOfJvm(URI url) {
        ProxySelector selector = ProxySelector.getDefault();
        return selector != null && !selector.select(url).contains(Proxy.NO_PROXY);
    }

    private static boolean accepts(URI url) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(url.getHost(), port(url)), PROBE_MS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static int port(URI url) {
        return url.getPort() >= 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
    }

    private static URI parse(String text, String variable) throws IOException {
        try {
            URI proxy = new URI(text.contains("://") ? text : "http://" + text);
            if ("http".equals(proxy.getScheme())
                    && proxy.getHost() != null
                    && proxy.getPort() <= 65_535) {
                return proxy;
            }
        } catch (URISyntaxException _) {
            // The message below leaves out the text, which may hold a password.
        }
        throw new IOException(
                "no connection, and "
                        + variable
                        + " is not a URL such as http://proxy.example:3128");
    }
}
