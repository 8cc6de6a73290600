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
                            + ". Write required for a new cluster. Write open if everybody who reaches"
                            + " the node may read and delete all data, or if its cluster is still open");
        }
        if (config.security().mode() == SecurityMode.OPEN
                && written.containsKey("security.maxStale")) {
            problems.add(
                    "security.maxStale has no effect while security.mode is open. Remove it, or secure the node");
        }
        if (config.listen().tls().demandsCertificate()) {
            if (config.admin().enabled()
                    && config.admin().tls().isSet()
                    && !written.containsKey("admin.tls.clients")) {
                problems.add(unchosenDemand("admin.tls"));
            }
            if (written.get("listeners") instanceof Given.Items entries) {
                for (int i = 0; i < config.listeners().size(); i++) {
                    ListenerConfig listener = config.listeners().get(i);
                    Given.Settings entry = (Given.Settings) entries.items().get(i);
                    if (listener.tls().isSet()
                            && !entry.byName().containsKey("listeners[].tls.clients")) {
                        problems.add(unchosenDemand(listener.setting("tls")));
                    }
                }
            }
        }
        return problems;
    }

    private static String unchosenDemand(String section) {
        return section
                + ".clients must be written, because "
                + section
                + " replaces all of listen.tls, which demands client certificates. Write required,"
                + " or none to admit clients without a certificate on that port";
    }
}
