package io.hadron.links.survey;

import static io.hadron.links.survey.KafkaSurvey.await;

import io.hadron.links.kafka.KafkaProblem;
import io.hadron.proto.wire.LinkKafkaAccess;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/** Reads the ACLs of a Kafka, and finds out how their principals log in. */
final class AccessSurvey {
    private static final String USER = "User:";

    private final KafkaSurvey survey;
    private final LinkKafkaAccess.Builder found;

    private final Set<String> scramUsers = new HashSet<>();

    private CertificateNaming naming = CertificateNaming.UNKNOWN;

    AccessSurvey(KafkaSurvey survey) {
        this.survey = survey;
        this.found = survey.found.getAccessBuilder();
    }

    void add() {
        Collection<AclBinding> acls;
        try {
            acls = await(survey.admin.describeAcls(AclBindingFilter.ANY).values());
        } catch (SecurityDisabledException _) {
            return; // without an authorizer, Kafka has no ACLs
        } catch (AuthorizationException _) {
            throw KafkaProblem.refused(
                    "the link's user needs Describe on the cluster to read the ACLs");
        }
        acls.forEach(this::add);
        check("configs of brokers", this::readBroker);
        check(
                "users",
                () ->
                        scramUsers.addAll(
                                await(survey.admin.describeUserScramCredentials().users())));
        if (acls.stream()
                .anyMatch(acl -> acl.entry().permissionType() != AclPermissionType.ALLOW)) {
            check(
                    "groups",
                    () ->
                            await(survey.admin.listGroups().all())
                                    .forEach(group -> found.addGroups(group.groupId())));
            check(
                    "transactional ids",
                    () ->
                            await(survey.admin.listTransactions().all())
                                    .forEach(each ->
                                            found.addTransactionalIds(each.transactionalId())));
        }
        // A user without ACLs of its own has those of User:*.
        Stream.concat(
                        acls.stream().map(acl -> acl.entry().principal()),
                        scramUsers.stream().map(name -> USER + name))
                .distinct()
                .forEach(this::addPrincipal);
    }

    private void add(AclBinding acl) {
        found.addAclsBuilder()
                .setPrincipal(acl.entry().principal())
                .setDenies(acl.entry().permissionType() != AclPermissionType.ALLOW)
                .setOperation(acl.entry().operation().name())
                .setResource(acl.pattern().resourceType().name())
                .setName(acl.pattern().name())
                .setPrefixed(acl.pattern().patternType() == PatternType.PREFIXED)
                .setHost(acl.entry().host());
    }

    private void check(String subject, Runnable part) {
        try {
            part.run();
        } catch (UnsupportedVersionException _) {
            // This version of Kafka has none of these.
        } catch (KafkaException e) {
            survey.omit("unchecked", subject, String.valueOf(e.getMessage()));
        }
    }

    private void readBroker() {
        Map<String, String> configs = new HashMap<>();
        boolean foreignNames = false;
        for (ConfigEntry entry : survey.brokerConfigs()) {
            String value = Objects.requireNonNullElse(entry.value(), "");
            // The name of a trust store's setting counts, although its value may be hidden.
            if (entry.value() != null || entry.isSensitive()) {
                configs.put(entry.name(), value);
            }
            // Kafka hides the values of an authorizer's settings, and shows only that they are set.
            if (entry.name().equals("super.users")) {
                survey.omit(
                        "broker",
                        entry.name(),
                        "these users need no ACLs, so they may lack roles: give them the role admin");
            } else if (entry.name().equals("allow.everyone.if.no.acl.found")
                    && !value.equals("false")) {
                survey.omit(
                        "broker",
                        entry.name(),
                        "if this is true, clients also use topics and groups that have no ACL: add those to their roles");
            } else if (entry.name().endsWith("principal.builder.class")
                    && !value.isEmpty()
                    && !value.equals(DefaultKafkaPrincipalBuilder.class.getName())) {
                survey.omit(
                        "broker",
                        entry.name() + "=" + value,
                        "Hadron cannot tell which certificates this plugin gives a name: add them to an Issuer");
                foreignNames = true;
            }
        }
        naming =
                foreignNames
                        ? CertificateNaming.NONE
                        : CertificateNaming.of(
                                configs, (name, reason) -> survey.omit("broker", name, reason));
        found.setPrincipalRules(naming.rules()).setNamesKnown(naming.complete());
    }

    private void addPrincipal(String principal) {
        String name = principal.startsWith(USER) ? principal.substring(USER.length()) : "";
        found.addPrincipalsBuilder()
                .setName(principal)
                .setClaim(naming.claimOf(name))
                .setScram(scramUsers.contains(name));
    }
}
