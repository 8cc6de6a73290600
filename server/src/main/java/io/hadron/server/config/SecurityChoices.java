package io.hadron.server.config;

import io.hadron.core.model.SecurityMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The rules of security that depend on whether the operator has written a setting. */
final class SecurityChoices {
    private SecurityChoices() {}

    /** Returns a message for each choice that is missing, or that would have no effect. */
    static List<String> problems(ServerConfig config, Map<String, Given> written) {
        List<String> problems = new ArrayList<>();
        List<String> exposed = new ArrayList<>(config.portsOffLoopback());
        if (!HostPort.isLocal(config.peer().host())) {
            exposed.add("peer.port");
        }
        if (!exposed.isEmpty() && !written.containsKey("security.mode")) {
            problems.add(
                    "security.mode (HADRON_SECURITY_MODE) must be written, because other machines can reach "
                            + String.join(", ", exposed)
                            + ". Write required, with listen.tls, for a new cluster. Write open if everybody who reaches"
                            + " the node may read and delete all data, or if its cluster is still open");
        }
        if (config.security().mode() == SecurityMode.OPEN
                && written.containsKey("security.maxStale")) {
            problems.add(
                    "security.maxStale has no effect while security.mode is open. Remove it, or secure the node");
        }
        if (!config.admin().clientIssuer().isEmpty() && config.admin().clientSecret().isEmpty()) {
            problems.add("admin.clientIssuer has no effect. Remove it, or set admin.clientSecret");
        }
        checkPlainPorts(config, problems);
        TlsConfig main = config.listen().tls();
        if (config.admin().enabled()) {
            boolean chosen = written.containsKey("admin.tls.clients");
            checkDemand(main, config.admin().tls(), "admin.tls", chosen, problems);
        }
        if (written.get("listeners") instanceof Given.Items entries) {
            for (int i = 0; i < config.listeners().size(); i++) {
                ListenerConfig listener = config.listeners().get(i);
                Given.Settings entry = (Given.Settings) entries.items().get(i);
                boolean chosen = entry.byName().containsKey("listeners[].tls.clients");
                checkDemand(main, listener.tls(), listener.setting("tls"), chosen, problems);
            }
        }
        return problems;
    }

    private static void checkPlainPorts(ServerConfig config, List<String> problems) {
        Map<String, String> plain = config.portsWithoutTls();
        if (config.security().allowPlain()) {
            if (plain.isEmpty()) {
                problems.add(
                        "security.allowPlain has no effect, because every port for clients has a certificate."
                                + " Remove it. The mode mixed accepts plain connections beside TLS");
            }
            return;
        }
        plain.values().removeIf(HostPort::isLocal);
        if (config.security().mode() == SecurityMode.REQUIRED && !plain.isEmpty()) {
            problems.add(
                    "listen.tls must be set, because tokens and passwords would cross the network unencrypted to "
                            + String.join(", ", plain.keySet())
                            + ". hadron certs create makes the files. If a service mesh or a tunnel encrypts,"
                            + " set security.allowPlain (HADRON_SECURITY_ALLOW_PLAIN) to true");
        }
    }

    /** A port has either all of listen.tls, or a certificate and a demand of its own. */
    private static void checkDemand(
            TlsConfig main, TlsConfig own, String section, boolean chosen, List<String> problems) {
        if (own.isSet() && !chosen && main.demandsCertificate()) {
            problems.add(
                    section
                            + ".clients must be written, because "
                            + section
                            + " replaces all of listen.tls, which demands client certificates. Write required,"
                            + " or none to admit clients without a certificate on that port");
        }
        if (!own.isSet() && chosen && own.clients() != main.clients()) {
            problems.add(
                    section
                            + ".clients has no effect, because all of listen.tls applies. Remove it, or set "
                            + section
                            + ".certificate");
        }
    }
}
