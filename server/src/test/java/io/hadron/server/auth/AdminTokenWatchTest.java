package io.hadron.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenInfo;
import io.hadron.proto.AccessTokens;
import io.hadron.server.audit.AuditEvent;
import io.hadron.server.node.StartedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminTokenWatchTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<AuditEvent> audit = new ArrayList<>();
    private AdminTokenFiles files;

    private InstantSource time = InstantSource.system();

    @BeforeEach
    void makeDirectory(@TempDir Path data) throws IOException {
        Files.createFile(data.resolve("node.properties"));
        files = new AdminTokenFiles(data);
    }

    private AdminTokenWatch startedNode() {
        return new AdminTokenWatch(files, cluster, () -> cluster.committed, audit::add, time);
    }

    private @Nullable TokenInfo find(String token) {
        var access = cluster.committed.access();
        return access.token(StoredSecret.find(access, FakeCluster.hash(token)));
    }

    @Test
    void anOfferWaitsForTheControllerAndReplacesTheOldToken() throws IOException {
        String old = cluster.token("admin", "admin");
        String token = files.offer();
        cluster.cutOff();
        startedNode().poll();
        assertThat(files.registered()).doesNotExist();
        assertThat(files.offer()).isEqualTo(token);

        cluster.reconnect();
        startedNode().poll();
        assertThat(files.registered()).hasContent(token);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.registered())))
                .isEqualTo("rw-------");
        assertThat(find(token)).isNotNull();
        assertThat(find(old)).isNull();
        assertThat(audit).extracting(AuditEvent::method).containsExactly("ADMIN_TOKEN");
    }

    @Test
    void aNodeKilledBeforeTheRenamingFinishesAtItsNextStart() throws IOException {
        String token = files.offer();
        cluster.commit(new AccessCommand.ReplaceAdminToken(FakeCluster.hash(token), "node", 1));
        startedNode().poll();
        assertThat(files.registered()).hasContent(token);
        assertThat(audit).hasSize(1);
    }

    @Test
    void aTokenRevokedMeanwhileDoesNotReturn() throws IOException {
        String token = files.offer();
        cluster.commit(new AccessCommand.ReplaceAdminToken(FakeCluster.hash(token), "node", 1));
        cluster.commit(
                new AccessCommand.RevokeToken(
                        "", "admin", Objects.requireNonNull(find(token)).id(), 2));
        startedNode().poll();
        assertThat(find(token)).isNull();
        assertThat(files.offered()).doesNotExist();
        assertThat(files.registered()).doesNotExist();
    }

    @Test
    void aCutFileIsNeverRegistered() throws IOException {
        Files.writeString(files.offered(), "hadron_0");
        startedNode().poll();
        assertThat(cluster.committed.access().tokens()).isEmpty();
        assertThat(files.offer()).matches(AccessTokens::isDrawn);
    }

    @Test
    void onlyTheLowestMemberOfAClusterWithoutAnAdministratorOffers() throws IOException {
        MetadataView two = StartedNodes.of(List.of(new NodeId(1), new NodeId(2)));
        startedNode().offerFirst(two, new NodeId(2));
        cluster.token("ops", "admin");
        startedNode().offerFirst(cluster.committed, new NodeId(1));
        assertThat(files.offered()).doesNotExist();
        startedNode().offerFirst(two, new NodeId(1));
        assertThat(files.offered()).exists();
    }

    @Test
    void anExpiredTokenIsNoAdministrator() throws IOException {
        cluster.commit(
                new AccessCommand.CreateToken(
                        "ops",
                        FakeCluster.hash("old"),
                        List.of("admin"),
                        "anonymous",
                        2,
                        1,
                        ScramVerifier.NONE));
        assertThat(find("old")).isNotNull();
        time = InstantSource.fixed(Instant.ofEpochMilli(1));
        startedNode().offerFirst(cluster.committed, new NodeId(1));
        assertThat(files.offered()).as("while it is valid by the cluster's time").doesNotExist();

        time = InstantSource.system();
        startedNode().offerFirst(cluster.committed, new NodeId(1));
        assertThat(files.offered()).exists();
    }
}
