package io.hadron.server.api.calls;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.OwnedObjects;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits until the control groups of changed objects are established, so that a client can use a new
 * stream at once. The wait has a time limit, as the change itself is complete. {@link #changed} is
 * called on every change of the metadata.
 */
public final class ServingWaiter {
    private static final long PATIENCE_MS = 5_000;

    private final Supplier<MetadataView> metadata;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition news = lock.newCondition();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public ServingWaiter(Supplier<MetadataView> metadata) {
        this.metadata = metadata;
    }

    public MetadataView current() {
        return metadata.get();
    }

    /** The metadata has changed. Any thread. */
    public void changed() {
        lock.lock();
        try {
            news.signalAll();
        } finally {
            lock.unlock();
        }
        listeners.forEach(Runnable::run);
    }

    /** Runs the action, which must return at once, on every change. */
    public void onChange(Runnable action) {
        listeners.add(action);
    }

    /**
     * Waits until the objects serve.
     *
     * @param version of the metadata that first contained the change
     */
    public void await(List<ObjectRef> objects, long version) throws InterruptedException {
        awaitUntil(() ->
                metadata.get().version() >= version && objects.stream().allMatch(this::serves));
    }

    /**
     * Waits until the metadata show these nodes as down. Until then they would get new partitions.
     */
    public void awaitDown(Supplier<List<NodeId>> lost) throws InterruptedException {
        awaitUntil(() -> lost.get().stream().noneMatch(node -> isUp(metadata.get(), node)));
    }

    private void awaitUntil(BooleanSupplier done) throws InterruptedException {
        long left = TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS);
        lock.lockInterruptibly();
        try {
            while (left > 0 && !done.getAsBoolean()) {
                left = news.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean serves(ObjectRef ref) {
        MetadataView view = metadata.get();
        SchemaObject object = view.object(ref);
        return switch (object) {
            case null -> true;
            case SchemaObject.WorkInfo work ->
                    OwnedObjects.refs(work).stream().allMatch(this::serves);
            case SchemaObject.StreamInfo stream ->
                    established(view, ControlGroupKind.SPC, stream.id());
            case SchemaObject.GroupInfo group ->
                    established(view, ControlGroupKind.SCC, group.streamId());
            case SchemaObject.PipelineInfo pipeline ->
                    established(view, ControlGroupKind.SCC, pipeline.streamId());
            case SchemaObject _ -> true; // other kinds have no partitions
        };
    }

    private static boolean established(MetadataView view, ControlGroupKind kind, ObjectId stream) {
        return view.controlGroupsOf(kind, stream).stream()
                .allMatch(group -> group.isEstablished() || isAway(view, group));
    }

    /** A control group without a running replica is not worth the wait. */
    private static boolean isAway(MetadataView view, ControlGroup group) {
        return group.replicas().stream().noneMatch(node -> isUp(view, node));
    }

    private static boolean isUp(MetadataView view, NodeId id) {
        NodeInfo node = view.node(id);
        return node != null && node.isUp();
    }
}
