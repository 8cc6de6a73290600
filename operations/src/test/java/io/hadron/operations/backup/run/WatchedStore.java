package io.hadron.operations.backup.run;

import io.hadron.objectstore.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** A store that runs a hook before each change. The hook may act on the cluster, or fail. */
record WatchedStore(ObjectStore store, Hook hook) implements ObjectStore {
    interface Hook {
        void before(String file) throws IOException;
    }

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public List<ObjectStore.Entry> list() throws IOException {
        return store.list();
    }

    @Override
    public InputStream read(String name, long position, long length) throws IOException {
        return store.read(name, position, length);
    }

    @Override
    public ObjectStore.Upload create(String name) throws IOException {
        hook.before(name);
        return store.create(name);
    }

    @Override
    public void delete(String name) throws IOException {
        hook.before(name);
        store.delete(name);
    }

    @Override
    public void lock() throws IOException {
        store.lock();
    }

    @Override
    public void close() {
        store.close();
    }
}
