package io.hadron.client.internal.publish;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Interceptor;
import io.hadron.client.ReceiptCallback;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event after all interceptors. It passes its result on to their observers, and then to the
 * caller.
 */
public final class InterceptedEvent implements ReceiptCallback {
    private static final Logger LOG = LoggerFactory.getLogger(InterceptedEvent.class);

    private final List<ReceiptCallback> observers = new ArrayList<>(2);
    private final @Nullable ReceiptCallback caller;
    private Event event;

    public InterceptedEvent(Event event, @Nullable ReceiptCallback caller) {
        this.event = event;
        this.caller = caller;
    }

    /**
     * Returns the event to publish. If this call or the publishing throws, call {@link #refused}.
     */
    public Event through(List<Interceptor> interceptors, String stream) {
        for (Interceptor interceptor : interceptors) {
            Interceptor.Publication next = interceptor.publishing(stream, event);
            event = next.event();
            if (next.observer() != null) {
                observers.add(next.observer());
            }
        }
        return event;
    }

    /** Tells only the observers, since the caller gets the exception. */
    public void refused(RuntimeException problem) {
        HadronException error =
                problem instanceof HadronException known
                        ? known
                        : HadronException.of(
                                Fault.of(ErrorCode.INVALID_REQUEST, problem.toString()), problem);
        tell(observer -> observer.failed(error));
    }

    @Override
    public void published(int partition, long offset, boolean duplicate) {
        tell(observer -> observer.published(partition, offset, duplicate));
        if (caller != null) {
            caller.published(partition, offset, duplicate);
        }
    }

    @Override
    public void failed(HadronException error) {
        refused(error);
        if (caller != null) {
            caller.failed(error);
        }
    }

    private void tell(Consumer<ReceiptCallback> result) {
        for (ReceiptCallback observer : observers) {
            try {
                result.accept(observer);
            } catch (RuntimeException e) {
                LOG.warn("an interceptor failed", e);
            }
        }
    }
}
