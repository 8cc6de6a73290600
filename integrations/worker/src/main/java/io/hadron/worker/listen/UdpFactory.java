package io.hadron.worker.listen;

import io.hadron.plugin.Context;
import io.hadron.plugin.Listener;
import io.hadron.plugin.ListenerFactory;

/** The source {@code udp}. */
public final class UdpFactory implements ListenerFactory {
    @Override
    public String name() {
        return "udp";
    }

    @Override
    public Listener open(Context context) {
        return new UdpListener(context);
    }
}
