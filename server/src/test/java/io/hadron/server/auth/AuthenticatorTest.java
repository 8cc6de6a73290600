package io.hadron.server.auth;

import static io.hadron.server.auth.SecuredNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.SessionOwner;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.oidc.SignedTokens;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AuthenticatorTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Authenticator authenticator =
            new Authenticator(
                    cluster::access,
                    cluster.confirmations,
                    new SignedTokens(cluster.clocks.wall()),
                    new HashQueue(),
                    cluster.clocks);

    private CompletableFuture<Authentication> check(String token) {
        return authenticator.check(Credentials.token(ByteString.copyFromUtf8(token)), "host");
    }

    @Test
    void aTokenMadeJustNowWorksEvenIfAnOlderReadIsUnderWay() {
        cluster.link = new CompletableFuture<>();
        var _ = check(AccessTokens.draw());
        until(() -> cluster.reads.get() == 1);
        var result = check(cluster.token("new", "viewer"));
        cluster.link.complete(true);
        assertThat(result.join()).isInstanceOf(Accepted.class);
    }

    @Test
    void strangersShareTheirReadsAndKnownCallersDoNotWait() {
        String known = cluster.token("known", "viewer");
        cluster.local = cluster.committed;
        cluster.link = new CompletableFuture<>();
        var _ = check("hadron_first");
        until(() -> cluster.reads.get() == 1);
        var strangers =
                IntStream.rangeClosed(0, Confirmations.MAX_WAITING)
                        .mapToObj(i -> check("hadron_" + i))
                        .toList();
        assertThat(strangers.getLast()).isCompletedWithValue(new Refused(Refusals.UNCONFIRMED));
        assertThat(check(known)).isCompletedWithValueMatching(Accepted.class::isInstance);
        cluster.link.complete(true);
        assertThat(strangers).allMatch(it -> it.join() instanceof Refused);
        assertThat(cluster.reads.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void textAroundATokenIsNamedAsTheCause() {
        String token = cluster.token("pasted", "viewer");
        for (String text :
                List.of(
                        "Bearer " + token,
                        "{\"secret\":\"" + token + "\"}",
                        "HADRON_TOKEN=" + token,
                        "./ci.token")) {
            assertThat(check(text)).isCompletedWithValue(new Refused(Refusals.NOT_ALONE));
        }
    }

    @Test
    void aNodeThatCannotCheckIsNotReady() {
        cluster.cutOff();
        Refused refused = (Refused) check(cluster.token("new", "viewer")).join();
        assertThat(refused.failure().getCode()).isEqualTo(ErrorCode.NOT_READY.number());
    }

    @Test
    void aSilentControllerConfirmsNothing() {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        assertThat(new Confirmations(() -> read, () -> 0, 1).confirm().join()).isFalse();
        read.complete(true);
    }

    @Test
    void theNodeKeyCountsOnlyWithoutAToken() {
        assertThat(authenticator.check(new Credentials("", ByteString.EMPTY, true), "host"))
                .isCompletedWithValue(Accepted.NODE);
        assertThat(
                        authenticator
                                .check(
                                        new Credentials("", ByteString.copyFromUtf8("wrong"), true),
                                        "host")
                                .join())
                .isInstanceOf(Refused.class);
    }

    @Test
    void anExpiryComesWhicheverWayTheClockJumps() {
        Expiry expiry = new Expiry(cluster.clocks, cluster.wallMs.get() + 1_000);
        assertThat(expiry.hasCome()).isFalse();
        cluster.wallMs.addAndGet(1_000);
        assertThat(expiry.hasCome()).isTrue();
        cluster.wallMs.addAndGet(-3_600_000);
        cluster.steadyMs.addAndGet(1_001);
        assertThat(expiry.hasCome()).isTrue();
    }

    @Test
    void aUseIsStoredOnceAnHour() {
        Proof proof = ((Accepted) check(cluster.token("busy", "viewer")).join()).proof();
        TokenUses uses = new TokenUses(() -> cluster.committed.access(), cluster, cluster.clocks);
        long before = cluster.committed.version();
        for (int minute = 0; minute < 150; minute++) {
            uses.note(proof);
            uses.flush();
            cluster.wallMs.addAndGet(60_000);
            cluster.steadyMs.addAndGet(60_000);
        }
        assertThat(cluster.committed.version() - before).isEqualTo(3);
    }

    @Test
    void aCutOffNodeWarnsThenStopsThenServesAgain() {
        List<@Nullable Failure> orders = new CopyOnWriteArrayList<>();
        StaleWatch watch =
                new StaleWatch(cluster.confirmations, Duration.ofMinutes(15), orders::add);
        StaleWatch unlimited = new StaleWatch(cluster.confirmations, Duration.ZERO, orders::add);
        cluster.cutOff();
        cluster.steadyMs.set(59_000);
        assertThat(watch.warning()).isNull();
        cluster.steadyMs.set(60_000);
        watch.tick();
        assertThat(watch.warning()).contains("for 60 s", "in 840 s");

        cluster.steadyMs.set(900_000);
        unlimited.tick();
        assertThat(orders).isEmpty();
        watch.tick();
        assertThat(orders)
                .singleElement()
                .extracting("code")
                .isEqualTo(ErrorCode.NOT_READY.number());

        cluster.reconnect();
        until(() -> {
            watch.tick();
            return watch.warning() == null;
        });
        assertThat(orders).hasSize(2).last().isNull();
        assertThat(watch.isSuspended()).isFalse();
    }

    @Test
    void theStoredSessionOfAStrangerIsRefused() {
        cluster.commit(
                new MetadataCommand.NodeStarted(
                        new UUID(1, 1),
                        new NodeId(1),
                        new NodeProfile(
                                "host:7400",
                                "",
                                "",
                                new TreeMap<>(),
                                new NodeVersions("", FeatureLevel.NEWEST, 1)),
                        new UUID(2, 1),
                        1,
                        1,
                        0));
        var spec =
                new IssuerSpec(
                        "http://127.0.0.1/9188040d-6c67-4c5b-b112-36a304b66dad",
                        "hadron",
                        List.of(new IssuerSpec.RoleMapping("", "", "viewer")),
                        "",
                        "",
                        true);
        var document = new DesiredObject("wide", Labels.NONE, spec, Origin.NONE);
        cluster.commit(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", List.of(document), ChangeSet.Options.NONE), 1));
        var owner =
                SessionOwner.of(
                        Objects.requireNonNull(cluster.committed.access().issuer("wide")),
                        "stranger");
        var hash = FakeCluster.hash(AccessTokens.draw());
        long now = cluster.wallMs.get();
        cluster.commit(
                new AccessCommand.StartSession(hash, owner, List.of("viewer"), now + 60_000, now));
        cluster.local = cluster.committed;
        assertThat(authenticator.lookUp(hash))
                .isEqualTo(new Authentication.Refused(Refusals.OPEN_ISSUER, "Issuer/wide"));
    }
}
