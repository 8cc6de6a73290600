package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.server.api.Shop;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.UserData;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ErasureScopeTest {
    private final MetadataView view =
            Shop.apply(
                    Shop.STATE,
                    """
                    kind: Group
                    metadata: {name: counting}
                    spec: {stream: stock}
                    """);
    private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), _ -> {});
    private final ErasureScope scope = new ErasureScope(view, store);

    private long consumers(String stream) {
        ObjectId id =
                Objects.requireNonNull(view.object(new ObjectRef(Kind.STREAM, "shop", stream)))
                        .id();
        return view.controlGroupsOf(ControlGroupKind.SCC, id).getFirst().id().value();
    }

    @Test
    void recordsPipelinesAndDeletedStreamsAreErased() {
        assertThat(scope.of(Shop.partition("orders", 0))).isEqualTo(UserData.LOG);
        assertThat(scope.of(consumers("orders"))).isEqualTo(UserData.LOG_AND_STATE);
        assertThat(scope.of(view.nextId())).isEqualTo(UserData.LOG_AND_STATE);
    }

    @Test
    void acksAreNotErasedUnlessAPipelineHasSharedTheirLog() {
        long log = consumers("stock");
        assertThat(scope.of(log)).isEqualTo(UserData.NONE);

        byte[] chunk = {'c', 'p', 0, 0, 0, 0};
        store.submit(new StoreWrite(List.of(new StoreOp.PutState(log, chunk, chunk)), () -> {}));
        store.runPending();
        assertThat(scope.of(log)).isEqualTo(UserData.LOG_AND_STATE);
    }
}
