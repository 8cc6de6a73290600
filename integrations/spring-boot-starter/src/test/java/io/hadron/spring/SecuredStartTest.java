package io.hadron.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientBuilder;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.testkit.LocalHadron;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.annotation.Configuration;

/** An application with a token and few rights. */
@Tag("slow")
class SecuredStartTest {
    private static final String DOCUMENTS =
            """
            {kind: Namespace, metadata: {name: shop}}
            ---
            {kind: Stream, metadata: {namespace: shop, name: orders}}
            ---
            kind: Role
            metadata: {name: billing}
            spec: {allow: [{namespace: shop, consume: [orders], groups: [billing]}]}
            """;

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HadronAutoConfiguration.class)
    static class Billing {
        final BlockingQueue<String> billed = new LinkedBlockingQueue<>();

        @HadronListener(stream = "shop/orders", group = "billing")
        void bill(String order) {
            billed.add(order);
        }
    }

    @Test
    void aListenerWorksUntilItsTokenIsRevoked(@TempDir Path folder) throws Exception {
        try (LocalHadron hadron = LocalHadron.startSecured().applyYaml(DOCUMENTS)) {
            AccessAdmin access = hadron.admin().access();
            Path file =
                    Files.writeString(
                            folder.resolve("token"),
                            access.createToken("app", List.of("billing")).secret());
            try (var context =
                    SpringApplication.run(
                            Billing.class,
                            "--hadron.url=" + hadron.url(),
                            "--hadron.token-file=" + file,
                            "--management.health.hadron.enabled=false")) {
                hadron.publish("shop/orders", Event.record(null, "17"));
                assertThat(context.getBean(Billing.class).billed.poll(1, TimeUnit.MINUTES))
                        .isEqualTo("17");
                HealthCheck health = context.getBean(HealthCheck.class);
                Awaitility.await()
                        .atMost(1, TimeUnit.MINUTES)
                        .until(health::problems, List::isEmpty);
                access.revokeToken("app");
                Awaitility.await()
                        .atMost(1, TimeUnit.MINUTES)
                        .untilAsserted(() ->
                                assertThat(health.problems().toString())
                                        .contains("billing has ended", "UNAUTHORIZED"));
            }
        }
    }

    @Test
    void theFilesTurnTlsOn() {
        Map<String, String> properties =
                Map.of(
                        "hadron.ca",
                        "file:/ca.pem",
                        "hadron.client-cert",
                        "/c.pem",
                        "hadron.client-key",
                        "/c.key");
        ClientBuilder builder = HadronClient.builder("hadron://localhost");
        new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("hadron", SecurityFiles.class)
                .addTo(builder, null);
        assertThat(builder.options().tls())
                .isEqualTo(
                        TlsOptions.defaults()
                                .withAuthorities(Path.of("/ca.pem"))
                                .withCertificate(Path.of("/c.pem"), Path.of("/c.key")));
    }
}
