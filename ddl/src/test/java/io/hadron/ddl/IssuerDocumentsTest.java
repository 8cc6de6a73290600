package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectRef;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuerDocumentsTest {
    private static final String SET = "{\"keys\":[{\"kty\":\"RSA\",\"n\":\"abc\",\"e\":\"AQAB\"}]}";

    private static DdlResult parse(String host, String fields) {
        return DdlParserTest.parse(
                "{kind: Issuer, metadata: {name: i}, spec: {issuer: 'https://"
                        + host
                        + "', audience: a, "
                        + fields
                        + "}}");
    }

    private static ChangeSet changes(DdlResult parsed) {
        assertThat(parsed.problems()).isEmpty();
        return ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE);
    }

    private static MetadataState at(int level) {
        var start =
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
                        0);
        var state = MetadataMachine.apply(MetadataState.genesis(), 1, start).state();
        return MetadataMachine.apply(
                        state, 2, new MetadataCommand.RaiseLevel(state.clusterId(), level, 1))
                .state();
    }

    private static String keysIn(DdlResult parsed) {
        return ((IssuerSpec) changes(parsed).objects().getFirst().spec()).keys();
    }

    @Test
    void aKeySetHasOneFormAndSurvivesItsRendering() {
        for (String keys :
                List.of(
                        SET,
                        "' " + SET.replace(",", ",\t") + "'",
                        "{keys: [{e: AQAB, n: abc, x5c: [long], kty: RSA}]}")) {
            assertThat(keysIn(parse("example.org", "keys: " + keys))).isEqualTo(SET);
        }
        var command =
                MetadataCommand.ApplyChangeSet.of(changes(parse("example.org", "keys: " + SET)), 1);
        var stored =
                MetadataMachine.apply(at(FeatureLevel.TEAMS), 3, command)
                        .state()
                        .access()
                        .issuer("i");
        assertThat(keysIn(DdlParserTest.parse(DdlRenderer.yaml(Objects.requireNonNull(stored)))))
                .isEqualTo(SET);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{keys: [{kty: RSA, n: a, e: b, d: hidden}]} | private key",
                "{keys: []} | key set",
                "{keys: [{kty: RSA}]} | key set",
                "\"{keys: [hidden\" | damaged",
                "/etc/keys.json | URL"
            })
    void aWrongKeySetIsRefusedWithoutAQuote(String keys, String cause) {
        assertThat(parse("example.org", "keys: " + keys).problems())
                .singleElement()
                .asString()
                .contains(cause)
                .doesNotContain("hidden");
    }

    @Test
    void aKeySetStaysOutOfTheLogOfOlderNodes() {
        var command =
                MetadataCommand.ApplyChangeSet.of(changes(parse("example.org", "keys: " + SET)), 1);
        MetadataState older = at(FeatureLevel.TEAMS - 1);
        assertThat(FeatureLevelGate.isTooNew(older, command)).isTrue();
        assertThat(FeatureLevelGate.refusal(older, command))
                .asString()
                .contains("key set", "level 15");
        assertThat(FeatureLevelGate.isTooNew(at(FeatureLevel.TEAMS), command)).isFalse();
    }

    @Test
    void aPlanWarnsOfEntriesThatOthersCouldMatch() {
        assertThat(warnings("gitlab.com", "")).singleElement().asString().contains("no role");
        assertThat(warnings("example.org", "claim: email, value: a,"))
                .singleElement()
                .asString()
                .contains("email_verified");
        assertThat(warnings("gitlab.com", "claim: namespace_id, value: 7,")).isEmpty();
        assertThat(warnings("example.org", "")).isEmpty();
    }

    private static List<String> warnings(String host, String condition) {
        MetadataState state = at(FeatureLevel.TEAMS);
        var plan =
                Planner.plan(
                        state, changes(parse(host, "roles: [{" + condition + " role: viewer}]")));
        return new Consequences(
                        state,
                        plan,
                        _ -> {
                            throw new AssertionError("an Issuer has no backlog");
                        })
                .warnings(ObjectRef.of(Kind.ISSUER, "i"));
    }
}
