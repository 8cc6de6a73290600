package io.hadron.kafkaplugin;

import io.hadron.plugin.Context;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;

/** The sink {@code kafka}. */
public final class KafkaSinkFactory implements SinkFactory {
    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public Sink open(Context context) {
        return new KafkaSink(context);
    }
}
