package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.AccessEntry;
import io.hadron.core.cluster.state.AccessEntry.LatchEntry;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.raft.controller.AccessWishes;
import io.hadron.raft.controller.Wishes;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessCodecTest {
    private static final HexFormat HEX = HexFormat.of();

    /** Released nodes have written these bytes, so no line may change. */
    private static final Path PINNED = Path.of("src/test/resources/access-bytes.txt");

    private MetadataState state = MetadataState.genesis();

    @Test
    void everyCommandAndEntryReadsBackFromItsPinnedBytes() throws Exception {
        run(AccessWishes.nodeStarted());
        run(AccessWishes.raise(FeatureLevel.ACCESS));
        List<StateEntry> before = state.entries();
        List<String> lines = new ArrayList<>();
        List<Class<?>> seen = new ArrayList<>();
        for (MetadataCommand command : AccessWishes.history()) {
            byte[] bytes = CommandCodec.encode(command);
            assertThat(CommandCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(command);
            run(command);
            seen.add(command.getClass());
            lines.add(command.getClass().getSimpleName() + " " + HEX.formatHex(bytes));
        }
        List<StateEntry> entries = state.entries();
        entries.removeAll(before);
        entries.add(new LatchEntry(false, true, 30));
        for (StateEntry entry : entries) {
            byte[] bytes = EntryCodec.encode(entry);
            assertThat(EntryCodec.decode(bytes)).isEqualTo(entry);
            seen.add(entry.getClass());
            lines.add(
                    entry.key().table().number()
                            + "/"
                            + entry.key().key()
                            + " "
                            + HEX.formatHex(bytes));
        }
        assertThat(seen)
                .contains(AccessCommand.class.getPermittedSubclasses())
                .contains(AccessEntry.class.getPermittedSubclasses());
        assertThat(lines).isEqualTo(Files.readAllLines(PINNED));
    }

    @Test
    void belowTheLevelEntriesAndFingerprintsAreThoseOfOlderBuilds() {
        run(AccessWishes.nodeStarted());
        run(AccessWishes.raise(FeatureLevel.ACCESS - 1));
        run(Wishes.apply("a", Wishes.namespace("a")));
        run(Wishes.apply("", Wishes.namespace("b")));
        run(Wishes.apply("c", Wishes.namespace("c")));
        assertThat(state.requests())
                .hasSize(2)
                .allMatch(done -> done.timeMs() == 0 && done.previous() == 0);
        assertThat(state.entries())
                .noneMatch(AccessEntry.class::isInstance)
                .asString()
                .doesNotContain("RoleInfo");
        assertThat(Wishes.namespace("a"))
                .hasToString(
                        "DesiredNamespace[name=a, labels="
                                + Labels.NONE
                                + ", origin="
                                + Origin.NONE
                                + "]");
    }

    private void run(MetadataCommand command) {
        Transition next = MetadataMachine.apply(state, state.version() + 1, command);
        assertThat(next.outcome()).isNotInstanceOf(MetadataOutcome.Rejected.class);
        state = next.state();
    }
}
