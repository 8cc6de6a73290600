package io.hadron.control.node;

import static io.hadron.control.node.TestNode.OTHER;
import static io.hadron.control.node.TestNode.SELF;
import static io.hadron.control.node.TestNode.apply;
import static io.hadron.control.node.TestNode.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.PeerPort;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.ThreadedShard;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Tombstone;
import io.hadron.storage.StoreOp;
import io.hadron.storage.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a node opens, tells and deletes, and from when on. */
class ReplicaDirectorTest {

    private static final byte[] KEY = {'x', 'y'};

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();

    private final MemoryStore store = TestNode.store(defects);
    private final ThreadedShard shard = new ThreadedShard("director", store, 1 << 20, defects::add);
    private final Partitions partitions = new Partitions();
    private final ReplicaDirector director =
            TestNode.director(shard, partitions, PeerPort.NONE, BackgroundPace.DEFAULT);
    private MetadataState state = MetadataState.genesis();
    private List<MetadataEvent> events = List.of();

    @BeforeEach
    void begin() {
        shard.start();
        shard.execute(this::pump);
        run(started(SELF, 1));
        run(started(OTHER, 1));
        run(
                apply(
                        "a",
                        new DesiredObject(
                                "default", Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE),
                        stream(1 << 20),
                        new DesiredObject(
                                QualifiedName.parse("default/billing"),
                                Labels.NONE,
                                GroupSpec.of(new ObjectName("orders")),
                                Origin.NONE)));
    }

    @AfterEach
    void end() throws InterruptedException {
        shard.close();

        assertThat(defects).isEmpty();
    }

    private void pump() {
        store.runPending();
        shard.schedule(1, this::pump);
    }

    private static DesiredObject stream(long maxRecord) {
        return new DesiredObject(
                QualifiedName.parse("default/orders"),
                Labels.NONE,
                new StreamSpec(
                        StreamType.STANDARD, 1, 2, Retention.UNLIMITED, new DataSize(maxRecord)),
                Origin.NONE);
    }

    private void run(MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        state = transition.state();
        events = transition.events();
    }

    private void register(long session) {
        director.expect(session);
        run(started(SELF, session));
        director.onEvents(state, events);
        assertThat(director.isRegistered()).isTrue();
    }

    private ControlGroup group(ControlGroupKind kind) {
        return Objects.requireNonNull(
                state.controlGroup(
                        kind,
                        Objects.requireNonNull(state.stream(QualifiedName.parse("default/orders")))
                                .id(),
                        0));
    }

    private long id(ControlGroupKind kind) {
        return group(kind).id().value();
    }

    /** The state, with other control groups. */
    private MetadataState with(UnaryOperator<ControlGroup> change) {
        List<StateEntry> entries = new ArrayList<>();
        for (StateEntry entry : state.entries()) {
            entries.add(
                    entry instanceof StateEntry.ControlGroupEntry(ControlGroup group)
                            ? new StateEntry.ControlGroupEntry(change.apply(group))
                            : entry);
        }
        return MetadataState.load(entries, state.version());
    }

    private static ControlGroup moved(
            ControlGroup group, List<NodeId> established, List<NodeId> leaving) {
        return new ControlGroup(
                group.id(),
                group.kind(),
                group.stream(),
                group.partition(),
                List.of(OTHER),
                OTHER,
                9,
                8,
                established,
                List.of(),
                List.of(),
                leaving,
                List.of(),
                null,
                0,
                null,
                List.of());
    }

    private <T> T ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        shard.execute(() -> {
            try {
                answer.complete(question.get());
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer.orTimeout(30, TimeUnit.SECONDS).join();
    }

    private void store(long group) {
        CompletableFuture<Boolean> stored = new CompletableFuture<>();
        shard.execute(() ->
                shard.write(new StoreOp.PutState(group, KEY, KEY), () -> stored.complete(true)));
        stored.orTimeout(30, TimeUnit.SECONDS).join();
    }

    private boolean isStored(long group) {
        return ask(() -> store.getState(group, KEY) != null);
    }

    private @Nullable ReplicaLog log(ControlGroupKind kind) {
        long id = id(kind);
        return ask(() -> partitions.log(id));
    }

    @Test
    void nothingIsToldBeforeTheProcessIsRegistered() {
        director.onOpened(state);
        run(started(OTHER, 2));
        director.onEvents(state, events);
        director.onReplaced(state);
        assertThat(director.isRegistered()).isFalse();
        assertThat(log(ControlGroupKind.SPC)).isNull();
        register(2);
        for (ControlGroupKind kind : ControlGroupKind.values()) {
            ReplicaLog log = log(kind);
            assertThat(log).isNotNull();
            assertThat(ask(log::term)).isEqualTo(group(kind).term());
        }
    }

    @Test
    void whatWasToBeDeletedOnceAndIsHeldAgainStays() {
        store(id(ControlGroupKind.SPC));
        director.onOpened(with(group -> moved(group, List.of(OTHER), List.of(SELF))));
        register(2);
        assertThat(log(ControlGroupKind.SPC)).isNotNull();
        assertThat(isStored(id(ControlGroupKind.SPC))).isTrue();
    }

    @Test
    void aPartitionStaysUntilItsConsumerControllerMayGo() {
        register(2);
        store(id(ControlGroupKind.SPC));
        MetadataState between =
                with(group ->
                        group.kind() == ControlGroupKind.SPC
                                ? moved(group, List.of(OTHER), List.of(SELF))
                                : moved(group, List.of(SELF, OTHER), List.of()));
        director.onEvents(between, List.of(left(ControlGroupKind.SPC)));
        assertThat(log(ControlGroupKind.SCC)).isNotNull();
        assertThat(isStored(id(ControlGroupKind.SPC))).isTrue();
        MetadataState after = with(group -> moved(group, List.of(OTHER), List.of(SELF)));
        director.onEvents(after, List.of(left(ControlGroupKind.SCC)));
        assertThat(log(ControlGroupKind.SCC)).isNull();
        assertThat(log(ControlGroupKind.SPC)).isNull();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (isStored(id(ControlGroupKind.SPC))) {
            assertThat(System.nanoTime()).isLessThan(deadline);
        }
    }

    private MetadataEvent left(ControlGroupKind kind) {
        ControlGroup group = group(kind);
        return new MetadataEvent.ReplicasLeft(
                List.of(new Tombstone.Purge(group.stream(), group.id(), SELF)));
    }

    @Test
    void aStateThatWasTakenOverAsAWholeBringsDefinitionsToo() {
        register(2);
        run(apply("b", stream(2 << 20)));
        director.onReplaced(state);
        StreamController partition = ask(() -> partitions.partition(id(ControlGroupKind.SPC)));
        assertThat(partition).isNotNull();
        assertThat(ask(partition::maxRecordBytes)).isEqualTo(2 << 20);
    }
}
