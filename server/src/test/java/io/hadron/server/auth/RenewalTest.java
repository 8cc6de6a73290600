package io.hadron.server.auth;

import static io.hadron.server.auth.SecuredNode.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import io.hadron.server.oidc.FakeIssuer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client whose signed token another program keeps in a file. */
@Tag("slow")
class RenewalTest extends RequiredNode {
    private static final Duration SOON = Duration.ofSeconds(90);

    @AutoClose private final FakeIssuer issuer = new FakeIssuer();
    private final List<String> notices = new CopyOnWriteArrayList<>();
    @TempDir private Path folder;

    RenewalTest() throws Exception {}

    @Test
    void workOutlastsARenewalAndALateTokenButNotARefusal() throws Exception {
        node.apply(
                """
                {kind: Issuer, metadata: {name: corp}, spec: {issuer: 'URL', audience: hadron, roles: [{role: admin}]}}
                ---
                {kind: Stream, metadata: {name: jobs}}
                """
                        .replace("URL", issuer.url));
        write(3_600);
        try (HadronClient client =
                        node.builder()
                                .tokenFile(folder.resolve("token"))
                                .onNotice(notices::add)
                                .connect();
                Consumer member =
                        client.subscription("jobs").group("workers").createGroup().open()) {
            client.publisher("jobs").publish(Event.record(null, "first"));
            try (Transaction open = client.begin()) {
                open.ack(Objects.requireNonNull(member.poll(SOON)));
                open.publish("jobs", Event.record(null, "second")).offset();
                Instant end = write(7_200);
                until(() -> end.equals(client.admin().access().whoAmI().expires()));
                open.commit();
            }
            take(member, "second");

            letTheTokenExpire();
            write(3_600);
            client.publisher("jobs").publish(Event.record(null, "third"));
            take(member, "third");
            until(() -> Files.isDirectory(node.data().resolve("issuer-keys")));

            node.apply(
                    "{kind: Issuer, metadata: {name: corp}, spec: {issuer: '"
                            + issuer.url
                            + "', audience: other, roles: [{role: admin}]}}");
            assertThatThrownBy(() -> member.poll(SOON))
                    .isInstanceOf(HadronException.Unauthorized.class);
        }
    }

    private static void take(Consumer member, String value) throws Exception {
        var delivery = Objects.requireNonNull(member.poll(SOON));
        assertThat(delivery.valueText()).isEqualTo(value);
        delivery.ackAndWait();
    }

    /** Returns the end of the token, with the five seconds that a node adds. */
    private Instant write(int seconds) throws Exception {
        Instant end = Instant.ofEpochSecond(Instant.now().getEpochSecond() + seconds);
        Files.writeString(folder.resolve("token"), issuer.sign(issuer.claims(end.minusSeconds(5))));
        return end;
    }

    /** On a busy machine a brief token expires before the node sees it, and the old one stays. */
    private void letTheTokenExpire() throws Exception {
        for (int seconds = 3; !isWaiting(); seconds *= 2) {
            Instant limit = write(seconds).plusSeconds(2L * seconds);
            until(() -> isWaiting() || Instant.now().isAfter(limit));
        }
    }

    private boolean isWaiting() {
        return notices.toString().contains("no newer token");
    }
}
