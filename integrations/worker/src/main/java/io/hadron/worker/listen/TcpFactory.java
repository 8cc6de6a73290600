package io.hadron.worker.listen;

import io.hadron.plugin.Context;
import io.hadron.plugin.Listener;
import io.hadron.plugin.ListenerFactory;

/** The source {@code tcp}. */
public final class TcpFactory implements ListenerFactory {
    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public Listener open(Context context) {
        return new TcpListener(context);
    }
}
