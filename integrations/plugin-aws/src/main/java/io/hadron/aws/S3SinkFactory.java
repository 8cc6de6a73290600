package io.hadron.aws;

import io.hadron.plugin.Context;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;

/** The sink {@code s3}. */
public final class S3SinkFactory implements SinkFactory {
    @Override
    public String name() {
        return "s3";
    }

    @Override
    public Sink open(Context context) {
        return new S3Sink(context);
    }
}
