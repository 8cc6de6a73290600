package io.hadron.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.Scram;
import org.junit.jupiter.api.Test;

class StoredSecretTest {
    private final FakeCluster cluster = new FakeCluster();
    private final String token = AccessTokens.draw();
    private final TokenHash plain = FakeCluster.hash(token);
    private final ScramVerifier verifier = ScramVerifier.of(Scram.verifier("admin", token));

    @Test
    void aVerifierIsNeverStoredWithTheHashThatPassesIt() {
        StoredSecret stored = register();
        assertThat(stored.verifier()).isEqualTo(verifier);
        assertThat(stored.hash()).isNotEqualTo(plain);
        assertThat(StoredSecret.find(cluster.committed.access(), plain)).isEqualTo(stored.hash());
    }

    @Test
    void anOlderLevelStoresWhatOlderNodesRead() {
        assertThat(StoredSecret.of(MetadataState.genesis(), plain, verifier))
                .isEqualTo(new StoredSecret(plain, ScramVerifier.NONE));
    }

    @Test
    void aRevokedSecretDoesNotReturnWithoutItsVerifier() {
        register();
        cluster.commit(new AccessCommand.ReplaceAdminToken(FakeCluster.hash("next"), "node", 2));
        StoredSecret again = StoredSecret.of(cluster.committed, plain, ScramVerifier.NONE);
        assertThat(cluster.committed.access().wasRevoked(again.hash())).isTrue();
    }

    private StoredSecret register() {
        StoredSecret stored = StoredSecret.of(cluster.committed, plain, verifier);
        cluster.commit(
                new AccessCommand.ReplaceAdminToken(stored.hash(), "node", 1, stored.verifier()));
        return stored;
    }
}
