package io.hadron.server.auth;

import io.hadron.control.session.Identity;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.AccessText;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Range;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.proto.tls.Certificates;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.config.SecurityWarning;
import io.hadron.server.tls.ServedCertificate;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Judges client certificates by the Issuers that have authorities. Thread-safe. */
final class CertificateIssuers {
    private static final String ADVICE =
            "Use a valid certificate with its intermediate certificates, or ask an administrator to compare it with the Issuer.";

    private static final Duration NOTICE = Duration.ofDays(21);

    private record Candidate(IssuerInfo issuer, CertificatePath path) {}

    /** The parsed authorities, by their text. */
    private final Map<String, List<X509Certificate>> parsed = new ConcurrentHashMap<>();

    /**
     * The entries, by the identity of the spec: its hash code would cost more than the index saves.
     */
    private final Map<IssuerSpec, CertificateRoles> indexes =
            Collections.synchronizedMap(new IdentityHashMap<>());

    static List<IssuerInfo> in(AccessView view) {
        return view.issuers().stream().filter(issuer -> issuer.spec().signsCertificates()).toList();
    }

    /** Checks signatures, so it must not run on an event loop. */
    Authentication check(List<X509Certificate> chain, AccessView view, Instant now) {
        List<Candidate> candidates = new ArrayList<>();
        for (IssuerInfo issuer : in(view)) {
            CertificatePath path = CertificatePath.find(chain, authorities(issuer), now);
            if (path != null) {
                candidates.add(new Candidate(issuer, path));
            }
        }
        X509Certificate own = chain.getFirst();
        // Only the nearest authority counts. Else a team's authority could name the callers of the
        // company's root.
        int nearest =
                candidates.stream().mapToInt(each -> each.path.below().size()).min().orElse(0);
        List<Authentication> results =
                candidates.stream()
                        .filter(each -> each.path.below().size() == nearest)
                        .map(each -> judge(own, each, now))
                        .toList();
        return results.isEmpty()
                ? refused(
                        own,
                        "is from "
                                + Certificates.shown(own.getIssuerX500Principal().getName())
                                + ", and no Issuer has that authority",
                        "")
                : results.stream()
                        .filter(Accepted.class::isInstance)
                        .findFirst()
                        .orElse(results.getFirst());
    }

    private Authentication judge(X509Certificate own, Candidate candidate, Instant now) {
        IssuerInfo issuer = candidate.issuer;
        String object = issuer.ref().toString();
        try {
            String problem = candidate.path.problem(now);
            if (problem != null) {
                return refused(own, problem, object);
            }
            CertificateNames names = CertificateNames.of(own);
            CertificateRoles entries =
                    indexes.computeIfAbsent(issuer.spec(), CertificateRoles::new);
            String subject = names.subject().getName();
            // The length bounds the time and the stack of the rules' regular expressions.
            Range.check("length of the subject", subject.length(), 0, AccessText.MAX_TEXT);
            String principal = entries.rules.principal(subject);
            if (principal == null) {
                return refused(own, "matches no rule in spec.principalRules of its Issuer", object);
            }
            List<String> roles = entries.of(names, principal);
            if (roles.isEmpty()) {
                return refused(
                        own,
                        "matches no entry in spec.roles of its Issuer: it has "
                                + Certificates.shown(
                                        (principal.equals(subject)
                                                        ? ""
                                                        : "principal " + principal + "; ")
                                                + names.describe()),
                        object);
            }
            return new Accepted(
                    Identity.subject(issuer.name(), AccessText.line(names.caller()), roles),
                    new Proof.Certificate(issuer),
                    candidate.path.firstExpiry().toEpochMilli());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return refused(
                    own, "has no usable name: " + Certificates.shown(e.getMessage()), object);
        }
    }

    private static Refused refused(X509Certificate own, String problem, String object) {
        String subject = Certificates.shown(own.getSubjectX500Principal().getName());
        return new Refused(
                Refusals.unauthorized(
                        "the client certificate "
                                + (subject.isEmpty() ? "" : "of " + subject + " ")
                                + problem,
                        ADVICE),
                object,
                Authentication.Ground.ISSUER);
    }

    List<X509Certificate> authorities(AccessView view) {
        return in(view).stream().flatMap(issuer -> authorities(issuer).stream()).toList();
    }

    private List<X509Certificate> authorities(IssuerInfo issuer) {
        return parsed.computeIfAbsent(
                issuer.spec().certificates(),
                text -> {
                    try {
                        return CertificateFactory.getInstance("X.509")
                                .generateCertificates(
                                        new ByteArrayInputStream(
                                                text.getBytes(StandardCharsets.US_ASCII)))
                                .stream()
                                .map(X509Certificate.class::cast)
                                .toList();
                    } catch (CertificateException e) {
                        throw new IllegalStateException(
                                "the certificates of " + issuer.ref() + " cannot be read", e);
                    }
                });
    }

    /** Drops the authorities of Issuers that were changed or deleted. */
    void retain(AccessView view) {
        indexes.clear();
        parsed.keySet()
                .retainAll(
                        in(view).stream()
                                .map(issuer -> issuer.spec().certificates())
                                .collect(Collectors.toSet()));
    }

    /**
     * Describes the Issuers whose certificates do not work on this node, or soon will not.
     *
     * @param ports the certificates of the ports for clients
     */
    List<SecurityWarning> warnings(AccessView view, List<ServedCertificate> ports, Instant now) {
        List<SecurityWarning> all = new ArrayList<>();
        for (IssuerInfo issuer : in(view)) {
            List<X509Certificate> authorities = authorities(issuer);
            Instant end =
                    Collections.max(authorities, Comparator.comparing(X509Certificate::getNotAfter))
                            .getNotAfter()
                            .toInstant();
            if (ports.isEmpty()) {
                all.add(
                        new SecurityWarning(
                                issuer.ref()
                                        + " has no effect: without TLS, no client can show a certificate",
                                "set listen.tls"));
            } else if (ports.stream()
                    .noneMatch(port -> authorities.stream().anyMatch(port::admitsClientsOf))) {
                String section = ports.getFirst().section();
                all.add(
                        new SecurityWarning(
                                issuer.ref()
                                        + " has no effect: "
                                        + section
                                        + ".authorities does not admit its certificates",
                                "add its authorities to that file, or remove "
                                        + section
                                        + ".clients"));
            } else if (end.isBefore(now.plus(NOTICE))) {
                all.add(
                        new SecurityWarning(
                                "the last authority of "
                                        + issuer.ref()
                                        + (end.isBefore(now) ? " expired at " : " expires at ")
                                        + end,
                                "add its successor to spec.certificates"));
            }
        }
        return all;
    }
}
