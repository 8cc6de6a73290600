package io.hadron.aws;

import io.hadron.plugin.Context;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;

/** The sink {@code sqs}. */
public final class SqsSinkFactory implements SinkFactory {
    @Override
    public String name() {
        return "sqs";
    }

    @Override
    public Sink open(Context context) {
        return new SqsSink(context);
    }
}
