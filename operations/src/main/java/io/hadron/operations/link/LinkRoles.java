package io.hadron.operations.link;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.KafkaAccess;
import io.hadron.client.internal.admin.KafkaAccess.Acl;
import io.hadron.client.internal.admin.KafkaAccess.Principal;
import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.machine.Digest;
import io.hadron.core.model.AccessText;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.IssuerSpec.RoleMapping;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.RoleSpec;
import io.hadron.ddl.DdlRenderer;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writes the documents that give the clients of a link's Kafka their permissions here. It changes
 * nothing.
 */
public final class LinkRoles {
    private static final String EVERYONE = "User:*";
    private static final String USER = "User:";
    private static final int MAX_PART = 40;

    /** The longest text in a document. */
    private static final int MAX_AUTHORITIES = 10_000;

    private final String link;
    private final KafkaAccess source;
    private final PresentAccess present;

    /** The streams of this cluster that are no topics of the source. */
    private final NavigableSet<String> strangers;

    private final Map<String, List<Acl>> byPrincipal;
    private final SortedSet<String> namespaces = new TreeSet<>();
    private final List<String> documents = new ArrayList<>();
    private final List<RoleMapping> mappings = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private final Set<KafkaFacts.Omitted> omitted = new LinkedHashSet<>();

    private LinkRoles(String link, KafkaAccess source, PresentAccess present) {
        this.present = present;
        this.link = link;
        this.source = source;
        this.strangers = present.topics();
        source.names().getOrDefault("TOPIC", List.of()).forEach(strangers::remove);
        this.byPrincipal = source.acls().stream().collect(Collectors.groupingBy(Acl::principal));
        source.names()
                .getOrDefault("TOPIC", List.of())
                .forEach(topic -> namespaces.add(KafkaNames.split(topic).namespace().value()));
        namespaces.remove(NamespaceName.DEFAULT.value());
        omitted.addAll(source.omissions());
    }

