package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientBuilder;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** A secured broker. Each test has its own namespace, and a role and a token of the same name. */
@Timeout(120)
abstract class SecuredFixture {
    static final LocalHadron NODE = LocalHadron.startSecured();
    static final AccessAdmin ACCESS = NODE.admin().access();
    static final Duration SOON = Duration.ofSeconds(60);
    static final Event ORDER = Event.ofType("order", "17");
    private static final AtomicInteger TESTS = new AtomicInteger();

    final String name = "test" + TESTS.incrementAndGet();
    final String orders = name + "/orders";
    final List<String> notices = new CopyOnWriteArrayList<>();
    final String token;

    SecuredFixture() {
        NODE.applyYaml(
                """
                {kind: Namespace, metadata: {name: NAME}}
                ---
                {kind: Stream, metadata: {namespace: NAME, name: orders}}
                ---
                kind: Pipeline
                metadata: {namespace: NAME, name: fulfil}
                spec: {input: orders, triggers: [order], stages: [{name: ship}]}
                """
                        .replace("NAME", name));
        allowAll();
        token = ACCESS.createToken(name, List.of(name)).secret();
    }

    final void allowAll() {
        allow(
                "publish: [orders], consume: [orders], groups: [billing], stages: [fulfil/ship], topics: [news]");
    }

    final void allow(String rights) {
        NODE.applyYaml(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: %s, %s}]}}"
                        .formatted(name, name, rights));
    }

    final ClientBuilder builder() {
        return HadronClient.builder(NODE.url())
                .token(token)
                .connectTimeout(SOON)
                .onNotice(notices::add);
    }

    final void awaitNotice(String text) {
        Awaitility.await()
                .atMost(SOON)
                .untilAsserted(() -> assertThat(notices).anyMatch(notice -> notice.contains(text)));
    }

    static HadronException refused(ErrorCode code, Executable call) {
        HadronException refusal = Assertions.assertThrows(HadronException.Unauthorized.class, call);
        assertThat(refusal.code()).as(refusal.getMessage()).isEqualTo(code);
        return refusal;
    }
}
