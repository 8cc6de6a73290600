package io.hadron.kafka.net;

import io.hadron.kafka.api.Route;
import io.hadron.kafka.api.Routes;
import io.hadron.kafka.auth.Login;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.FrameLayout;
import io.hadron.server.config.LimitsConfig;
import io.hadron.server.network.FirstBytes;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiKeys;

/** Judges a frame by its first bytes, before it gets any memory. Throws {@link RefusedFrame}. */
final class FrameRules {
    /** Length, key, version and correlation id. */
    static final int PREFIX_BYTES = 12;

    private static final int LOGIN_BYTES = 64 << 10;
    private static final int PRODUCE_ROOM = 1 << 20;

    private final Routes routes;
    private final int frameBytes;
    private final int produceBytes;

    FrameRules(LimitsConfig limits, Routes routes) {
        this.routes = routes;
        this.frameBytes = limits.maxFrame().toInt();
        this.produceBytes =
                Math.clamp(
                        limits.maxRecord().bytes() + PRODUCE_ROOM,
                        frameBytes,
                        (int) Math.min(limits.inbound().bytes(), Integer.MAX_VALUE));
    }

    /** Judges the first four bytes. */
    void checkLength(ByteBuffer prefix) {
        int length = prefix.getInt(0);
        if (length >= PREFIX_BYTES - Integer.BYTES && length <= produceBytes) {
            return;
        }
        byte[] first = new byte[Integer.BYTES];
        prefix.get(0, first);
        throw new RefusedFrame(
                FirstBytes.of(first) == FirstBytes.HTTP
                        ? "the client speaks HTTP, which the admin port serves"
                        : "a frame of "
                                + length
                                + " bytes is outside the limits (limits.maxFrame, limits.maxRecord)");
    }

    /** Judges the whole prefix. */
    Route<?> route(ByteBuffer prefix) {
        short id = prefix.getShort(4);
        short version = prefix.getShort(6);
        Route<?> route = ApiKeys.hasId(id) ? routes.find(ApiKeys.forId(id)) : null;
        if (route == null) {
            throw new RefusedFrame(
                    prefix.getInt(FrameLayout.KIND) == FrameKind.HELLO.number() << 24
                            ? "the client speaks Hadron's own protocol, which the broker port serves"
                            : "the request "
                                    + (ApiKeys.hasId(id)
                                            ? ApiKeys.forId(id).name
                                            : "with key " + id)
                                    + " is not offered");
        }
        if (!route.offers(version) && route.key() != ApiKeys.API_VERSIONS) {
            throw new RefusedFrame(
                    route.key().name
                            + " is offered in the versions "
                            + route.oldest()
                            + " to "
                            + route.latest()
                            + ", not "
                            + version);
        }
        return sized(route, prefix.getInt(0));
    }

    /** Judges the length of a token that comes without a header. */
    Route<?> bareToken(ByteBuffer prefix) {
        return sized(
                Objects.requireNonNull(routes.find(ApiKeys.SASL_AUTHENTICATE)), prefix.getInt(0));
    }

    private Route<?> sized(Route<?> route, int length) {
        boolean login = Login.precedes(route.key());
        int limit =
                login ? LOGIN_BYTES : route.key() == ApiKeys.PRODUCE ? produceBytes : frameBytes;
        if (length < 0 || length > limit) {
            throw new RefusedFrame(
                    route.key().name
                            + " has "
                            + length
                            + " bytes, and the limit is "
                            + limit
                            + (login ? "" : " (limits.maxFrame)"));
        }
        return route;
    }
}
