package io.hadron.worker.http;

import io.hadron.plugin.Context;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;

/** The sink {@code webhook}. */
public final class WebhookFactory implements SinkFactory {
    @Override
    public String name() {
        return "webhook";
    }

    @Override
    public Sink open(Context context) {
        return new Webhook(context);
    }
}
