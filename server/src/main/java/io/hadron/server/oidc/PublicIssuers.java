package io.hadron.server.oidc;

import io.hadron.core.model.IssuerSpec;
import java.util.Locale;
import java.util.Set;

/** Well-known providers at which anybody can open an account. */
final class PublicIssuers {
    private static final Set<String> HOSTS =
            Set.of(
                    "accounts.google.com",
                    "account.apple.com",
                    "appleid.apple.com",
                    "api.login.yahoo.com",
                    "codeberg.org",
                    "github.com",
                    "gitlab.com",
                    "huggingface.co",
                    "id.twitch.tv",
                    "login.live.com",
                    "login.salesforce.com",
                    "orcid.org",
                    "slack.com",
                    "www.facebook.com",
                    "www.linkedin.com");

    /** The tenant of all personal Microsoft accounts. */
    private static final String CONSUMERS = "/9188040d-6c67-4c5b-b112-36a304b66dad";

    private PublicIssuers() {}

    /** Returns true if a login would give a role to anybody in the world. */
    static boolean admitsAnybody(IssuerSpec spec) {
        String url = spec.issuer().toLowerCase(Locale.ROOT);
        String host = url.replaceFirst("^https?://([^/:?]*).*", "$1");
        return (HOSTS.contains(host) || url.contains(CONSUMERS))
                && spec.roles().stream().anyMatch(rule -> rule.claim().isEmpty());
    }
}
