package io.hadron.core.cluster.machine;

import static io.hadron.core.cluster.machine.AccessScene.HOUR;
import static io.hadron.core.cluster.machine.AccessScene.NOW;
import static io.hadron.core.cluster.machine.AccessScene.VIEWER;
import static io.hadron.core.cluster.machine.AccessScene.hash;
import static io.hadron.core.cluster.machine.AccessScene.issuer;
import static io.hadron.core.cluster.machine.AccessScene.login;
import static io.hadron.core.cluster.machine.AccessScene.role;
import static io.hadron.core.cluster.machine.AccessScene.token;
import static io.hadron.core.cluster.machine.AccessScene.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand.EndSession;
import io.hadron.core.cluster.AccessCommand.ReplaceAdminToken;
import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.AccessEntry.RevokedEntry;
import io.hadron.core.cluster.state.AccessEntry.SessionEntry;
import io.hadron.core.cluster.state.AccessEntry.TokenEntry;
import io.hadron.core.cluster.state.AccessEntry.UserEntry;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AccessLimitsTest {
    private static final int FAR = 1_000_000;

    private final AccessScene cluster = new AccessScene(1);

    @Test
    @Tag("slow")
    void aFullTableFitsTheHeapAndStillEndsALockout() {
        long before = usedHeap();
        cluster.run(roles(1_000, 20));
        fill(
                AccessLimits.MAX_SECRETS - 1,
                i ->
                        new TokenEntry(
                                new TokenInfo(
                                        FAR + i,
                                        "billing-service-" + i,
                                        hash(FAR + i),
                                        List.of("role-" + i % 1_000),
                                        "user:person-" + i % 10,
                                        0,
                                        NOW + 1,
                                        0,
                                        ScramVerifier.NONE)));
        assertThat(usedHeap() - before).isLessThan(70_000_000);
        assertThat(cluster.access().credentialBytes()).isLessThan(50_000_000);
        cluster.run(token("last", 1, 0));
        cluster.refuses(token("more", 2, 0), ProblemCode.LIMIT_EXCEEDED);
        cluster.refuses(
                login(2, SessionOwner.of(cluster.access().token("last"))),
                ProblemCode.LIMIT_EXCEEDED);
        cluster.run(new ReplaceAdminToken(hash(3), "node", NOW), new SweepExpired(NOW + 2 * HOUR));
        assertThat(cluster.access().tokens().size())
                .isEqualTo(AccessLimits.MAX_SECRETS + 1 - MetadataCommand.STEP);
    }

    @Test
    void aCallerPushesOutOnlyItsOwnSessions() {
        cluster.run(Wishes.apply("", issuer("a", "viewer")));
        cluster.run(login(-1, subject("an")), login(-2, subject("anna")));
        for (int i = 0; i <= AccessLimits.MAX_SESSIONS_OF_CALLER; i++) {
            cluster.run(login(i, subject("ann")));
        }
        assertThat(cluster.access().sessions())
                .extracting(SessionInfo::hash)
                .hasSize(AccessLimits.MAX_SESSIONS_OF_CALLER + 2)
                .doesNotContain(hash(0));
    }

    @Test
    void anIssuerLeavesRoomForUsers() {
        cluster.run(Wishes.apply("", issuer("a", "viewer")), user("", "ann"));
        fill(
                AccessLimits.MAX_SESSIONS_OF_ISSUER - 1,
                i ->
                        new SessionEntry(
                                new SessionInfo(hash(FAR + i), subject("s" + i), VIEWER, 0, NOW)));
        cluster.run(login(1, subject("last")));
        cluster.refuses(login(2, subject("more")), ProblemCode.LIMIT_EXCEEDED);
        cluster.run(login(2, SessionOwner.of(cluster.access().user("ann"))));
    }

    @Test
    void logoutsDoNotPushOutRevokedTokens() {
        cluster.run(token("ci", 1, 0), user("", "ann"));
        cluster.run(
                cluster.revoke("", "ci"), login(2, SessionOwner.of(cluster.access().user("ann"))));
        fill(AccessLimits.MAX_REVOKED, i -> new RevokedEntry(hash(FAR + i), 100 + i, true));
        cluster.run(new EndSession(hash(2)));
        assertThat(Stream.of(1, 2, FAR).map(i -> cluster.access().wasRevoked(hash(i))))
                .containsExactly(true, true, false);
    }

    @Test
    void rolesPatternsAndUsersAreCounted() {
        cluster.run(roles(AccessLimits.MAX_ROLES, 1), roles(1, RoleSpec.MAX_PATTERNS));
        cluster.refuses(roles(1, RoleSpec.MAX_PATTERNS + 1), ProblemCode.LIMIT_EXCEEDED);
        cluster.refuses(Wishes.apply("", role("more", 1)), ProblemCode.LIMIT_EXCEEDED);
        fill(
                AccessLimits.MAX_USERS,
                i ->
                        new UserEntry(
                                new UserInfo(
                                        FAR + i,
                                        1,
                                        "u" + i,
                                        new PasswordHash("h"),
                                        VIEWER,
                                        "node",
                                        0,
                                        0)));
        cluster.refuses(user("", "more"), ProblemCode.LIMIT_EXCEEDED);
    }

    @Test
    void theSmallestHeapBoundsTheBytesButNotAReduction() {
        cluster.run(roles(1, 100), token("ci", 1, 0));
        cluster.run(
                new MetadataCommand.SetNodeProperties(
                        Wishes.NODE, new TreeMap<>(Map.of(NodeProfile.HEAP, "2000"))));
        cluster.refuses(token("more", 2, 0), ProblemCode.LIMIT_EXCEEDED);
        cluster.refuses(roles(1, 101), ProblemCode.LIMIT_EXCEEDED);
        cluster.run(roles(1, 99), cluster.revoke("", "ci"), token("more", 2, 0));
    }

    @Test
    void theMachineKeepsTheQuotaOfPartitionsAndCountsDeletions() {
        cluster.run(
                Wishes.apply(
                        "",
                        new DesiredObject(
                                NamespaceName.DEFAULT.value(),
                                Labels.NONE,
                                new NamespaceSpec(2, null),
                                Origin.NONE),
                        Wishes.stream("default/a", 2)));
        cluster.refuses(
                Wishes.apply("", Wishes.stream("default/a", 3)), ProblemCode.LIMIT_EXCEEDED);
        cluster.refuses(
                Wishes.apply("", Wishes.stream("default/b", null)), ProblemCode.LIMIT_EXCEEDED);
        List<ObjectRef> old = List.of(Wishes.ref("Stream/default/a"));
        var swap =
                new ChangeSet(
                        "",
                        List.of(Wishes.stream("default/b", 2)),
                        old,
                        ChangeSet.Options.NONE.allowing(old));
        cluster.run(
                MetadataCommand.ApplyChangeSet.of(swap, NOW),
                Wishes.apply("", Wishes.namespace("other"), Wishes.stream("other/a", 3)));
    }

    private SessionOwner subject(String name) {
        return SessionOwner.of(cluster.access().issuer("corp"), name);
    }

    private static MetadataCommand roles(int count, int patterns) {
        return Wishes.apply(
                "",
                IntStream.range(0, count)
                        .mapToObj(i -> role("role-" + i, patterns))
                        .toArray(DesiredObject[]::new));
    }

    private void fill(int count, IntFunction<StateEntry> entry) {
        List<StateEntry> entries = cluster.scene.state.entries();
        IntStream.range(0, count).mapToObj(entry).forEach(entries::add);
        cluster.scene.state = MetadataState.load(entries, FAR);
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
