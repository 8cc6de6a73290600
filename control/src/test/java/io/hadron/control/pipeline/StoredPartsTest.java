package io.hadron.control.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredPartsTest {
    @Test
    void aSnapshotKeepsPartsUntilTheirRecordHasCome() {
        StoredPipelines follower = new StoredPipelines(_ -> {});
        ByteBuffer third = ByteBuffer.wrap(HexFormat.of().parseHex("7100000002ff"));
        assertThat(follower.claims(third)).isTrue();
        follower.replay(third, 12);
        assertThat(follower.neededFrom()).isEqualTo(10);

        // The next leader goes on without their record.
        follower.replay(ByteBuffer.wrap(PipelineLogCodec.encode(List.of(), List.of())), 14);
        assertThat(follower.neededFrom()).isEqualTo(Long.MAX_VALUE);
    }
}
