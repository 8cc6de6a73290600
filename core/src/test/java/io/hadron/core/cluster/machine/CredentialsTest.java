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
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.cluster.AccessCommand.CreateToken;
import io.hadron.core.cluster.AccessCommand.EndSession;
import io.hadron.core.cluster.AccessCommand.NoteTokenUse;
import io.hadron.core.cluster.AccessCommand.ReplaceAdminToken;
import io.hadron.core.cluster.AccessCommand.RevokeToken;
import io.hadron.core.cluster.AccessCommand.SetPassword;
import io.hadron.core.cluster.AccessCommand.StartSession;
import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.AccessState;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SessionInfo;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CredentialsTest {
    private final AccessScene cluster = new AccessScene(1);

    @Test
    void aLateCreateDoesNotReviveARevokedToken() {
        CreateToken create = token("ci", 1, 0);
        cluster.run(create);
        cluster.ignores(create);
        assertThat(access().token(hash(1)).madeAnonymously()).isTrue();
        cluster.refuses(token("ci", 2, 0), ProblemCode.ALREADY_EXISTS);
        cluster.refuses(token("other", 1, 0), ProblemCode.ALREADY_EXISTS);
        cluster.run(cluster.revoke("r", "ci"));
        cluster.scene.state = cluster.scene.reloaded();
        cluster.refuses(create, ProblemCode.STATE_CHANGED);
        assertThat(access().token(hash(1))).isNull();
    }

    @Test
    void aLateRevokeSparesTheNextTokenOfThatName() {
        cluster.run(token("ci", 1, 0));
        RevokeToken withoutId = cluster.revoke("", "ci");
        cluster.run(cluster.revoke("r", "ci"), token("ci", 2, 0));
        cluster.ignores(cluster.revoke("r", "ci"));
        cluster.refuses(withoutId, ProblemCode.STATE_CHANGED);
        cluster.refuses(user("r", "ann"), ProblemCode.REQUEST_ID_REUSED);
    }

    @Test
    void lateCommandsBringBackNeitherAPasswordNorAUser() {
        cluster.run(user("create", "ann"));
        SetPassword withoutId = cluster.passwd("", "ann", "second");
        cluster.run(cluster.passwd("p1", "ann", "second"));
        cluster.run(cluster.passwd("p2", "ann", "third"));
        cluster.ignores(cluster.passwd("p1", "ann", "second with another salt"));
        cluster.refuses(withoutId, ProblemCode.STATE_CHANGED);
        assertThat(access().user("ann").password().encoded()).isEqualTo("third");
        cluster.run(cluster.delete("d", "ann"));
        cluster.ignores(user("create", "ann"));
    }

    @Test
    void aChangeOfTheOwnerEndsItsSessionsAndFailsARacingLogin() {
        cluster.run(
                user("", "ann"),
                user("", "bob"),
                token("ci", 1, 0),
                Wishes.apply("", issuer("a", "viewer")));
        cluster.run(login(2, SessionOwner.of(access().user("bob"))));
        assertEnds(SessionOwner.of(access().user("ann")), cluster.passwd("", "ann", "next"));
        assertEnds(
                SessionOwner.of(access().user("ann")), cluster.delete("", "ann"), user("", "ann"));
        assertEnds(
                SessionOwner.of(access().token("ci")), cluster.revoke("", "ci"), token("ci", 3, 0));
        assertEnds(
                SessionOwner.of(access().issuer("corp"), "s"),
                Wishes.apply("", issuer("b", "viewer")));
        assertEnds(SessionOwner.of(access().issuer("corp"), "s"), Wishes.delete("", "Issuer/corp"));
        assertThat(access().sessions()).extracting(SessionInfo::hash).containsExactly(hash(2));
    }

    private void assertEnds(SessionOwner owner, MetadataCommand... change) {
        cluster.run(login(10, owner));
        long version = access().version();
        cluster.run(change);
        assertThat(access().session(hash(10))).isNull();
        assertThat(access().version()).isNotEqualTo(version);
        cluster.refuses(login(11, owner), ProblemCode.STATE_CHANGED);
    }

    @Test
    void aSessionGetsNoMoreThanItsOwnerAndStaysEnded() {
        cluster.run(token("ci", 1, NOW + HOUR), Wishes.apply("", issuer("a", "operator")));
        var greedy =
                new StartSession(
                        hash(2),
                        SessionOwner.of(access().token("ci")),
                        List.of("admin"),
                        NOW + 12 * HOUR,
                        NOW);
        cluster.run(greedy);
        assertThat(access().session(hash(2)))
                .extracting(SessionInfo::roles, SessionInfo::expiresMs)
                .containsExactly(VIEWER, NOW + HOUR);
        cluster.run(new EndSession(hash(2)));
        cluster.refuses(greedy, ProblemCode.STATE_CHANGED);
        cluster.refuses(
                login(3, SessionOwner.of(access().issuer("corp"), "s")), ProblemCode.STATE_CHANGED);
    }

    @Test
    void newCredentialsUsesAndLabelsLeaveTheAccessVersion() {
        DesiredObject issuer = issuer("a", "viewer");
        cluster.run(Wishes.apply("", issuer, role("r", 1)));
        long version = access().version();
        var labeled =
                new DesiredObject(
                        "corp",
                        new Labels(new TreeMap<>(Map.of("commit", "a"))),
                        issuer.spec(),
                        Origin.NONE);
        cluster.run(
                token("ci", 1, 0),
                user("", "ann"),
                login(2, SessionOwner.of(access().issuer("corp"), "s")),
                new NoteTokenUse(List.of(hash(1)), NOW),
                new SweepExpired(NOW),
                Wishes.apply("", labeled, role("r", 1), Wishes.stream("default/s", 1)));
        assertThat(access().version()).isEqualTo(version);
        assertThat(access().sessions()).hasSize(1);
        cluster.run(Wishes.apply("", role("r", 2)));
        assertThat(cluster.scene.last.events())
                .containsExactly(new MetadataEvent.AccessChanged(access().version()));
    }

    @Test
    void aUseIsRecordedOnceAnHour() {
        List<TokenHash> used = List.of(hash(1), hash(99));
        cluster.run(token("ci", 1, 0), new NoteTokenUse(used, NOW));
        cluster.ignores(new NoteTokenUse(used, NOW + HOUR - 1));
        cluster.run(new NoteTokenUse(used, NOW + HOUR));
        assertThat(access().token(hash(1)).lastUsedMs()).isEqualTo(NOW + HOUR);
    }

    @Test
    void expiredSessionsGoSoonAndExpiredTokensAfterAMonth() {
        cluster.run(
                token("old", 1, NOW + HOUR),
                token("lasting", 2, 0),
                token("renewed", 3, NOW),
                token("renewed", 4, 0));
        cluster.run(login(5, SessionOwner.of(access().token("lasting"))));
        assertThat(Expiry.isDue(cluster.scene.state, NOW + 12 * HOUR)).isFalse();
        cluster.run(new SweepExpired(NOW + 13 * HOUR));
        assertThat(access().sessions()).isEmpty();
        assertThat(access().tokens()).hasSize(3);
        cluster.run(new SweepExpired(NOW + 31 * 24 * HOUR));
        assertThat(access().tokens())
                .extracting(TokenInfo::name)
                .containsExactly("lasting", "renewed");
    }

    @Test
    void theAdminTokenIsReplacedWithItsSessions() {
        var first = new ReplaceAdminToken(hash(1), "node", NOW);
        cluster.run(token("admin", 9, 0), first);
        cluster.ignores(first);
        cluster.run(
                login(2, SessionOwner.of(access().token("admin"))),
                new ReplaceAdminToken(hash(3), "node", NOW));
        cluster.refuses(first, ProblemCode.STATE_CHANGED);
        assertThat(access().sessions()).isEmpty();
        assertThat(access().token(hash(3)).roles()).containsExactly("admin");
    }

    @Test
    void rolesMustExistAndStayWhileTheyAreHeld() {
        cluster.run(Wishes.apply("", role("billing", 1)));
        assertThat(
                        cluster.scene.run(
                                new CreateToken(
                                        "ci",
                                        hash(1),
                                        List.of("biling"),
                                        "node",
                                        0,
                                        NOW,
                                        ScramVerifier.NONE)))
                .asString()
                .contains("did you mean 'billing'?");
        cluster.run(
                new CreateToken(
                        "ci", hash(1), List.of("billing"), "node", 0, NOW, ScramVerifier.NONE));
        cluster.refuses(Wishes.delete("", "Role/billing"), ProblemCode.IN_USE);
        cluster.run(cluster.revoke("", "ci"), Wishes.delete("", "Role/billing"));
    }

    @Test
    void changesFormAChainForTheStreamOfEvents() {
        cluster.run(token("ci", 1, 0));
        long seen = cluster.scene.state.version();
        cluster.run(
                Wishes.apply("same", Wishes.namespace("default")),
                user("", "ann"),
                cluster.revoke("", "ci"));
        assertThat(cluster.scene.state.changesAfter(seen))
                .filteredOn(CompletedRequest::hasChanges)
                .map(done -> done.changes().getFirst().ref() + " after " + (done.previous() - seen))
                .containsExactly("User/ann after 0", "Token/ci after 2");
    }

    @Test
    void noTextShowsASecretOrAHash() {
        String secret = "hadron_" + "s".repeat(43);
        assertThatThrownBy(() -> new RevokeToken("", secret, 0, NOW))
                .hasMessageNotContaining("sss");
        assertThat(user("", "ann") + " " + token("ci", 1, 0))
                .doesNotContain("first", hash(1).hex());
    }

    private AccessState access() {
        return cluster.access();
    }
}
