package io.hadron.worker;

import io.hadron.client.HadronClient;
import io.hadron.operations.work.Document;
import io.hadron.plugin.Context;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.Source;
import io.hadron.plugin.Start;
import io.hadron.worker.context.Scope;
import io.hadron.worker.context.Site;
import io.hadron.worker.file.FileSource;
import io.hadron.worker.host.Opener;
import java.util.List;

/** Connects each kind of document with its code. */
@SuppressWarnings("UnusedVariable")
final class Types implements Opener, Site.Parts, AutoCloseable {
    Types(HadronClient client, WorkerOptions options) {}

    void update(List<Document> documents) {}

    @Override
    public Opened open(Scope scope) throws Exception {
        throw new Refusal(new Fatal("This worker has no code for the document."));
    }

    @Override
    public Site.Permit permit(Scope scope) {
        return () -> {};
    }

    @Override
    public Start start(Document document) {
        return Start.FIRST;
    }

    @Override
    public Source files(Context context, FileStore store) {
        return new FileSource(context, store);
    }

    @Override
    public void close() {}
}
