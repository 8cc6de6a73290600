package io.hadron.client.internal.net;

import io.hadron.client.HadronException.Outcome;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.Welcome;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The id of the cluster that this client belongs to, taken from the first node that answered.
 * Refuses nodes of other clusters, since an address may later lead to another cluster, for instance
 * after a machine was set up again. Any thread.
 */
final class KnownCluster {
    private final AtomicReference<String> id = new AtomicReference<>("");

    /** Adds the id to a HELLO: another secured cluster would send no WELCOME to check. */
    Hello nameIn(Hello hello) {
        return hello.toBuilder().setClusterId(Objects.requireNonNull(id.get())).build();
    }

    /**
     * Checks the cluster id in a node's WELCOME.
     *
     * @throws io.hadron.client.HadronException if the node belongs to another cluster
     */
    void check(Welcome welcome, String peer) {
        String told = welcome.getClusterId();
        if (told.isEmpty()) {
            return;
        }
        String known = id.compareAndExchange("", told);
        if (!known.isEmpty() && !known.equals(told)) {
            throw Failures.of(
                    ErrorCode.WRONG_CLUSTER,
                    Outcome.DEFINITE,
                    peer
                            + " now belongs to the cluster "
                            + told
                            + ", but this client is connected to the cluster "
                            + known);
        }
    }
}
