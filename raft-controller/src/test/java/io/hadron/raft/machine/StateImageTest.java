package io.hadron.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.AccessState;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.raft.codec.EntryCodec;
import io.hadron.raft.controller.AccessWishes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

class StateImageTest {
    @Test
    void anImageCarriesEverythingOnAccess() {
        List<MetadataCommand> commands =
                new ArrayList<>(
                        List.of(
                                AccessWishes.nodeStarted(),
                                AccessWishes.raise(FeatureLevel.ACCESS)));
        commands.addAll(AccessWishes.history());
        MetadataState state = MetadataState.genesis();
        for (MetadataCommand command : commands) {
            state = MetadataMachine.apply(state, state.version() + 1, command).state();
        }
        List<StateEntry> entries =
                StateImage.chunks(state, TermIndex.valueOf(1, state.version())).stream()
                        .flatMap(chunk ->
                                StateImage.decode(ByteBuffer.wrap(chunk)).entries().stream())
                        .map(EntryCodec::decode)
                        .toList();
        assertThat(facts(MetadataState.load(entries.reversed(), state.version()).access()))
                .isEqualTo(facts(state.access()));
    }

    private static List<Object> facts(AccessState access) {
        List<Object> facts =
                new ArrayList<>(
                        List.of(
                                access.version(),
                                access.required(),
                                access.credentialBytes(),
                                access.securitySession(new NodeId(1))));
        Stream.of(
                        access.roles(),
                        access.issuers(),
                        access.users(),
                        access.tokens(),
                        access.sessions(),
                        access.revoked(true),
                        access.revoked(false))
                .forEach(facts::addAll);
        return facts;
    }
}
