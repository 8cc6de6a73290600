package io.hadron.worker.outbox;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.ddl.SourceFile;
import io.hadron.outbox.OutboxConfig;
import io.hadron.outbox.Supervisor;
import io.hadron.plugin.Context;
import io.hadron.plugin.Unusable;
import io.hadron.worker.context.Reach;
import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the connector's settings from a document and its Account. */
final class OutboxSettings {
    private static final String PASSWORD = "password";
    private static final Pattern URL =
            Pattern.compile(
                    "jdbc:(?:postgresql|mariadb|mysql)://[\\w.:,\\[\\]-]+/[\\w.%$-]*(?:\\?(.*))?");

    /**
     * Other options can load classes or use files, which the author of an Account must not do on a
     * worker.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "allowPublicKeyRetrieval",
                    "ApplicationName",
                    "connectTimeout",
                    "currentSchema",
                    "ssl",
                    "sslmode",
                    "sslMode",
                    "targetServerType",
                    "tcpKeepAlive",
                    "user");

    /**
     * By default the driver logs in with the worker's .pgpass, client certificate and Kerberos
     * ticket.
     */
    private static final Map<String, String> POSTGRES_ALONE =
            Map.of(
                    PASSWORD,
                    "",
                    "sslcert",
                    "",
                    "sslkey",
                    "",
                    "gssEncMode",
                    "disable",
                    "requireAuth",
                    "!gss,!sspi");

    /**
     * Leaves out Kerberos, the key store of the process, and a server's redirect to an unchecked
     * host.
     */
    private static final Map<String, String> MARIADB_ALONE =
            Map.of(
                    "restrictedAuth",
                    "mysql_native_password,caching_sha2_password,sha256_password,client_ed25519,parsec,dialog,mysql_clear_password",
                    "fallbackToSystemKeyStore",
                    "false",
                    "permitRedirect",
                    "false");

    private OutboxSettings() {}

    static OutboxConfig of(Context context, String output) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        context.config()
                .all()
                .forEach((name, value) -> {
                    int dot = name.indexOf('.');
                    (dot < 0 ? root : root.withObjectProperty(name.substring(0, dot)))
                            .put(name.substring(dot + 1), value);
                });
        if (root.has("batch")) {
            root.put("batch", context.config().number("batch", 0));
        }
        root.put("stream", output);
        root.putObject("database").put("url", checked(context.account().text("endpoint")));
        return OutboxConfig.parse(new SourceFile("", root.toString()), Map.of());
    }

    /**
     * Reads user, password and authorities, and turns off the logins of the worker's own account.
     */
    static Map<String, String> login(Context context) {
        Map<String, String> login = new HashMap<>();
        String url = context.account().text("endpoint");
        if (!Reach.of(context).trusts(url)) {
            login.putAll(url.startsWith("jdbc:postgresql:") ? POSTGRES_ALONE : MARIADB_ALONE);
        }
        Optional.ofNullable(context.account().all().get("config.user"))
                .ifPresent(user -> login.put("user", user));
        for (String name : context.secretNames()) {
            switch (name) {
                case "user", PASSWORD -> login.put(name, context.secret(name));
                case Supervisor.AUTHORITIES -> login.put(name, certificates(context.secret(name)));
                default ->
                        throw new Unusable(
                                "A database has no use for the secret "
                                        + name
                                        + ". Name the Account's secret password, or ca.");
            }
        }
        return login;
    }

    /** MariaDB's driver would take any other text for a file or a URL. */
    static String certificates(String secret) {
        int start = secret.indexOf("-----BEGIN CERTIFICATE-----");
        if (start < 0) {
            throw new Unusable(
                    "The Account's secret ca has no certificate. Store the database's authority as PEM.");
        }
        return secret.substring(start);
    }

    static String checked(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new Unusable(
                    "The Account's endpoint is no URL of a database. Write it as jdbc:postgresql://HOST:PORT/DATABASE, or with mariadb or mysql.");
        }
        if (parts.group(1) != null
                && !Stream.of(parts.group(1).split("&", -1)).allMatch(OutboxSettings::isAllowed)) {
            throw new Unusable(
                    "The Account's endpoint has an option that workers refuse. Use only: "
                            + String.join(", ", OPTIONS)
                            + ".");
        }
        return url;
    }

    private static boolean isAllowed(String option) {
        return option.matches("\\w+=[\\w.,%-]*")
                && OPTIONS.contains(option.substring(0, option.indexOf('=')));
    }
}
