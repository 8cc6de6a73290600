package io.hadron.kafka.auth;

import static io.hadron.kafka.auth.TestAuthority.DAY;
import static io.hadron.kafka.auth.TestAuthority.name;
import static io.hadron.kafka.auth.TestAuthority.purpose;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.TlsOptions;
import io.hadron.client.admin.ChangeSet;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.server.certs.CertificateFolder;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.StringSerializer;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client certificates name callers on the broker's port and on Kafka's. */
class CertificateLoginTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static Path folder;
    private static CertificateFolder files;
    private static TestCluster node;
    private static TestAuthority mesh;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        folder = home;
        files = new CertificateFolder(home.resolve("certs"));
        files.create(List.of(HOST), List.of());
        node =
                TestCluster.start(
                        1,
                        "security.mode=required",
                        "listen.tls.certificate=" + files.nodeCertificate(HOST),
                        "listen.tls.key=" + files.nodeKey(HOST));
        mesh = TestAuthority.root("CN=Mesh CA");
        apply(
                "{kind: Role, metadata: {name: billing}, spec: {allow: [{namespace: default, publish: [invoices]}]}}\n---\n{kind: Stream, metadata: {name: invoices}}\n---\n{kind: Stream, metadata: {name: salaries}}");
        trust(
                "mesh",
                mesh,
"""
{claim: cn, value: billing, role: billing}, {claim: ou, value: sre, role: operator},
{claim: subject, value: 'CN=audit, O=Shop', role: viewer}, {claim: dns, value: pay.example.org, role: billing},
{claim: uri, value: 'spiffe://example.org/shop/checkout', role: billing}\
""");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void eachClaimGivesItsRole() throws Exception {
        assertThat(whoIs(mesh.issue("CN=billing,OU=sre,O=Shop")))
                .isEqualTo("issuer:mesh/CN=billing,OU=sre,O=Shop [billing, operator]");
        assertThat(whoIs(mesh.issue("CN=audit,O=Shop"))).endsWith("[viewer]");
        assertThat(whoIs(mesh.issue("O=Shop", name(GeneralName.dNSName, "PAY.example.org"))))
                .isEqualTo("issuer:mesh/PAY.example.org [billing]");
        assertThat(
                        whoIs(
                                mesh.issue(
                                        "",
                                        name(
                                                GeneralName.uniformResourceIdentifier,
                                                "spiffe://example.org/shop/checkout"))))
                .isEqualTo("issuer:mesh/spiffe://example.org/shop/checkout [billing]");
        assertThat(whoIs(mesh.intermediate("CN=Team CA", DAY).issue("CN=billing")))
                .endsWith("[billing]");
    }

    @Test
    void aNameThatOnlyLooksRightGetsNoRole() throws Exception {
        for (String subject :
                List.of(
                        "CN=Billing",
                        "CN=other,CN=billing",
                        "CN=other\\,CN\\=billing",
                        "CN=audit,OU=x,O=Shop",
                        "CN=Audit,O=Shop")) {
            assertRefused(mesh.issue(subject), "matches no entry in spec.roles");
        }
    }

    @Test
    void aBadCertificateIsRefusedWithItsCauseAndAudited() throws Exception {
        assertRefused(
                mesh.issue("CN=billing,O=Old", DAY.dividedBy(-2)),
                "of CN=billing,O=Old expired at");
        assertRefused(
                TestAuthority.root("CN=Other CA").issue("CN=billing"),
                "is from CN=Other CA, and no Issuer has that authority");
        assertRefused(
                TestAuthority.root("CN=Mesh CA").issue("CN=billing,O=Forged"),
                "O=Forged is from CN=Mesh CA, and no Issuer");
        assertRefused(
                mesh.intermediate("CN=Unsent CA", DAY).issue("CN=billing").withoutIssuers(),
                "is from CN=Unsent CA");
        assertRefused(
                mesh.intermediate("CN=Old CA", DAY.dividedBy(-2)).issue("CN=billing"),
                "is from CN=Old CA, which expired at");
        assertRefused(
                mesh.issue("CN=billing", purpose(KeyPurposeId.id_kp_serverAuth)),
                "is not for clients");
        assertRefused(mesh.issue("CN=any client").issue("CN=billing"), "has an invalid chain");
    }

    @Test
    void anAuthorityNamesOnlyTheCallersOfItsOwnIssuer() throws Exception {
        TestAuthority team = TestAuthority.root("CN=Team CA");
        TestAuthority pinned = TestAuthority.root("CN=Unknown CA").issue("CN=script");
        trust("team", team, "{claim: cn, value: script, role: viewer}");
        trust("pinned", pinned, "{role: viewer}");

        assertThat(whoIs(team.issue("CN=script"))).isEqualTo("issuer:team/CN=script [viewer]");
        assertRefused(team.issue("CN=billing"), "matches no entry");
        assertThat(whoIs(pinned)).isEqualTo("issuer:pinned/CN=script [viewer]");
        assertRefused(pinned.issue("CN=friend").withoutIssuers(), "no Issuer has that authority");
        assertThatThrownBy(() -> trust("twin", team, "{role: admin}"))
                .hasMessageContaining("has an authority of Issuer/team");

        // While an Issuer holds a client's own certificate, handshakes name no authorities.
        trust("pinned", TestAuthority.root("CN=Unused CA"), "{role: viewer}");
    }

    @Test
    void aTeamUnderTheSameRootCannotNameTheCallersOfTheRoot() throws Exception {
        TestAuthority branch = mesh.intermediate("CN=Branch CA", DAY);
        trust("branch", branch, "{claim: cn, value: till, role: viewer}");

        assertThat(whoIs(branch.issue("CN=till"))).isEqualTo("issuer:branch/CN=till [viewer]");
        assertRefused(branch.issue("CN=billing,O=Branch"), "O=Branch matches no entry");
    }

    @Test
    void kafkasRulesGiveThePrincipalAndTheOthersHaveARoleOfTheirOwn() throws Exception {
        TestAuthority shop = TestAuthority.root("CN=Mapped CA");
        trust(
                "mapped",
                shop,
                "RULE:^CN=(.*?),OU=Services$/$1/L,RULE:.*,OU=Guests/guest/",
                "{claim: principal, value: sr, role: billing}, {claim: other, value: '*', role: viewer}");

        assertThat(whoIs(shop.issue("CN=SR,OU=Services"))).endsWith("[billing]");
        assertThat(whoIs(shop.issue("CN=sr,OU=Guests"))).endsWith("[viewer]");
        assertRefused(shop.issue("CN=sr"), "matches no rule in spec.principalRules");
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void anIssuerTakesThousandsOfSubjects() throws Exception {
        TestAuthority large = TestAuthority.root("CN=Large CA");
        trust(
                "large",
                large,
                IntStream.range(0, 2_500)
                        .mapToObj(i -> "{claim: subject, value: CN=app-" + i + ", role: viewer}")
                        .collect(Collectors.joining(",\n")));

        assertThat(whoIs(large.issue("CN=app-2499"))).endsWith("[viewer]");
    }

    @Test
    void aTokenTakesPrecedenceAndAWrongOneNeverFallsBack() throws Exception {
        TestAuthority good = mesh.issue("CN=billing");
        TestAuthority foreign = TestAuthority.root("CN=Sidecar CA").issue("CN=sidecar");
        String token;
        try (HadronClient admin = admin()) {
            token = admin.admin().access().createToken("app", List.of("billing")).secret();
        }
        for (TestAuthority shown : List.of(good, foreign)) {
            try (HadronClient client = builder(shown).token(token).connect()) {
                assertThat(client.admin().access().whoAmI().id()).isEqualTo("token:app");
            }
            write(withSasl(kafka(shown), token), "invoices");
        }
        assertThatThrownBy(() -> builder(good).token("hadron_wrong").connect().close())
                .hasMessageContaining("the token is unknown");
        assertThatThrownBy(() -> write(withSasl(kafka(good), "hadron_wrong"), "invoices"))
                .hasRootCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void aKafkaClientNeedsNoSecondSecret() throws Exception {
        Map<String, Object> config =
                kafka(mesh.intermediate("CN=Shop CA", DAY).issue("CN=billing"));

        write(config, "invoices");

        assertThatThrownBy(() -> write(config, "salaries"))
                .hasRootCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void aKafkaClientPicksItsKeyAmongSeveral() throws Exception {
        TestAuthority authority = TestAuthority.root("CN=Picked CA");
        trust("picked", authority, "{role: billing}");
        List<TestAuthority> keys =
                List.of(authority.issue("CN=app"), TestAuthority.root("CN=Web CA").issue("CN=www"));
        for (List<TestAuthority> order : List.of(keys, keys.reversed())) {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (TestAuthority each : order) {
                store.setKeyEntry(
                        "key-" + store.size(),
                        each.keys().getPrivate(),
                        "secret".toCharArray(),
                        each.chain().toArray(X509Certificate[]::new));
            }
            Path file = folder.resolve("several.jks");
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, "secret".toCharArray());
            }
            Map<String, Object> config = kafka(authority);
            config.keySet().removeIf(name -> name.startsWith("ssl.keystore."));
            config.putAll(
                    Map.of(
                            "ssl.keystore.location",
                            file.toString(),
                            "ssl.keystore.password",
                            "secret"));

            write(config, "invoices");
        }
    }

    @Test
    void aKafkaClientIsAskedAgainForAForeignCertificate() throws Exception {
        // A change of the Issuers also forgets the refusals of the other tests.
        trust("asking", TestAuthority.root("CN=Asking CA"), "{role: viewer}");

        assertThatThrownBy(() ->
                        write(
                                kafka(TestAuthority.root("CN=Held CA").issue("CN=billing")),
                                "invoices"))
                .hasCauseInstanceOf(SslAuthenticationException.class);
        awaitAudit("KAFKA_LOGIN", "is from CN=Held CA");
    }

    @Test
    void aKafkaClientLearnsThatItsCertificateIsRefused() throws Exception {
        TestAuthority expired = mesh.issue("CN=billing,O=Kafka", DAY.dividedBy(-2));
        for (TestAuthority bad :
                List.of(
                        expired,
                        mesh.issue("CN=nobody"),
                        TestAuthority.root("CN=Far CA").issue("CN=billing"))) {
            assertThatThrownBy(() -> write(kafka(bad), "invoices"))
                    .hasCauseInstanceOf(SslAuthenticationException.class)
                    .rootCause()
                    .hasMessageContaining(
                            bad.equals(expired) ? "certificate_expired" : "certificate");
        }
        awaitAudit("KAFKA_LOGIN", "of CN=nobody matches no entry");
        awaitAudit("TLS", "certificate: the client certificate of CN=nobody");

        write(kafka(mesh.issue("CN=billing")), "invoices");
        assertRefused(expired, "O=Kafka expired at");
    }

    @Test
    @Tag("slow")
    void aDemandOfTheNodeStaysInForceAndItsRefusalsAreAudited() throws Exception {
        TestAuthority beyond = TestAuthority.root("CN=Beyond CA");
        trust("beyond", beyond, "{role: viewer}");
        Path authorities = Files.writeString(folder.resolve("clients.pem"), mesh.certificates());
        node.restart(1, "listen.tls.clients=optional", "listen.tls.authorities=" + authorities);
        try {
            write(kafka(mesh.issue("CN=billing")), "invoices");
            for (TestAuthority bad :
                    List.of(mesh.issue("CN=billing", DAY.dividedBy(-2)), mesh.issue("CN=nobody"))) {
                assertThatThrownBy(() -> write(kafka(bad), "invoices"))
                        .hasCauseInstanceOf(SslAuthenticationException.class);
            }
            awaitAudit("TLS", "the TLS handshake refused the client's certificate");
            assertThatThrownBy(() -> whoIs(beyond.issue("CN=app")))
                    .isInstanceOf(HadronException.Unauthorized.class);
            try (HadronClient admin = admin()) {
                assertThat(admin.admin().security().toString())
                        .contains("Issuer/beyond has no effect")
                        .doesNotContain("Issuer/mesh has no effect");
            }
        } finally {
            node.restart(1, "listen.tls.clients=none", "listen.tls.authorities=");
        }
    }

    @Test
    void aChangeOfTheIssuerReachesOpenConnections() throws Exception {
        TestAuthority authority = TestAuthority.root("CN=Changing CA");
        trust("changing", authority, "{role: viewer}");
        try (HadronClient client = builder(authority.issue("CN=app")).connect()) {
            assertThat(client.admin().access().whoAmI().roles()).containsExactly("viewer");

            trust("changing", authority, "{role: billing}");
            assertThat(client.admin().access().whoAmI().roles()).containsExactly("billing");

            trust("changing", authority, "{claim: cn, value: other, role: billing}");
            assertThatThrownBy(() -> client.admin().access().whoAmI())
                    .hasMessageContaining("matches no entry");
        }
    }

    @Test
    @Tag("slow")
    void aConnectionEndsAtTheFirstExpiryAndComesBackWithRenewedFiles() throws Exception {
        TestAuthority brief =
                mesh.intermediate("CN=Brief CA", Duration.ofSeconds(10))
                        .issue("CN=billing,O=Brief");
        Path file = save(brief);
        try (HadronClient client = builder(file).connect()) {
            assertThat(client.admin().access().whoAmI().expires())
                    .isEqualTo(brief.chain().get(1).getNotAfter().toInstant());
            Files.move(
                    save(mesh.issue("CN=billing,O=Renewed")),
                    file,
                    StandardCopyOption.REPLACE_EXISTING);

            awaitAudit("CONNECTION", "or an authority above it, expired at");

            assertThat(client.admin().access().whoAmI().id()).endsWith("O=Renewed");
        }
    }

    @Test
    void aDocumentThatCannotWorkIsRefused() {
        assertThatThrownBy(() -> trust("bad", mesh, "{claim: sub, value: x, role: viewer}"))
                .hasMessageContaining("a certificate has no such claim");
        assertThatThrownBy(
                        () -> trust("bad", mesh, "{claim: subject, value: billing, role: viewer}"))
                .hasMessageContaining("a subject is a whole name");
        assertThatThrownBy(() -> trust("bad", mesh, "{role: viewer}], audience: hadron, keys: ["))
                .hasMessageContaining("is for signed tokens");
        assertThatThrownBy(() -> trust("bad", mesh, "{claim: other, value: x, role: viewer}"))
                .hasMessageContaining("the claim other has only one value");
        assertThatThrownBy(() -> trust("bad", mesh, "RULE:(/x/", "{role: viewer}"))
                .hasMessageContaining("is no regular expression");
    }

    private static void trust(String name, TestAuthority authority, String roles) throws Exception {
        trust(name, authority, "", roles);
    }

    private static void trust(String name, TestAuthority authority, String rules, String roles)
            throws Exception {
        apply(
                "{kind: Issuer, metadata: {name: %s}, spec: {certificates: \"%s\", principalRules: '%s', roles: [%s]}}"
                        .formatted(
                                name,
                                authority.withoutIssuers().certificates().replace("\n", "\\n"),
                                rules,
                                roles));
    }

    private static void apply(String documents) {
        try (HadronClient admin = admin()) {
            admin.admin().apply(ChangeSet.of("test.yaml", documents));
        }
    }

    private static HadronClient admin() {
        return builder()
                .tls(TlsOptions.defaults().withAuthorities(files.authority()))
                .token(node.adminToken())
                .connect();
    }

    private static ClientBuilder builder() {
        return HadronClient.builder("hadron+tls://" + node.node(1).address())
                .requestTimeout(PATIENCE);
    }

    private static ClientBuilder builder(TestAuthority shown) throws Exception {
        return builder(save(shown));
    }

    private static ClientBuilder builder(Path shown) {
        return builder()
                .tls(
                        TlsOptions.defaults()
                                .withAuthorities(files.authority())
                                .withCertificate(shown, shown));
    }

    private static Path save(TestAuthority shown) throws Exception {
        return Files.writeString(
                Files.createTempFile(folder, "client", ".pem"), shown.certificates() + shown.key());
    }

    private static String whoIs(TestAuthority shown) throws Exception {
        try (HadronClient client = builder(shown).connect()) {
            var caller = client.admin().access().whoAmI();
            return caller.id() + " " + caller.roles();
        }
    }

    private static void assertRefused(TestAuthority shown, String cause) {
        assertThatThrownBy(() -> whoIs(shown))
                .isInstanceOf(HadronException.Unauthorized.class)
                .hasMessageContaining(cause);
        awaitAudit("HELLO", cause);
    }

    private static void awaitAudit(String method, String detail) {
        try (HadronClient admin = admin();
                Reader audit = admin.reader("_hadron/audit").from(StartAt.first()).open()) {
            String line;
            do {
                line =
                        String.valueOf(
                                Objects.requireNonNull(audit.poll(PATIENCE), detail).valueText());
            } while (!line.contains(method) || !line.contains(detail));
        }
    }

    private static Map<String, Object> kafka(TestAuthority shown) throws Exception {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", node.bootstrap());
        config.put("security.protocol", "SSL");
        config.put("ssl.truststore.type", "PEM");
        config.put("ssl.truststore.location", files.authority().toString());
        config.put("ssl.keystore.type", "PEM");
        config.put("ssl.keystore.certificate.chain", shown.certificates());
        config.put("ssl.keystore.key", shown.key());
        return config;
    }

    private static Map<String, Object> withSasl(Map<String, Object> config, String token) {
        config.put("security.protocol", "SASL_SSL");
        config.put("sasl.mechanism", "PLAIN");
        config.put(
                "sasl.jaas.config",
                PlainLoginModule.class.getName()
                        + " required username=\"app\" password=\""
                        + token
                        + "\";");
        return config;
    }

    private static void write(Map<String, Object> config, String topic) throws Exception {
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "value")).get();
        }
    }
}
