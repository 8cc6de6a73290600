package io.hadron.worker.file;

import io.hadron.plugin.Context;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;

/** The source {@code directory}. */
public final class DirectoryFactory implements SourceFactory {
    @Override
    public String name() {
        return "directory";
    }

    @Override
    public Source open(Context context) {
        return new FileSource(context, new Directory(context));
    }
}
