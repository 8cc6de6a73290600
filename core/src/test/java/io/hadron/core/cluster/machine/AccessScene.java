package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand.CreateToken;
import io.hadron.core.cluster.AccessCommand.CreateUser;
import io.hadron.core.cluster.AccessCommand.DeleteUser;
import io.hadron.core.cluster.AccessCommand.RevokeToken;
import io.hadron.core.cluster.AccessCommand.SetPassword;
import io.hadron.core.cluster.AccessCommand.StartSession;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.AccessState;
import io.hadron.core.model.BuiltInRoles;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/** A scene at the feature level of access, with short ways to write its commands. */
final class AccessScene {
    static final long HOUR = 3_600_000;
    static final long NOW = 1_000 * HOUR;
    static final List<String> VIEWER = List.of(BuiltInRoles.VIEWER);

    final Scene scene = new Scene();

    AccessScene(int nodes) {
        for (int node = 1; node <= nodes; node++) {
            start(node, 1);
        }
        run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.ACCESS, 0));
    }

    void start(int node, long session) {
        var profile =
                new NodeProfile(
                        "host:" + node,
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("", FeatureLevel.ACCESS, 1));
        run(
                new MetadataCommand.NodeStarted(
                        Wishes.CLUSTER,
                        new NodeId(node),
                        profile,
                        new UUID(2, node),
                        session,
                        1,
                        0));
    }

    void run(MetadataCommand... commands) {
        for (MetadataCommand command : commands) {
            if (scene.run(command) instanceof MetadataOutcome.Rejected rejected) {
                throw new AssertionError(command + ": " + rejected);
            }
        }
    }

    void refuses(MetadataCommand command, ProblemCode code) {
        assertThat(scene.run(command))
                .isInstanceOfSatisfying(
                        MetadataOutcome.Rejected.class,
                        rejected ->
                                assertThat(rejected.problems())
                                        .extracting(Problem::code)
                                        .containsExactly(code));
    }

    void ignores(MetadataCommand command) {
        run(command);
        assertThat(scene.last.changes()).isEmpty();
    }

    AccessState access() {
        return scene.state.access();
    }

    RevokeToken revoke(String requestId, String name) {
        return new RevokeToken(requestId, name, access().token(name).id(), NOW);
    }

    SetPassword passwd(String requestId, String name, String hash) {
        UserInfo user = access().user(name);
        return new SetPassword(
                requestId, name, user.id(), user.revision(), new PasswordHash(hash), NOW);
    }

    DeleteUser delete(String requestId, String name) {
        return new DeleteUser(requestId, name, access().user(name).id(), NOW);
    }

    static TokenHash hash(long number) {
        return new TokenHash(number, 0, 0, 0);
    }

    static CreateToken token(String name, long secret, long expiresMs) {
        return new CreateToken(
                name,
                hash(secret),
                VIEWER,
                TokenInfo.ANONYMOUS,
                expiresMs,
                NOW,
                ScramVerifier.NONE);
    }

    static CreateUser user(String requestId, String name) {
        return new CreateUser(
                requestId, name, new PasswordHash("first"), VIEWER, "token:admin", NOW);
    }

    static StartSession login(long secret, SessionOwner owner) {
        return new StartSession(hash(secret), owner, VIEWER, NOW + 12 * HOUR, NOW);
    }

    static DesiredObject role(String name, int patterns) {
        List<String> names = IntStream.range(0, patterns).mapToObj(i -> "stream-" + i).toList();
        var rule = new RoleSpec.Rule("shop", new TreeMap<>(Map.of(RoleSpec.Verb.CONSUME, names)));
        return new DesiredObject(
                name,
                Labels.NONE,
                new RoleSpec(List.of(rule), RoleSpec.ClusterRight.NONE, RoleSpec.Quota.NONE),
                Origin.NONE);
    }

    static DesiredObject issuer(String audience, String role) {
        var spec =
                new IssuerSpec(
                        "https://id.example.org",
                        audience,
                        List.of(new IssuerSpec.RoleMapping("", "", role)),
                        "",
                        "",
                        true);
        return new DesiredObject("corp", Labels.NONE, spec, Origin.NONE);
    }
}
