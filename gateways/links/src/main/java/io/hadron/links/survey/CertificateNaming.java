package io.hadron.links.survey;

import io.hadron.core.model.IssuerSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * How the listeners of a Kafka turn certificates into principals. Each listener has its own mapping
 * rules, and an Issuer has one list for all certificates.
 *
 * @param rules those for the Issuer; empty = none
 * @param wholeSubjects true if a listener takes the whole subject as the principal
 * @param complete true if the Issuer gives each certificate the one principal that it has in Kafka
 */
record CertificateNaming(String rules, boolean wholeSubjects, boolean complete) {
    /** For brokers that do not show their configs. */
    static final CertificateNaming UNKNOWN = new CertificateNaming("", true, false);

    /** For brokers that name no certificate in a way that an Issuer can follow. */
    static final CertificateNaming NONE = new CertificateNaming("", false, false);

    private static final String RULES = "ssl.principal.mapping.rules";
    private static final String DEFAULT = "DEFAULT";
    private static final String PREFIX = "listener.name.";

    /**
     * Reads the configs of a broker.
     *
     * @param omit gets a setting that does not carry over, and the reason
     */
    static CertificateNaming of(Map<String, String> configs, BiConsumer<String, String> omit) {
        SortedMap<String, String> all = rulesByListener(configs);
        if (all.isEmpty()) {
            return NONE;
        }
        boolean uniform = all.values().stream().distinct().count() == 1;
        boolean whole = all.containsValue(DEFAULT);
        String rules = rulesOfClients(all, configs);
        if (!uniform) {
            omit.accept(
                    RULES,
                    "the listeners differ: "
                            + all
                            + ". The Issuer has "
                            + (rules.isEmpty() ? "none of these rules" : "the rules " + rules)
                            + ", and no entry for other certificates: add those that it lacks");
        }
        try {
            // An Issuer refuses a certificate that matches none of its rules.
            return new CertificateNaming(
                    IssuerSpec.checkRules(whole && !rules.isEmpty() ? rules + ",DEFAULT" : rules),
                    whole,
                    uniform);
        } catch (IllegalArgumentException e) {
            omit.accept(RULES, e.getMessage() + ". Add the certificates to an Issuer by hand");
            return new CertificateNaming("", whole, false);
        }
    }

    /**
     * Returns rules that any client could have used in Kafka. Those of the brokers' listener, or of
     * a listener with its own trust store, would give a client the name of a stranger.
     */
    private static String rulesOfClients(
            SortedMap<String, String> all, Map<String, String> configs) {
        SortedMap<String, String> clients = new TreeMap<>(all);
        if (clients.size() > 1) {
            String protocol = configs.getOrDefault("security.inter.broker.protocol", "");
            clients.remove(lower(configs.getOrDefault("inter.broker.listener.name", protocol)));
        }
        boolean differ = clients.values().stream().distinct().count() > 1;
        if (differ && clients.keySet().stream().anyMatch(name -> hasOwnTrust(configs, name))) {
            return "";
        }
        return clients.values().stream()
                .filter(rules -> !rules.equals(DEFAULT))
                .findFirst()
                .orElse("");
    }

    private static boolean hasOwnTrust(Map<String, String> configs, String listener) {
        return configs.keySet().stream()
                .anyMatch(name -> name.startsWith(PREFIX + listener + ".ssl.truststore."));
    }

    /** Returns the rules of each listener on which a certificate gives a client its principal. */
    private static SortedMap<String, String> rulesByListener(Map<String, String> configs) {
        List<String> controllers = items(configs, "controller.listener.names");
        SortedMap<String, String> all = new TreeMap<>();
        for (String listener : listeners(configs)) {
            String protocol =
                    items(configs, "listener.security.protocol.map").stream()
                            .filter(pair -> pair.startsWith(listener + ":"))
                            .map(pair -> pair.substring(listener.length() + 1))
                            .findFirst()
                            .orElse(listener);
            if (!controllers.contains(listener)
                    && !protocol.matches("plaintext|sasl_plaintext|sasl_ssl")
                    && !setting(configs, listener, "ssl.client.auth").equalsIgnoreCase("none")) {
                String rules = setting(configs, listener, RULES);
                all.put(listener, rules.isEmpty() ? DEFAULT : rules);
            }
        }
        return all;
    }

    private static List<String> listeners(Map<String, String> configs) {
        List<String> named =
                items(configs, "listeners").stream()
                        .map(address -> address.replaceFirst(":.*", ""))
                        .toList();
        if (!named.isEmpty()) {
            return named;
        }
        // A broker that hides its listeners may have one more than its settings name.
        Stream<String> withRules =
                configs.keySet().stream()
                        .filter(name -> name.startsWith(PREFIX) && name.endsWith("." + RULES))
                        .map(name -> name.substring(PREFIX.length()).replace("." + RULES, ""));
        return Stream.concat(withRules, Stream.of("*")).toList();
    }

    private static String setting(Map<String, String> configs, String listener, String name) {
        return configs.getOrDefault(PREFIX + listener + "." + name, configs.getOrDefault(name, ""))
                .strip();
    }

    private static List<String> items(Map<String, String> configs, String name) {
        return Stream.of(lower(configs.getOrDefault(name, "")).replace(" ", "").split(",", -1))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns the claim of the certificates that Kafka gives a name; empty = none, or unknown. */
    String claimOf(String name) {
        if (name.isEmpty() || name.equals("*") || name.equals("ANONYMOUS")) {
            return "";
        }
        if (wholeSubjects && isSubject(name)) {
            return "subject";
        }
        return rules.isEmpty() ? "" : "principal";
    }

    /** Kafka compares principals as text, so a subject in another spelling never matched. */
    private static boolean isSubject(String name) {
        try {
            return new X500Principal(name).getName().equals(name);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
