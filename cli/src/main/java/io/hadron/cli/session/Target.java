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
 * @param notice for the user, if a context was named and its token is held back
 */
public record Target(
        String url,
        @Nullable String token,
        String namespace,
        String source,
        @Nullable String notice) {
    public static final String DEFAULT_URL = "hadron://localhost:7400";

    /**
     * Combines the settings. Options take precedence over environment variables, and these over the
     * current context. A context named by an option takes precedence over environment variables.
     * The token of a context goes only to the addresses of that context.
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
        Contexts.Context context =
                named == null ? new Contexts.Context(null, null, null) : contexts.require(named);
        String url = env.variable("HADRON_URL");
        String source = url == null ? "default" : "HADRON_URL";
        if (context.url() != null && (asked || url == null)) {
            url = context.url();
            source = "context " + named;
        }
        url = first(options.url(), url, DEFAULT_URL);
        String token = env.variable("HADRON_TOKEN");
        String notice = null;
        if (options.token() != null) {
            token = options.token();
        } else if (context.token() != null && (asked || token == null)) {
            if (isWithin(url, first(context.url(), null, DEFAULT_URL))) {
                token = context.token();
            } else if (chosen && token == null) {
                notice =
                        "the token of the context "
                                + named
                                + " is not sent, because "
                                + url
                                + " is not among its addresses; give a token with --token or HADRON_TOKEN";
            }
        }
        return new Target(
                url,
                token,
                first(options.namespace(), context.namespace(), "default"),
                options.url() != null ? "--url" : source,
                notice);
    }

    /** Compares names, since a lookup may give another answer when the client connects. */
    private static boolean isWithin(String url, String own) {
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
