package io.hadron.server.request;

import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Closed;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.server.session.Request;
import io.hadron.server.session.RequestHandler;
import io.hadron.server.session.Session;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes each request to its handler, and answers failures with ERROR frames. Called on event
 * loops.
 */
public final class Dispatcher implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final int MAX_WAITING = 256;

    private final Map<Method, Route.Handler> handlers = new EnumMap<>(Method.class);
    private final LargeBatchJudge largeBatches;
    private final Executor virtualThreads;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final Map<Long, Channels> sessions = new ConcurrentHashMap<>();

    /** See {@link RequestHandler#judgeLarge}. */
    @FunctionalInterface
    interface LargeBatchJudge {
        @Nullable Failure judge(long group, int batchBytes);
    }

    /**
     * Takes the table of requests.
     *
     * @throws IllegalStateException unless the table has exactly one row for each method
     */
    Dispatcher(List<Route> routes, LargeBatchJudge largeBatches, Executor virtualThreads) {
        for (Route route : routes) {
            if (handlers.put(route.method(), route.handler()) != null) {
                throw new IllegalStateException("two handlers for requests " + route.method());
            }
        }
        for (Method method : Method.values()) {
            if (!handlers.containsKey(method)) {
                throw new IllegalStateException("no handler for requests " + method);
            }
        }
        this.largeBatches = largeBatches;
        this.virtualThreads = virtualThreads;
    }

    @Override
    public void opened(Session session) {
        sessions.put(session.id(), new Channels());
    }

    @Override
    public void closed(Session session) {
        Channels channels = sessions.remove(session.id());
        if (channels != null) {
            channels.closeAll();
        }
    }

    @Override
    public @Nullable Failure judgeLarge(long group, int batchBytes) {
        return largeBatches.judge(group, batchBytes);
    }

    @Override
    public void handle(Request request) {
        boolean handedOn = false;
        try {
            handedOn = route(request);
        } catch (RequestFailure e) {
            fail(request, e.failure());
        } catch (FrameException e) {
            fail(
                    request,
                    Failures.of(
                            ErrorCode.INVALID_REQUEST, request.method() + ": " + e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error(
                    "request {} of {} met a defect",
                    request.method(),
                    request.session().remoteAddress(),
                    e);
            fail(request, Failures.of(ErrorCode.INTERNAL, request.method() + ": " + e));
        } finally {
            if (!handedOn) {
                request.release();
            }
        }
    }

    /** Calls the request's handler. Returns whether the handler has taken the request over. */
    private boolean route(Request request) throws RequestFailure, FrameException {
        Channels channels = sessions.get(request.session().id());
        if (channels == null) {
            return false; // the session has just closed: there is no client to answer
        }
        return switch (Objects.requireNonNull(handlers.get(request.method()))) {
            case Route.AtOnce(Route.LoopCall call) -> {
                call.handle(request, channels);
                yield false;
            }
            case Route.TakingOver(Route.LoopCall call) -> {
                call.handle(request, channels);
                yield true;
            }
            case Route.Blocking(Route.WaitingCall call) -> {
                mayWait(request, call);
                yield true;
            }
        };
    }

    private void mayWait(Request request, Route.WaitingCall call) {
        if (!waiting.tryAcquire()) {
            request.release();
            fail(
                    request,
                    Failures.of(
                            ErrorCode.OVERLOADED,
                            MAX_WAITING + " requests of this kind are under way"));
            return;
        }
        virtualThreads.execute(() -> {
            try {
                request.respond(call.answer(request));
            } catch (RequestFailure e) {
                fail(request, e.failure());
            } catch (FrameException e) {
                fail(
                        request,
                        Failures.of(
                                ErrorCode.INVALID_REQUEST,
                                request.method() + ": " + e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                // The request may have changed something already.
                fail(
                        request,
                        Failures.builder(ErrorCode.SHUTTING_DOWN, "the node is stopping")
                                .setOutcome(Outcome.UNKNOWN)
                                .build());
            } catch (RuntimeException e) {
                LOG.error("request {} met a defect", request.method(), e);
                fail(request, Failures.of(ErrorCode.INTERNAL, request.method() + ": " + e));
            } finally {
                waiting.release();
                request.release();
            }
        });
    }

    private void fail(Request request, Failure failure) {
        request.session().fail(request.method(), request.correlation(), failure);
    }

    @Override
    public void credit(Session session, long channel, Credit credit) {
        Channels channels = sessions.get(session.id());
        Channels.Channel open = channels == null ? null : channels.get(channel);
        if (open != null) {
            open.grant(credit);
        }
    }

    @Override
    public void closeChannel(Session session, long channel) {
        Channels channels = sessions.get(session.id());
        Channels.Channel open = channels == null ? null : channels.remove(channel);
        Runnable answer =
                () ->
                        session.respond(
                                Method.CLOSE, channel, Closed.getDefaultInstance(), List.of());
        if (open == null) {
            answer.run();
        } else {
            open.close(false, answer);
        }
    }
}
