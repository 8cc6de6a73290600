package io.hadron.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.launch.LocalPorts;
import io.hadron.proto.ErrorCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node has lost its disk, and begins another secured cluster at its old address. */
@Tag("slow")
class AnotherClusterTest {
    /** UNAUTHORIZED would end publishers and subscriptions, though other nodes may serve them. */
    @Test
    void aClientOfTheOldClusterIsNotToldThatItsTokenIsWrong(@TempDir Path folder) throws Exception {
        var address = Map.of("HADRON_LISTEN_PORT", Integer.toString(LocalPorts.free()));
        HadronClient client;
        try (SecuredNode old = SecuredNode.start(folder.resolve("old"), address)) {
            client = old.connect(old.adminToken());
        }
        try (client;
                var _ = SecuredNode.start(folder.resolve("new"), address)) {
            assertThatThrownBy(() -> client.admin().status())
                    .isInstanceOfSatisfying(
                            HadronException.class,
                            error -> assertThat(error.code()).isEqualTo(ErrorCode.WRONG_CLUSTER));
        }
    }
}
