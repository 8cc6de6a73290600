package io.hadron.gateway.caller;

import io.hadron.client.HadronClient;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.GatewayAccess;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.Grant;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.Refusal;
import java.util.HexFormat;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Authenticates requests, and leases the clients of their callers. Thread-safe. */
public final class Callers implements AutoCloseable {
    private static final String BEARER = "Bearer ";
    private static final long SWEEP_MS = 500;

    private final GatewayAccess access;
    private final Cookie session;
    private final ClusterClients clients;
    private final HadronClient nodeClient;
    private final ClientPool pool = new ClientPool(System::nanoTime);
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("http-callers").daemon().factory());

    public Callers(GatewayHost host) {
        this.access = host.access();
        this.session = Cookie.session(host);
        this.clients = new ClusterClients(host);
        this.nodeClient = clients.forNode();
        var _ =
                timer.scheduleWithFixedDelay(
                        pool::sweep, SWEEP_MS, SWEEP_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Checks the bearer token, or else the session cookie. Reads no body. May block.
     *
     * @throws HadronException if the credential is refused or cannot be checked, or no client is
     *     free
     */
    public Caller authenticate(HttpExchange request) {
        String bearer = bearerOf(request);
        return authenticate(request, bearer == null ? session.valueIn(request) : bearer);
    }

    /** Checks a token that is not in the request's headers yet. */
    public Caller authenticate(HttpExchange request, String token) {
        Caller known = pool.find(key(request, token));
        if (known != null) {
            return known;
        }
        Grant grant = admit(request, token);
        // Wrong tokens that the mode tolerates must not each take a client.
        String valid = grant.isAnonymous() ? "" : token;
        return pool.lease(
                key(request, valid),
                GatewayAccess.addressOf(request),
                grant,
                address -> clients.forCaller(valid, address));
    }

    /** Returns null for other schemes too, such as the Basic login of a proxy. */
    public static @Nullable String bearerOf(HttpExchange request) {
        String header = request.header("Authorization");
        if (header == null || !(header + " ").regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return null;
        }
        // A token from a file may begin with the bytes of a byte-order mark.
        return header.substring(BEARER.length() - 1).replace("\u00ef\u00bb\u00bf", "").strip();
    }

    private Grant admit(HttpExchange request, String token) {
        try {
            return access.admit(request, token);
        } catch (Refusal refusal) {
            if (refusal.code() != ErrorCode.UNAUTHORIZED) {
                throw Refusals.of(refusal);
            }
            throw Refusals.notSignedIn(refusal);
        }
    }

    private static ClientPool.Key key(HttpExchange request, String token) {
        return new ClientPool.Key(
                HexFormat.of().formatHex(AccessTokens.hash(token)),
                request.client().getAddress().getHostAddress(),
                request.isTls());
    }

    /** Returns the node's own client, for the topics below {@code _hadron}. Never close it. */
    public HadronClient nodeClient() {
        return nodeClient;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        try (clients;
                nodeClient) {
            pool.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
