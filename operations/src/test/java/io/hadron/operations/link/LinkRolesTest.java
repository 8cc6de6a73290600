package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.internal.admin.KafkaAccess;
import io.hadron.client.internal.admin.KafkaAccess.Acl;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.RolePatterns;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.RoleSpec.Verb;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.server.certs.CertificateFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkRolesTest {
    private static final List<String> TOPICS =
            List.of("a", "ab", "abc", "b", "ns..a", "ns..b", "n");
    private static final List<String> PATTERNS =
            List.of("*", "a", "a*", "ab", "ab*", "b", "n*", "ns.*", "ns..*", "ns..a", "ns..a*");
    private static final List<String> OPERATIONS =
            List.of(
                    "READ",
                    "WRITE",
                    "DESCRIBE",
                    "CREATE",
                    "DELETE",
                    "ALTER",
                    "ALTER_CONFIGS",
                    "ALL");
    private static final Map<Verb, List<String>> NEEDED =
            Map.of(
                    Verb.CONSUME,
                    List.of("READ", "DESCRIBE"),
                    Verb.PUBLISH,
                    List.of("WRITE", "DESCRIBE"),
                    Verb.VIEW,
                    List.of("DESCRIBE"),
                    Verb.MANAGE,
                    List.of("CREATE", "DELETE", "ALTER", "ALTER_CONFIGS", "DESCRIBE"));

    /** Existing topics keep their rights exactly. A later topic gets no more than in Kafka. */
    @Test
    void randomAclsGiveNoMoreThanKafkaAllows() {
        Random random = new Random(1);
        for (int round = 0; round < 600; round++) {
            List<Acl> acls =
                    Stream.generate(() ->
                                    acl(
                                            "User:u",
                                            random.nextInt(4) == 0,
                                            OPERATIONS.get(random.nextInt(OPERATIONS.size())),
                                            PATTERNS.get(random.nextInt(PATTERNS.size()))))
                            .limit(1 + random.nextInt(8))
                            .toList();
            List<RoleSpec> roles =
                    new AclRules(acls, Map.of("TOPIC", TOPICS), new TreeSet<>(Set.of("ns")))
                            .roles();
            for (String topic :
                    Stream.concat(TOPICS.stream(), Stream.of("abd", "az", "c", "ns..c", "other..a"))
                            .toList()) {
                NEEDED.forEach((verb, operations) -> {
                    boolean inKafka =
                            operations.stream()
                                    .allMatch(operation -> kafkaAllows(acls, operation, topic));
                    boolean here =
                            verb == Verb.VIEW
                                    ? NEEDED.keySet().stream()
                                            .anyMatch(each -> grants(roles, each, topic))
                                    : grants(roles, verb, topic);
                    assertThat(here)
                            .as("%s on %s with %s", verb, topic, acls)
                            .isEqualTo(TOPICS.contains(topic) ? inKafka : here && inKafka);
                });
            }
        }
    }

    private static boolean kafkaAllows(List<Acl> acls, String operation, String topic) {
        List<Acl> matching =
                acls.stream()
                        .filter(acl ->
                                acl.prefixed()
                                        ? topic.startsWith(acl.name())
                                        : acl.name().equals("*") || acl.name().equals(topic))
                        .toList();
        Set<String> same = Set.of(operation, "ALL");
        Set<String> implying =
                operation.equals("DESCRIBE")
                        ? Set.of("DESCRIBE", "ALL", "READ", "WRITE", "DELETE", "ALTER")
                        : same;
        return matching.stream().noneMatch(acl -> acl.denies() && same.contains(acl.operation()))
                && matching.stream()
                        .anyMatch(acl -> !acl.denies() && implying.contains(acl.operation()));
    }

    private static boolean grants(List<RoleSpec> roles, Verb verb, String topic) {
        KafkaNames.Scoped name = KafkaNames.split(topic);
        return roles.stream()
                .flatMap(role -> role.allow().stream())
                .filter(rule -> rule.namespace().equals(name.namespace().value()))
                .flatMap(rule -> rule.of(verb).stream())
                .map(RolePatterns::nameOf)
                .anyMatch(pattern ->
                        pattern.endsWith("*")
                                ? name.name().startsWith(pattern.replace("*", ""))
                                : pattern.equals(name.name()));
    }

    @Test
    void theRoleOfEveryoneDoesNotUndoTheDenialOfOne() {
        RolesResult result =
                translate(
                        "PEM",
                        acl("User:*", false, "READ", "a*"),
                        acl("User:CN=x", true, "READ", "ab"),
                        acl("User:y", false, "WRITE", "b"));

        assertThat(result.documents().split("---\n", -1))
                .hasSize(4)
                .satisfies(all -> {
                    assertThat(all[0]).contains("User:*", "\"a*\"");
                    assertThat(all[1])
                            .contains("User:CN=x", "abc")
                            .doesNotContain("- ab\n", "\"a*\"");
                    assertThat(all[2]).contains("name: old-y", "a*");
                    assertThat(all[3])
                            .contains("kind: Issuer", "claim: subject", "CN=x", "claim: other");
                });
        assertThat(result.commands())
                .containsExactly("hadron token create y --role old-y --save y.token");
    }

    @Test
    void aPrincipalThatIsDeniedEverythingIsNotAmongTheOthers() {
        RolesResult result =
                translate(
                        "PEM",
                        acl("User:*", false, "READ", "a"),
                        acl("User:CN=x", true, "ALL", "*"));

        assertThat(result.documents()).contains("claim: other", "value: \"CN=x\"");
    }

    @Test
    void theOthersGetNoEntryIfADeniedPrincipalCanHaveNone() {
        RolesResult result =
                translate(
                        "PEM",
                        acl("User:*", false, "READ", "a"),
                        acl("User:CN=\t", true, "ALL", "*"));

        assertThat(result.documents()).doesNotContain("claim: other");
        assertThat(result.omissions())
                .anyMatch(each -> each.reason().contains("cannot tell which certificates"));
    }

    @Test
    void whereListenersDifferASubjectHasBothEntriesAndTheOthersNone() {
        var source =
                new KafkaAccess(
                        List.of(
                                acl("User:*", false, "READ", "a"),
                                acl("User:CN=x", false, "READ", "b")),
                        List.of(
                                new KafkaAccess.Principal("User:*", "", false),
                                new KafkaAccess.Principal("User:CN=x", "subject", false)),
                        Map.of("TOPIC", TOPICS),
                        "",
                        "RULE:^(CN=[^,]+).*$/$1/,DEFAULT",
                        false,
                        List.of());

        RolesResult result =
                LinkRoles.translate("old", source, "PEM", new PresentAccess(Map.of())).json();

        assertThat(result.documents())
                .contains("claim: subject", "claim: principal")
                .doesNotContain("claim: other");
    }

    @Test
    void aPatternThatReachesTheStreamsOfOthersIsNamed() {
        var present =
                new PresentAccess(
                        Map.of(
                                "Stream/default/a",
                                "",
                                "Stream/default/payroll",
                                "",
                                "Stream/hr/files",
                                ""));

        RolesResult result =
                translate(
                        "",
                        present,
                        acl("User:u", false, "READ", "*"),
                        acl("User:v", false, "READ", "a*"));

        assertThat(result.omissions())
                .extracting(Omission::line)
                .singleElement()
                .asString()
                .contains("User:u allow READ on TOPIC *", "such as payroll");
    }

    @Test
    void authoritiesThatNoIssuerTakesAreRefused() {
        assertThatThrownBy(
                        () -> translate("A".repeat(10_001), acl("User:CN=x", false, "READ", "a")))
                .hasMessageContaining("an Issuer takes 10000");
    }

    @Test
    void aLaterRunTakesNothingAwayAndLetsNobodyBackIn(@TempDir Path home) throws Exception {
        CertificateFolder folder = new CertificateFolder(home);
        folder.create(List.of("localhost"), List.of());
        String authority = Files.readString(folder.authority());
        Acl locked = acl("User:CN=locked", false, "READ", "a");
        Map<String, String> applied = new HashMap<>();
        for (String yaml :
                translate(
                                authority,
                                acl("User:CN=moved", false, "WRITE", "a"),
                                acl("User:CN=moved", false, "READ", "b"),
                                acl("User:CN=gone", false, "WRITE", "b"),
                                locked)
                        .documents()
                        .split("\n---\n", -1)) {
            String edited = yaml.replace("value: \"CN=locked\"", "value: \"CN=by hand\"");
            applied.put(
                    DdlParser.parse(List.of(new SourceFile("", edited)))
                            .documents()
                            .getFirst()
                            .ref()
                            .toString(),
                    edited);
        }

        RolesResult later =
                translate(
                        "",
                        new PresentAccess(applied),
                        acl("User:CN=moved", false, "READ", "b"),
                        acl("User:CN=new", false, "READ", "b"),
                        locked);

        assertThat(later.documents())
                .contains(
                        "publish",
                        "value: \"CN=gone\"",
                        "value: \"CN=by hand\"",
                        "value: \"CN=new\"",
                        authority.lines().toList().get(1))
                .doesNotContain("value: \"CN=locked\"");
        assertThat(later.omissions())
                .extracting(Omission::line)
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("old-moved", "differs from the ACLs"),
                        line -> assertThat(line).contains("lacks the entry for CN=locked"));
    }

    @Test
    void eachRuleThatIsLeftOutIsNamed() {
        RolesResult result =
                translate(
                        "",
                        new Acl("User:CN=x", false, "READ", "TOPIC", "a", false, "10.0.0.1"),
                        new Acl(
                                "User:CN=x",
                                false,
                                "ALTER",
                                "CLUSTER",
                                "kafka-cluster",
                                false,
                                "*"),
                        new Acl(
                                "User:CN=x",
                                false,
                                "IDEMPOTENT_WRITE",
                                "CLUSTER",
                                "kafka-cluster",
                                false,
                                "*"),
                        new Acl("User:CN=x", false, "READ", "GROUP", "star*", false, "*"),
                        new Acl("User:CN=x", false, "READ", "GROUP", "default..alias", false, "*"),
                        acl("User:CN=x", false, "DELETE", "b"),
                        acl("User:CN=x", false, "WRITE", "b"));

        assertThat(result.omissions())
                .extracting(Omission::name)
                .containsExactlyInAnyOrder(
                        "User:CN=x allow READ on TOPIC a from 10.0.0.1",
                        "User:CN=x allow ALTER on CLUSTER kafka-cluster",
                        "User:CN=x allow READ on GROUP star*",
                        "User:CN=x allow READ on GROUP default..alias",
                        "User:CN=x allow DELETE on TOPIC b",
                        "certificates");
        assertThat(result.documents())
                .contains("publish")
                .doesNotContain("consume", "groups", "manage", "Issuer");
    }

    @Test
    void aPrincipalStaysTextAndTakesNoOtherName() {
        RolesResult result =
                translate(
                        "",
                        acl("User:x; rm -r\nkind: Role", false, "READ", "a"),
                        acl("User:admin", false, "READ", "a"));

        assertThat(result.documents().lines().filter(line -> line.startsWith("kind:"))).hasSize(2);
        assertThat(result.commands())
                .hasSize(2)
                .allMatch(command ->
                        command.matches("[\\w .-]+") && !command.contains("create admin "));
    }

    @Test
    void manyAclsFillSeveralRoles() {
        RolesResult result =
                translate(
                        "",
                        IntStream.range(0, 2_500)
                                .mapToObj(i -> acl("User:u", false, "READ", "t" + i))
                                .toArray(Acl[]::new));

        assertThat(result.commands())
                .containsExactly(
                        "hadron token create u --role old-u --role old.2-u --role old.3-u --save u.token");
        assertThat(result.omissions()).isEmpty();
    }

    private static Acl acl(String principal, boolean denies, String operation, String pattern) {
        boolean prefixed = pattern.length() > 1 && pattern.endsWith("*");
        return new Acl(
                principal,
                denies,
                operation,
                "TOPIC",
                prefixed ? pattern.replace("*", "") : pattern,
                prefixed,
                "*");
    }

    private static RolesResult translate(String authorities, Acl... acls) {
        return translate(authorities, new PresentAccess(Map.of()), acls);
    }

    private static RolesResult translate(String authorities, PresentAccess present, Acl... acls) {
        List<KafkaAccess.Principal> principals =
                Stream.of(acls)
                        .map(Acl::principal)
                        .distinct()
                        .map(name ->
                                new KafkaAccess.Principal(
                                        name, name.contains("=") ? "subject" : "", false))
                        .toList();
        return LinkRoles.translate(
                        "old",
                        new KafkaAccess(
                                List.of(acls),
                                principals,
                                Map.of("TOPIC", TOPICS),
                                "",
                                "",
                                true,
                                List.of()),
                        authorities,
                        present)
                .json();
    }
}
