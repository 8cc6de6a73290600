package io.hadron.worker.http;

import io.hadron.plugin.Context;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;

/** The source {@code http}. */
public final class HttpSourceFactory implements SourceFactory {
    @Override
    public String name() {
        return "http";
    }

    @Override
    public Source open(Context context) {
        return new HttpSource(context);
    }
}
