package io.hadron.core.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A member of the cluster.
 *
 * @param storeId identifies the node's data directory; a process with the same node id but another
 *     directory is refused
 * @param session number of the node's current process; grows with every start; 0 = never started
 * @param incarnation grows each time the node has lost data that it had acknowledged
 * @param startedMs time at which the current process registered, in milliseconds since 1970
 * @param configured for each property that an operator has overridden, the value from the node's
 *     own configuration; an empty value = not configured
 */
public record NodeInfo(
        NodeId id,
        NodeProfile profile,
        UUID storeId,
        long session,
        long incarnation,
        long startedMs,
        NodeState state,
        NodeMode mode,
        SortedMap<String, String> configured) {

    public NodeInfo {
        Range.check("session", session, 0, Long.MAX_VALUE);
        Range.check("incarnation", incarnation, 1, Long.MAX_VALUE);
        if (session == 0 && state == NodeState.UP) {
            throw new IllegalArgumentException("node " + id + " is up but was never started");
        }
        configured = Collections.unmodifiableSortedMap(new TreeMap<>(configured));
    }

    public String address() {
        return profile.address();
    }

    /** Returns the address, or an empty string if the node has none. */
    public String peerAddress() {
        return profile.peerAddress();
    }

    /** Returns the address, or an empty string if the node has none. */
    public String controllerAddress() {
        return profile.controllerAddress();
    }

    public SortedMap<String, String> properties() {
        return profile.properties();
    }

    public NodeVersions versions() {
        return profile.versions();
    }

    public boolean isUp() {
        return state == NodeState.UP;
    }

    /** Whether new replicas may be placed on the node, even if it is down at the moment. */
    public boolean isUsable() {
        return mode == NodeMode.ACTIVE && session > 0;
    }

    public NodeInfo withState(NodeState next) {
        return with(profile, next, mode, configured);
    }

    public NodeInfo withMode(NodeMode next) {
        return with(profile, state, next, configured);
    }

    /** Overrides properties on behalf of an operator. An empty value removes a property. */
    public NodeInfo withProperties(SortedMap<String, String> changes) {
        TreeMap<String, String> all = new TreeMap<>(properties());
        TreeMap<String, String> own = new TreeMap<>(configured);
        changes.forEach((key, value) -> {
            own.putIfAbsent(key, all.getOrDefault(key, ""));
            own.remove(key, value);
            all.put(key, value);
        });
        all.values().removeIf(String::isEmpty);
        return with(profile.withProperties(all), state, mode, own);
    }

    /**
     * Applies the overrides of the previous process to this restarted node. The latest change wins:
     * an override ends when the node's own configuration of that property has changed.
     */
    public NodeInfo after(NodeInfo before) {
        TreeMap<String, String> kept = new TreeMap<>();
        before.configured.forEach((key, said) -> {
            if (said.equals(properties().getOrDefault(key, ""))) {
                kept.put(key, before.properties().getOrDefault(key, ""));
            }
        });
        return withProperties(kept);
    }

    private NodeInfo with(
            NodeProfile nextProfile,
            NodeState nextState,
            NodeMode nextMode,
            SortedMap<String, String> nextConfigured) {
        return new NodeInfo(
                id,
                nextProfile,
                storeId,
                session,
                incarnation,
                startedMs,
                nextState,
                nextMode,
                nextConfigured);
    }
}
