package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.wire.JoinAnswer;
import io.hadron.proto.wire.JoinBody;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SecurityFitTest {
    private final MetadataView oldLevel =
            MetadataMachine.apply(
                            MetadataState.genesis(),
                            5,
                            new NodeStarted(
                                    new UUID(1, 1), new NodeId(1), "one:1", new UUID(2, 1), 1, 1))
                    .state();

    @Test
    void anOldLevelAllowsOnlyOpen() {
        JoinBody mixed = JoinBody.newBuilder().setSecurityMode("mixed").build();

        assertThat(new SecurityFit(SecurityMode.OPEN, oldLevel).misfit()).isNull();
        assertThat(SecurityFit.ofNewNode(JoinBody.getDefaultInstance(), oldLevel)).isNull();
        assertThat(new SecurityFit(SecurityMode.REQUIRED, oldLevel).misfit())
                .asString()
                .contains("cluster upgrade");
        assertThat(SecurityFit.ofNewNode(mixed, oldLevel)).asString().contains("cluster upgrade");
    }

    @Test
    void theNewestMetadataDecide() {
        SecurityFit fit = new SecurityFit(SecurityMode.MIXED, oldLevel);

        fit.hear(answer(8, true));
        fit.hear(answer(7, false));
        assertThat(fit.misfit()).asString().contains("secure --undo");
        fit.hear(answer(9, false));
        assertThat(fit.misfit()).isNull();
    }

    @Test
    void mixedCannotBeSkipped() {
        SecurityFit fit = new SecurityFit(SecurityMode.REQUIRED, oldLevel);

        fit.hear(answer(8, false).toBuilder().setSecurityMode("open").build());

        assertThat(fit.misfit()).asString().contains("security.mode: mixed");
    }

    private static JoinAnswer answer(long version, boolean required) {
        return JoinAnswer.newBuilder()
                .setMetadataVersion(version)
                .setFeatureLevel(FeatureLevel.ACCESS)
                .setSecurityRequired(required)
                .build();
    }
}
