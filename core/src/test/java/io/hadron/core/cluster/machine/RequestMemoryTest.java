package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ObjectRef;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
    private static MetadataState remember(MetadataState state, int changes) {
        MetadataEditor editor = new MetadataEditor(state, state.version() + 1);
        AppliedChange change =
                new AppliedChange(
                        ObjectRef.parse("Stream/shop/orders"),
                        AppliedChange.ChangeAction.CREATE,
                        1,
                        1);
        new RequestMemory(state, editor)
                .remember(
                        "request-" + editor.version(), 0, Collections.nCopies(changes, change), 0);
        return editor.state();
    }

    @Test
    void aLoadedStateForgetsTheSameRequestsAsALiveOne() {
        int half = CompletedRequest.MAX_REMEMBERED_CHANGES / 2;
        MetadataState live =
                remember(remember(remember(MetadataState.genesis(), 1), half), half - 1);
        live = remember(live, 1);

        for (MetadataState state :
                List.of(live, MetadataState.load(live.entries(), live.version()))) {
            assertThat(state.rememberedChanges()).isEqualTo(2 * half);
            assertThat(remember(state, 2).requests())
                    .extracting(request -> request.changes().size())
                    .containsExactly(half - 1, 1, 2);
        }
    }
}
