package io.hadron.cli.session;

import io.hadron.client.ClientOptions;
import io.hadron.client.HadronException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a command uses, and the credentials.
 *
 * @param source origin of the URL, for messages
 * @param context the chosen context, if the URL is among its addresses
 * @param notice for the user, if a context was named and its token is held back
 */
public record Target(
        String url,
        Credentials credentials,
        String namespace,
        String source,
        @Nullable String context,
        @Nullable String notice) {
    public static final String DEFAULT_URL = "hadron://localhost:7400";

    /**
     * Combines the settings. Options take precedence over environment variables, and these over the
     * current context. A context named by an option takes precedence over environment variables.
     * The credentials of a context go only to its addresses, and never without its TLS.
     */
    public static Target resolve(GlobalOptions options, Env env) {
        String named = options.context();
        boolean asked = named != null;
        if (named == null) {
            named = env.variable("HADRON_CONTEXT");
        }
        boolean chosen = named != null;
        Contexts contexts = Contexts.load(env);
        if (named == null) {
            named = contexts.current();
        }
        Contexts.Context context = named == null ? Contexts.Context.EMPTY : contexts.require(named);
        String url = env.variable("HADRON_URL");
        String source = url == null ? "default" : "HADRON_URL";
        if (context.url() != null && (asked || url == null)) {
            url = context.url();
            source = "context " + named;
        }
        url = first(options.url(), url, DEFAULT_URL);
        options.credentials().requireFit(url);
        boolean own = isWithin(url, first(context.url(), null, DEFAULT_URL));
        Credentials kept = own ? context.presented() : Credentials.NONE;
        Credentials variables = Credentials.ofVariables(env);
        Credentials all = options.credentials().or(asked ? kept.or(variables) : variables.or(kept));
        String notice = null;
        if (chosen && !all.hasToken() && context.presented().hasToken()) {
            notice =
                    "the token of the context "
                            + named
                            + " is not sent, because "
                            + url
                            + " is not among its addresses; give a token with --token or HADRON_TOKEN";
        }
        return new Target(
                url,
                (isTls(url) ? all : all.withoutTls()).checked(),
                first(options.namespace(), context.namespace(), "default"),
                options.url() != null ? "--url" : source,
                own ? named : null,
                notice);
    }

    public static boolean isTls(String url) {
        return url.strip().toLowerCase(Locale.ROOT).startsWith("hadron+tls://");
    }

    /** Tells whether secrets would leave this machine without encryption. */
    public boolean isExposed() {
        return !isTls(url)
                && !ClientOptions.of(url).addresses().stream()
                        .allMatch(node -> node.host().matches("(?i)localhost|127[.0-9]+|::1"));
    }

    /** Compares names, since a lookup may give another answer when the client connects. */
    public static boolean isWithin(String url, String own) {
        if (isTls(own) && !isTls(url)) {
            return false;
        }
        try {
            return url.equals(own) || addresses(own).containsAll(addresses(url));
        } catch (HadronException.Invalid e) {
            return false;
        }
    }

    private static List<String> addresses(String url) {
        return ClientOptions.of(url).addresses().stream()
                .map(address -> address.toString().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static String first(
            @Nullable String wanted, @Nullable String second, String otherwise) {
        return wanted != null ? wanted : second != null ? second : otherwise;
    }
}
