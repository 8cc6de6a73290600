package io.hadron.gateway;

import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.server.gateway.GatewayHost;
import java.time.Duration;
import java.time.Instant;

/** The route that only a node on virtual time has. */
final class ClockRoute {
    private static final Duration LONGEST = Duration.ofDays(3_650);
    private static final Param<Duration> BY =
            Param.duration("by", LONGEST, "The time to skip, such as 7d.");

    private final GatewayHost.SkippingClock clock;

    /**
     * @param now the virtual time afterwards
     */
    record Advanced(Instant now) {}

    ClockRoute(GatewayHost.SkippingClock clock) {
        this.clock = clock;
    }

    Route route() {
        return Route.post(
                        "/clock/advance",
                        "Skip virtual time, and wait for the handlers of all that comes due.")
                .params(BY)
                .answers(
                        Advanced.class,
                        request -> {
                            if (!request.has(BY)) {
                                throw OperationFailure.usage(
                                        "the parameter by is missing",
                                        "Give a time such as by=7d.");
                            }
                            clock.advance(request.get(BY));
                            return HttpAnswer.json(new Advanced(clock.instant()));
                        });
    }
}
