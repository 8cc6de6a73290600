package io.hadron.server.quota;

import io.hadron.control.session.Payload;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Decides when one channel, or one fetch, may send records. Thread-safe. */
public final class Gate {
    private final ConnectionQuota connection;
    private final BooleanSupplier open;
    private final boolean causesOutputs;
    private @Nullable Runnable waiting;
    private boolean hasTurn;

    /**
     * @param open must take no lock
     * @param causesOutputs the pushes are tasks or questions. They also wait until earlier results
     *     are paid for, since a delay of the results would cost attempts
     */
    public Gate(ConnectionQuota connection, BooleanSupplier open, boolean causesOutputs) {
        this.connection = connection;
        this.open = open;
        this.causesOutputs = causesOutputs;
    }

    /** See {@link io.hadron.control.session.Feed#quotaBytes}. */
    public long allowance(Runnable again) {
        return connection.isLimited() ? limitedAllowance(again) : Long.MAX_VALUE;
    }

    private synchronized long limitedAllowance(Runnable again) {
        Account account = connection.consuming();
        if (waiting != null) {
            waiting = again;
        } else if (causesOutputs && connection.publishes.owesOutputs()) {
            waiting = again;
            connection.publishWaits();
            connection.quotas.ticker.add(this::awaitOutputs);
        } else if (account == null) {
            return Long.MAX_VALUE;
        } else if (hasTurn || account.consume.balance() >= 0) {
            return account.turnBytes();
        } else {
            waiting = again;
            connection.gateWaits();
            account.await(this);
        }
        return 0;
    }

    /** Charges the batches. Call before they are handed on. */
    public void charge(List<Payload> batches) {
        if (connection.isLimited()) {
            charge(bytesOf(batches));
        }
    }

    synchronized void charge(long bytes) {
        hasTurn = false;
        Account account = connection.consuming();
        if (account != null) {
            account.consume.charge(bytes);
        }
    }

    static long bytesOf(List<Payload> batches) {
        long bytes = 0;
        for (Payload batch : batches) {
            bytes += batch.size();
        }
        return bytes;
    }

    public boolean isOpen() {
        return !connection.isClosed() && open.getAsBoolean();
    }

    boolean needsTurnOf(Account account) {
        return isOpen() && account.equals(connection.consuming());
    }

    private boolean awaitOutputs() {
        boolean owes = isOpen() && connection.publishes.owesOutputs();
        if (!owes) {
            wake(false);
        }
        return owes;
    }

    /** The turn lasts until the next push, even if another channel makes a new debt meanwhile. */
    void giveTurn() {
        connection.gateGoesOn();
        wake(true);
    }

    private void wake(boolean turn) {
        Runnable action;
        synchronized (this) {
            action = waiting;
            waiting = null;
            hasTurn |= turn;
        }
        if (action != null) {
            action.run();
        }
    }
}
