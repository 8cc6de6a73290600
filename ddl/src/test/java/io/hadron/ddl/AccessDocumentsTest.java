package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.RoleInfo;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class AccessDocumentsTest {
    private static final ObjectMeta META =
            ObjectMeta.created(new ObjectId(1), Labels.NONE, null, 0);
    private static final String PEM =
            """
            -----BEGIN CERTIFICATE-----
            MIIBdTCCARugAwIBAgIUC745sJN0wzC5TYL9zRw+11p9GkQwCgYIKoZIzj0EAwIw
            DzENMAsGA1UEAwwEdGVzdDAgFw0yNjEyMjcxMjUwNDZaGA8yMTI2MTIwMzEyNTA0
            NlowDzENMAsGA1UEAwwEdGVzdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCNA
            ZA1eJXO5zFlqhW58HcUG38o0ZHSU8Vw2eD1sI/SE3Dvb9ZbH+YUIUPYIfpwiGHfT
            uHveQr3Lu/fIMLfPA8qjUzBRMB0GA1UdDgQWBBSNVBp6xnEJu1aKZa9xv2RYgb+Q
            sDAfBgNVHSMEGDAWgBSNVBp6xnEJu1aKZa9xv2RYgb+QsDAPBgNVHRMBAf8EBTAD
            AQH/MAoGCCqGSM49BAMCA0gAMEUCIHeC2XHt6QqTq1iwZrepNSjQteluzOaXCBKn
            ygq922DzAiEAvQi9cq0mRRWjK5Pi47f22txE/eRMsO534NVdbmnwkqU=
            -----END CERTIFICATE-----
            """;

    @Test
    void aRoleWithEveryRightReadsBack() {
        SortedMap<RoleSpec.Verb, List<String>> patterns = new TreeMap<>();
        for (RoleSpec.Verb verb : RoleSpec.Verb.values()) {
            patterns.put(verb, List.of("*"));
        }
        patterns.put(RoleSpec.Verb.PUBLISH, List.of("null", "007", "no", ".*"));
        patterns.put(RoleSpec.Verb.TOPICS, List.of(">", "a,\"\\#.*", "\u00e4\ud83d\ude00"));
        var spec =
                new RoleSpec(
                        List.of(new RoleSpec.Rule("team-*", patterns)),
                        RoleSpec.ClusterRight.OPERATE,
                        new RoleSpec.Quota(1_001, 1 << 30, 5));
        assertThat(readBack(new RoleInfo(META, "r", spec)))
                .isEqualTo(new DesiredObject("r", Labels.NONE, spec, Origin.NONE));
    }

    @Test
    void anIssuerWithEveryFieldReadsBack() {
        var roles =
                List.of(
                        new IssuerSpec.RoleMapping("", "", "viewer"),
                        new IssuerSpec.RoleMapping("https://example.org/a b", "true", "r"));
        var spec =
                new IssuerSpec(
                        "https://example.org/",
                        "123",
                        roles,
                        "http://[::1]:80/k?a=b",
                        PEM + PEM,
                        true);
        assertThat(readBack(new IssuerInfo(META, "i", spec)))
                .isEqualTo(new DesiredObject("i", Labels.NONE, spec, Origin.NONE));
    }

    @Test
    void certificatesMayBeFoldedOrHaveTextAroundThem() {
        for (String text :
                List.of(
                        PEM.replace("\n", " "),
                        PEM.replace("\n", "\r\n"),
                        "subject=test\n" + PEM + "\n\n")) {
            assertThat(
                            ((IssuerSpec) withAuthorities(text).documents().getFirst().spec())
                                    .authorities())
                    .isEqualTo(PEM);
        }
    }

    @Test
    void damagedCertificatesAndKeysAreRefusedWithoutAnEcho() {
        assertThat(withAuthorities(PEM + PEM.substring(0, 200)).problems().toString())
                .contains("certificate 2 is incomplete");
        assertThat(
                        withAuthorities(PEM + PEM.replace("CERTIFICATE", "PRIVATE KEY"))
                                .problems()
                                .toString())
                .contains("contains a private key")
                .doesNotContain("MII");
    }

    @Test
    void plainHttpIsOnlyForLoopback() {
        assertThat(
                        List.of(
                                "https://example.org:8443/a%20b",
                                "http://localhost", "http://127.0.0.2:8200/v1", "http://[::1]/"))
                .allMatch(url -> IssuerSpec.addressProblem(url) == null);
        assertThat(
                        List.of(
                                "http://localhost.example.org",
                                "http://127.0.0.1.example.org",
                                "http://localhost@example.org",
                                "http://localhost\\@example.org",
                                "http://127.0.0.256",
                                "file:///keys",
                                "example.org",
                                "https://example.org:70000",
                                "https://example.org/%",
                                "https://example.org/" + "a".repeat(9_000)))
                .noneMatch(url -> IssuerSpec.addressProblem(url) == null);
    }

    private static DdlResult withAuthorities(String text) {
        return DdlParserTest.parse(
                "kind: Issuer\nmetadata: {name: i}\nspec:\n  issuer: https://example.org\n  audience: a\n  authorities: \""
                        + text.replace("\n", "\\n").replace("\r", "\\r")
                        + "\"");
    }

    private static DesiredObject readBack(SchemaObject object) {
        String yaml = DdlRenderer.yaml(object);
        assertThat(new Load(LoadSettings.builder().build()).loadFromString(yaml))
                .isEqualTo(DdlRenderer.map(object));
        DdlResult read = DdlParserTest.parse(yaml);
        assertThat(read.problems()).isEmpty();
        return read.documents().getFirst().withOrigin(Origin.NONE);
    }
}