    /**
     * Asks the link's Kafka.
     *
     * @param authorities the PEM text of Kafka's trust store; empty = the signer of the link's own
     *     certificate
     * @param replace true to ignore the documents that the cluster has already
     */
    public static Report<RolesResult> of(
            Call call, String link, String authorities, boolean replace) {
        if (!Mirroring.leadsToKafka(call, link)) {
            throw OperationFailure.usage(
                    link + " leads to Hadron, which has no ACLs",
                    "copy the output of hadron get roles from the source");
        }
        call.say("Asking " + link + " for its ACLs.");
        KafkaAccess source =
                ClientTools.of(call.admin())
                        .links()
                        .kafkaAccess(link)
                        .orElseThrow(() ->
                                OperationFailure.failed(
                                        "this node is too old to read the ACLs of a Kafka",
                                        "update all nodes"));
        if (source.acls().isEmpty()) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the Kafka of " + link + " has no ACLs",
                    "write a Role for each application; hadron link mirror --dry-run lists the users");
        }
        PresentAccess present =
                PresentAccess.of(ClientTools.of(call.admin()).backups().documents());
        return translate(link, source, authorities, replace ? present.onlyStreams() : present);
    }

    static Report<RolesResult> translate(
            String link, KafkaAccess source, String authorities, PresentAccess present) {
        LinkRoles roles = new LinkRoles(link, source, present);
        source.principals().stream()
                .sorted(Comparator.comparing(Principal::name))
                .forEach(roles::add);
        roles.addIssuer(authorities);
        return roles.report();
    }

    private void add(Principal principal) {
        List<Acl> own = byPrincipal.getOrDefault(principal.name(), List.of());
        List<Acl> all = new ArrayList<>(own);
        if (!principal.name().equals(EVERYONE)) {
            all.addAll(byPrincipal.getOrDefault(EVERYONE, List.of()));
        }
        AclRules rules = new AclRules(all, source.names(), namespaces);
        for (Acl acl : own) {
            String difference = rules.difference(acl);
            if (difference != null) {
                omit("acl", describe(acl), difference);
            }
            String stranger = rules.firstReached(acl, strangers);
            if (stranger != null) {
                omit(
                        "acl",
                        describe(acl),
                        "here it also matches streams that Kafka lacks, such as "
                                + stranger
                                + ". Narrow the role if they belong to others");
            }
        }
        String name = nameOf(principal.name());
        List<String> roles = new ArrayList<>();
        List<RoleSpec> specs = rules.roles();
        if (specs.isEmpty()
                && !own.isEmpty()
                && isCertified(principal)
                && byPrincipal.containsKey(EVERYONE)) {
            // Without an entry, it would get the role of everyone, which its denials rule out.
            specs =
                    List.of(
                            new RoleSpec(
                                    List.of(), RoleSpec.ClusterRight.NONE, RoleSpec.Quota.NONE));
        }
        for (RoleSpec spec : specs) {
            String role =
                    shortened(link)
                            + (roles.isEmpty() ? "" : "." + (roles.size() + 1))
                            + "-"
                            + name;
            roles.add(role);
            documents.add(
                    "# "
                            + printable(principal.name())
                            + "\n"
                            + yamlOf(ObjectRef.of(Kind.ROLE, role), spec));
        }
        if (!roles.isEmpty()) {
            addLogin(principal, name, roles);
        }
    }

    private String yamlOf(ObjectRef role, RoleSpec spec) {
        DesiredObject now = present.parsed(role);
        if (now == null) {
            return DdlRenderer.yaml(role, spec);
        }
        if (!now.spec().equals(spec)) {
            omit(
                    "role",
                    role.name(),
                    "differs from the ACLs of today, and stays as it is. --replace follows the ACLs");
        }
        return DdlRenderer.yaml(role, now.labels(), now.spec());
    }

    private static String userOf(String principal) {
        return principal.substring(principal.indexOf(':') + 1);
    }

    private static boolean isCertified(Principal principal) {
        String user = userOf(principal.name());
        return !principal.claim().isEmpty()
                && printable(user).equals(user)
                && user.length() <= AccessText.MAX_TEXT;
    }

    /**
     * Gives the role of everyone to the other certificates, unless one of them could be a denied
     * principal.
     */
    private void addOthers(List<String> roles) {
        boolean safe =
                source.namesKnown()
                        && source.principals().stream()
                                .filter(each -> !each.claim().isEmpty() && !isCertified(each))
                                .flatMap(each ->
                                        byPrincipal.getOrDefault(each.name(), List.of()).stream())
                                .noneMatch(Acl::denies);
        if (safe) {
            roles.forEach(role -> mappings.add(new RoleMapping(IssuerSpec.OTHER, "*", role)));
        }
        omit(
                "user",
                EVERYONE,
                "a user without ACLs of its own needs the role "
                        + String.join(" and ", roles)
                        + (safe
                                ? ". The Issuer gives it to certificates"
                                : ". The Issuer cannot tell which certificates those are: add their entries"));
    }

    private void addLogin(Principal principal, String name, List<String> roles) {
        if (principal.name().equals(EVERYONE)) {
            addOthers(roles);
            return;
        }
        String user = userOf(principal.name());
        boolean certified = isCertified(principal);
        if (certified) {
            roles.forEach(role -> mappings.add(new RoleMapping(principal.claim(), user, role)));
            // The rules of another listener may shorten a longer subject to this one.
            if (principal.claim().equals("subject") && !source.principalRules().isEmpty()) {
                roles.forEach(role -> mappings.add(new RoleMapping("principal", user, role)));
            }
        }
        if (!certified || principal.scram()) {
            commands.add(
                    "hadron token create "
                            + name
                            + " --role "
                            + String.join(" --role ", roles)
                            + " --save "
                            + name
                            + ".token");
            if (!name.equals(user)) {
                omit(
                        "user",
                        printable(principal.name()),
                        "its token is called "
                                + name
                                + ". For a certificate, add the role "
                                + roles.getFirst()
                                + " to an Issuer instead");
            }
        }
    }

    private void addIssuer(String authorities) {
        ObjectRef ref = ObjectRef.of(Kind.ISSUER, link);
        DesiredObject now = present.parsed(ref);
        String trusted = authorities.isEmpty() ? source.authority() : authorities;
        String rules = source.principalRules();
        Set<RoleMapping> entries = new LinkedHashSet<>();
        if (now != null && now.spec() instanceof IssuerSpec issuer) {
            if (!issuer.signsCertificates()) {
                omit(
                        "issuer",
                        link,
                        "accepts signed tokens, so there is no Issuer for certificates: use a link with another name");
                return;
            }
            trusted = authorities.isEmpty() ? issuer.certificates() : authorities;
            rules = issuer.principalRules();
            entries.addAll(issuer.roles());
            // The role of a client that was locked out still exists.
            for (RoleMapping entry : mappings) {
                if (present.has(ObjectRef.of(Kind.ROLE, entry.role()))
                        && !entries.contains(entry)) {
                    omit(
                            "issuer",
                            link,
                            "lacks the entry for "
                                    + entry.value()
                                    + ", which stays so. --replace follows the ACLs");
                } else {
                    entries.add(entry);
                }
            }
            if (!rules.equals(source.principalRules())) {
                omit(
                        "issuer",
                        link,
                        "its principalRules differ from Kafka's, and stay as they are. --replace follows Kafka");
            }
        } else {
            entries.addAll(mappings);
        }
        if (entries.isEmpty()) {
            return;
        }
        if (trusted.isEmpty()) {
            if (entries.stream().anyMatch(entry -> !entry.claim().equals(IssuerSpec.OTHER))) {
                omit(
                        "unchecked",
                        "certificates",
                        "there is no Issuer for them, since Kafka does not show its trust store: repeat the command with --authorities FILE");
            }
            return;
        }
        if (trusted.length() > MAX_AUTHORITIES) {
            throw OperationFailure.usage(
                    "the authorities have "
                            + trusted.length()
                            + " characters, and an Issuer takes "
                            + MAX_AUTHORITIES,
                    "give --authorities a file with only those that sign the clients' certificates");
        }
        if (entries.size() > IssuerSpec.MAX_CERTIFICATE_MAPPINGS) {
            omit(
                    "issuer",
                    link,
                    "has "
                            + entries.size()
                            + " entries, and apply takes "
                            + IssuerSpec.MAX_CERTIFICATE_MAPPINGS
                            + ": let clients share a role by the claim ou, or write an Issuer for each authority");
        }
        if (authorities.isEmpty() && now == null) {
            omit(
                    "unchecked",
                    "certificates",
                    "the Issuer trusts the authority of the link's own certificate. If Kafka trusts more, name them all with --authorities FILE");
        }
        documents.add(
                DdlRenderer.yaml(
                        ref,
                        now == null ? Labels.NONE : now.labels(),
                        IssuerSpec.ofCertificates(trusted, rules, List.copyOf(entries))));
    }

    private Report<RolesResult> report() {
        List<Omission> omissions = Omission.of(List.copyOf(omitted));
        List<String> notes = new ArrayList<>();
        if (!omissions.isEmpty()) {
            notes.add("These do not carry over as they are:");
            omissions.forEach(each -> notes.add("  " + each.line()));
        }
        notes.add(
                "Unlike in Kafka, a caller who may use or see a topic or group also sees its configs, and every caller sees the brokers' configs.");
        if (!source.principalRules().isEmpty()) {
            notes.add(
                    "With mapping rules, any principal may be a certificate's. If it logs in with PLAIN, create a token with its role.");
        }
        if (!commands.isEmpty()) {
            notes.add(
                    "Kafka does not reveal passwords. After you have applied the documents, create a token for each user:");
            commands.forEach(command -> notes.add("  " + command));
        }
        return Report.of(
                new RolesResult(String.join("---\n", documents), commands, omissions), notes);
    }

    private void omit(String kind, String name, String reason) {
        omitted.add(new KafkaFacts.Omitted(kind, name, reason, ""));
    }

    /**
     * Returns a name for a role and a token. It depends on no other principal, so a later run gives
     * the same.
     */
    private static String nameOf(String principal) {
        String user = userOf(principal);
        // The token admin belongs to the cluster's administrator.
        if (principal.startsWith(USER)
                && user.matches("[A-Za-z0-9][\\w.-]*")
                && user.length() <= MAX_PART
                && !user.equals("admin")) {
            return user;
        }
        String first =
                user.equals("*")
                        ? "everyone"
                        : user.replaceFirst("^CN=([^,]*).*", "$1")
                                .replaceAll("[^\\w.]+", "-")
                                .replaceAll("^[-.]+|-+$", "");
        return (first.isEmpty() ? "user" : shortened(first))
                + "-"
                + HexFormat.of().toHexDigits((int) Digest.of(principal));
    }

    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), MAX_PART));
    }

    private static String describe(Acl acl) {
        return printable(
                acl.principal()
                        + (acl.denies() ? " deny " : " allow ")
                        + acl.operation()
                        + " on "
                        + acl.resource()
                        + " "
                        + acl.name()
                        + (acl.prefixed() ? "*" : "")
                        + (acl.host().equals("*") ? "" : " from " + acl.host()));
    }

    /** Kafka's names are any text, which must not leave a comment or a line. */
    private static String printable(String text) {
        return text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
