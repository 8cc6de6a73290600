package io.hadron.server.network;

import io.hadron.control.session.Failures;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.quota.Seat;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of the node's limits that one connection holds for its team. One event loop, but calls
 * end on any thread.
 */
final class ClientShare {
    /** Requests and channels are counted in steps, so that most requests touch nothing shared. */
    private static final int STEP = 8;

    private final NetworkContext context;
    private final Seat seat;
    private final InboundBudget.Account account;
    private final Shares calls;

    /** By correlation: the heap for a decoded header, until its request is answered. */
    private final Map<Long, Long> headers = new HashMap<>();

    private Team caller = Team.UNLIMITED;
    private int counted;

    ClientShare(NetworkContext context, @Nullable SocketAddress client) {
        this.context = context;
        this.seat = new Seat(context.seats(), "connections (limits.maxConnections)", client);
        this.account = context.budget().open(context.limits().inboundBytes());
        this.calls = context.calls();
        account.join(seat.team());
    }

    InboundBudget.Account account() {
        return account;
    }

    /** Any thread. */
    Team team() {
        return seat.team();
    }

    /** Counts a new connection for its address. Returns the refusal, or null. */
    @Nullable String enter() {
        return reported(seat.enter());
    }

    private @Nullable String reported(@Nullable String refusal) {
        if (refusal != null) {
            context.warnOfFullShare(refusal);
        }
        return refusal;
    }

    /** Counts the connection for its caller's team. Returns the refusal, or null. */
    synchronized @Nullable String join(Team team) {
        String refusal = reported(seat.join(team));
        if (refusal == null) {
            account.join(team);
            calls.move(caller, team, counted);
            caller = team;
        }
        return refusal;
    }

    /**
     * Makes room for one request beside the open requests and channels. Returns the refusal, or
     * null.
     */
    synchronized @Nullable String beginCall(int open) {
        if (open >= counted + STEP && !caller.equals(Team.UNLIMITED)) {
            if (!calls.tryTake(caller, STEP)) {
                return calls.refusal(caller, "open requests and channels");
            }
            counted += STEP;
        }
        return null;
    }

    /** Takes the heap for decoding the header of a request. Returns the refusal, or null. */
    synchronized @Nullable Failure takeHeap(long correlation, long bytes) {
        if (bytes <= HeaderHeap.FREE_BYTES) {
            return null;
        }
        Shares heap = context.headers();
        if (heap.tryTake(caller, bytes)) {
            headers.merge(correlation, bytes, Long::sum);
            return null;
        }
        if (Shares.allows(caller, bytes, bytes, heap.limit())) {
            return Failures.builder(
                            ErrorCode.OVERLOADED,
                            heap.refusal(caller, "bytes of heap for requests"))
                    .setAdvice("Send fewer large requests at a time, or raise HADRON_HEAP.")
                    .build();
        }
        String message =
                "the request has too many fields: they need %s MiB of heap, and the node has %s MiB for all requests"
                        .formatted(Math.ceilDiv(bytes, 1L << 20), heap.limit() >> 20);
        return Failures.builder(ErrorCode.FRAME_TOO_LARGE, message)
                .setAdvice("Send it in parts, or raise HADRON_HEAP.")
                .build();
    }

    /** A response or an error was written. */
    synchronized void answered(long correlation, int open) {
        Long heap = headers.isEmpty() ? null : headers.remove(correlation);
        if (heap != null) {
            context.headers().give(caller, heap);
        }
        if (counted > 0 && open <= counted - STEP) {
            counted -= STEP;
            calls.give(caller, STEP);
        }
    }

    synchronized void leave() {
        seat.leave();
        calls.give(caller, counted);
        counted = 0;
        headers.values().forEach(bytes -> context.headers().give(caller, bytes));
        headers.clear();
        caller = Team.UNLIMITED;
    }
}
