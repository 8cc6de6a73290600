package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Labels;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KafkaGroupCodecTest {
    @Test
    void commandAndEntrySurviveTheirBytes() {
        var config =
                new KafkaGroupConfig(
                        "any id: \u00e4", new Labels(new TreeMap<>(Map.of("a", "1", "b", ""))));
        var command = new MetadataCommand.ConfigureKafkaGroup(config);
        var entry = new StateEntry.KafkaGroupEntry(config);
        assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command))))
                .isEqualTo(command);
        assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
        assertThat(EntryCodec.key(entry.key())).startsWith(17);
    }
}
