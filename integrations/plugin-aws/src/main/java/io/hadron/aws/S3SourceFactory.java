package io.hadron.aws;

import io.hadron.plugin.Context;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;

/** The source {@code s3}. */
public final class S3SourceFactory implements SourceFactory {
    @Override
    public String name() {
        return "s3";
    }

    @Override
    public Source open(Context context) {
        return context.files(new S3Store(context));
    }
}
