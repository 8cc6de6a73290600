package io.hadron.links.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.PrincipalRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A certificate gets no principal that it could not have had in Kafka. */
class CertificateNamingTest {
    private static final String RULES = "ssl.principal.mapping.rules";
    private static final String COMMON_NAME = "RULE:^CN=([^,]+).*$/$1/";
    private static final String SUBJECT = "CN=billing,O=Shop";

    private final List<String> notes = new ArrayList<>();
    private final Map<String, String> configs =
            new HashMap<>(
                    Map.of(
                            "listeners",
                            "INTERNAL://:9092, CLIENTS://:9093,USERS://:9094,CONTROLLER://:9095",
                            "listener.security.protocol.map",
                            "INTERNAL:SSL,CLIENTS:SSL,USERS:SASL_SSL,CONTROLLER:SSL,PARTNERS:SSL",
                            "inter.broker.listener.name",
                            "INTERNAL",
                            "controller.listener.names",
                            "CONTROLLER",
                            "ssl.client.auth",
                            "required",
                            RULES,
                            "DEFAULT"));

    private void set(String listener, String name, String value) {
        configs.put("listener.name." + listener + "." + name, value);
    }

    private CertificateNaming naming() {
        return CertificateNaming.of(configs, (_, reason) -> notes.add(reason));
    }

    @Test
    void theRulesOfTheBrokersListenerDoNotNameClients() {
        set("internal", RULES, COMMON_NAME);

        CertificateNaming naming = naming();

        assertThat(naming).isEqualTo(new CertificateNaming("", true, false));
        assertThat(naming.claimOf(SUBJECT)).isEqualTo("subject");
        assertThat(naming.claimOf("broker")).isEmpty();
        assertThat(notes).singleElement().asString().contains("differ", "clients=DEFAULT");
    }

    @Test
    void aListenersOwnDefaultOverridesTheRulesOfTheBroker() {
        configs.put(RULES, COMMON_NAME);
        set("clients", RULES, "DEFAULT");

        assertThat(naming()).isEqualTo(new CertificateNaming("", true, false));
    }

    @Test
    void mappedNamesAndWholeSubjectsBothKeepTheirEntries() {
        set("clients", RULES, COMMON_NAME);

        CertificateNaming naming = naming();

        assertThat(naming.claimOf("billing")).isEqualTo("principal");
        assertThat(naming.claimOf(SUBJECT)).isEqualTo("subject");
        assertThat(naming.complete()).isFalse();
        PrincipalRules rules = PrincipalRules.parse(naming.rules());
        assertThat(rules.principal(SUBJECT)).isEqualTo("billing");
        assertThat(rules.principal("O=Shop")).isEqualTo("O=Shop");
    }

    @Test
    void theRulesOfAListenerWithAnotherAuthorityStayBehind() {
        configs.put("listeners", "CLIENTS://:9093,PARTNERS://:9096");
        set("partners", RULES, COMMON_NAME);
        set("partners", "ssl.truststore.location", "partners.pem");

        assertThat(naming()).isEqualTo(new CertificateNaming("", true, false));
    }

    @Test
    void onlyListenersThatNameClientsByCertificatesCount() {
        set("clients", RULES, COMMON_NAME);
        set("internal", "ssl.client.auth", "none");
        set("removed", RULES, "RULE:.*/admin/");

        assertThat(naming()).isEqualTo(new CertificateNaming(COMMON_NAME, false, true));
        assertThat(notes).isEmpty();

        configs.put("listeners", "USERS://:9094");
        assertThat(naming()).isEqualTo(CertificateNaming.NONE);
    }

    @Test
    void hiddenListenersMayDiffer() {
        configs.remove("listeners");
        assertThat(naming()).isEqualTo(new CertificateNaming("", true, true));

        set("internal", RULES, COMMON_NAME);
        assertThat(naming()).isEqualTo(new CertificateNaming("", true, false));
    }
}
