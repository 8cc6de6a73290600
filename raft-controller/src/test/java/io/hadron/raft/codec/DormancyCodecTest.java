package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.DormancyCommand.Idle;
import io.hadron.core.cluster.DormancyCommand.MarkDormant;
import io.hadron.core.cluster.DormancyCommand.Wake;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class DormancyCodecTest {
    private static final NodeId NODE = new NodeId(2);
    private static final ControlGroupId GROUP = new ControlGroupId(7);

    @Test
    void commandsAndMarksSurviveTheirBytes() {
        for (long dueMs : List.of(0L, 1_800_000_000_000L, DormantMark.NEVER)) {
            for (MetadataCommand command :
                    List.of(
                            new MarkDormant(NODE, 3, 4, List.of(new Idle(GROUP, 5, 6, 8, dueMs))),
                            new Wake(List.of(GROUP)))) {
                assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command))))
                        .isEqualTo(command);
            }
            StateEntry entry =
                    new StateEntry.ControlGroupEntry(
                            ControlGroup.created(
                                            GROUP,
                                            ControlGroupKind.SPC,
                                            new ObjectId(6),
                                            0,
                                            List.of(NODE))
                                    .established()
                                    .withDormant(new DormantMark(3, 6, dueMs)));
            assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
        }
    }
}
