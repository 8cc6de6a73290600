package io.hadron.kafka.api;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.jspecify.annotations.Nullable;

/** The offered requests and features, from which ApiVersions is answered. Filled at the start. */
public final class Routes {
    private final Map<ApiKeys, Route<?>> routes = new EnumMap<>(ApiKeys.class);
    private final Map<String, Short> features = new TreeMap<>();

    /** Offers all stable versions. The handler runs on the event loop, and must not block. */
    public <Q extends AbstractRequest> void add(ApiKeys key, Handler<Q> handler) {
        add(key, key.oldestVersion(), key.latestVersion(false), handler);
    }

    public <Q extends AbstractRequest> void add(
            ApiKeys key, int oldest, int latest, Handler<Q> handler) {
        put(new Route<>(key, (short) oldest, (short) latest, false, handler));
    }

    /** Offers all stable versions. The handler runs on a virtual thread. */
    public <Q extends AbstractRequest> void addBlocking(ApiKeys key, Handler<Q> handler) {
        addBlocking(key, key.oldestVersion(), key.latestVersion(false), handler);
    }

    public <Q extends AbstractRequest> void addBlocking(
            ApiKeys key, int oldest, int latest, Handler<Q> handler) {
        put(new Route<>(key, (short) oldest, (short) latest, true, handler));
    }

    /** Advertises a finalized feature, such as {@code transaction.version}. */
    public void feature(String name, int level) {
        features.put(name, (short) level);
    }

    public @Nullable Route<?> find(ApiKeys key) {
        return routes.get(key);
    }

    public List<Route<?>> all() {
        return List.copyOf(routes.values());
    }

    public Map<String, Short> features() {
        return Collections.unmodifiableMap(features);
    }

    private void put(Route<?> route) {
        ApiKeys key = route.key();
        if (!key.isVersionSupported(route.oldest()) || !key.isVersionSupported(route.latest())) {
            throw new IllegalArgumentException("the library lacks a version of " + key);
        }
        if (routes.putIfAbsent(key, route) != null) {
            throw new IllegalArgumentException(key + " has two handlers");
        }
    }
}
