package io.hadron.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.Driver;

/**
 * One way to open a connection. Off loopback it verifies the server, unless the URL chooses
 * otherwise.
 *
 * @param options the options of the URL override these
 */
record ConnectAttempt(String url, Map<String, String> options) {
    private static final int CONNECT_SECONDS = 5;

    /** MariaDB's driver does not know this default of MySQL's own driver. */
    private static final Pattern PREFERRED = Pattern.compile("(?i)(?<=[?&])sslMode=PREFERRED(&|$)");

    private static final Pattern NAMES_MODE = Pattern.compile("(?i)[?&](sslMode|useSsl)=");
    private static final Pattern NAMES_CERTIFICATE =
            Pattern.compile("(?i)[?&](serverSslCert|trustStore|trustCertificateKeyStoreUrl)=");

    /**
     * Returns the attempts in their order.
     *
     * @param login options of the driver, and {@link Supervisor#AUTHORITIES}
     */
    static List<ConnectAttempt> all(Dialect dialect, String url, Map<String, String> login) {
        Map<String, String> options = new HashMap<>(login);
        options.remove(Supervisor.AUTHORITIES);
        ConnectAttempt plain = new ConnectAttempt(url, options);
        String authorities = login.getOrDefault(Supervisor.AUTHORITIES, "");
        return switch (dialect) {
            case POSTGRES -> plain.toPostgres(authorities);
            case MARIADB -> plain.toMariaDb(authorities);
        };
    }

    /** The driver's own default is verify-full. */
    private List<ConnectAttempt> toMariaDb(String authorities) {
        ConnectAttempt base =
                new ConnectAttempt(PREFERRED.matcher(url).replaceFirst(""), options)
                        .with("connectTimeout", Integer.toString(CONNECT_SECONDS * 1_000))
                        .with("allowLocalInfile", "false");
        if (!authorities.isEmpty()) {
            return List.of(base.with("serverSslCert", authorities));
        }
        if (NAMES_CERTIFICATE.matcher(url).find()) {
            return List.of(base);
        }
        ConnectAttempt encrypted = base.with("sslMode", "trust");
        ConnectAttempt plain = base.with("sslMode", "disable");
        String hosts = url.replaceFirst("^[^/]*//", "").replaceFirst("[/?].*", "");
        boolean local =
                Stream.of(hosts.split(",", -1))
                        .allMatch(host -> isLoopback(host.replaceFirst(":\\d+$", "")));
        if (PREFERRED.matcher(url).find()) {
            // Anybody on the network could force a fallback to plain text.
            return local ? List.of(encrypted, plain) : List.of(encrypted);
        }
        // MySQL may take a password only over TLS, even from its own machine.
        return local && !NAMES_MODE.matcher(url).find() ? List.of(plain, encrypted) : List.of(base);
    }

    /**
     * Tries the hosts one by one. The driver shares one timeout among them, so a silent host would
     * leave the next one a millisecond.
     */
    private List<ConnectAttempt> toPostgres(String authorities) {
        Properties written = Driver.parseURL(url, null);
        if (written == null) {
            return List.of(this);
        }
        ConnectAttempt base =
                with("connectTimeout", Integer.toString(CONNECT_SECONDS))
                        .with("socketTimeout", Integer.toString(CONNECT_SECONDS))
                        // Named statements would stay behind in a shared session.
                        .with("prepareThreshold", "0");
        String[] hosts = written.getProperty("PGHOST", "").split(",", -1);
        String[] ports = written.getProperty("PGPORT", "").split(",", -1);
        if (hosts.length == 1 || hosts.length != ports.length) {
            return List.of(base.verifying(String.join(",", hosts), written, authorities));
        }
        String wanted = written.getProperty("targetServerType", "any");
        List<String> types =
                switch (wanted) {
                    case "preferPrimary" -> List.of("primary", "any");
                    case "preferSecondary", "preferSlave" -> List.of("secondary", "any");
                    default -> List.of(wanted);
                };
        List<ConnectAttempt> attempts = new ArrayList<>();
        for (String type : types) {
            for (int i = 0; i < hosts.length; i++) {
                attempts.add(
                        base.verifying(hosts[i], written, authorities)
                                .overriding("PGHOST", hosts[i])
                                .overriding("PGPORT", ports[i])
                                .overriding("targetServerType", type));
            }
        }
        return attempts;
    }

    /** The default of PostgreSQL's driver accepts any certificate, and then plain text. */
    private ConnectAttempt verifying(String host, Properties written, String authorities) {
        boolean local = isLoopback(host);
        boolean relaxed = local || written.getProperty("ssl", "").equalsIgnoreCase("false");
        boolean namesAuthority =
                !authorities.isEmpty() || !written.getProperty("sslrootcert", "").isEmpty();
        String chosen = written.getProperty("sslmode", "").toLowerCase(Locale.ROOT);
        String mode =
                switch (chosen) {
                    case "" -> relaxed && !namesAuthority ? "" : "verify-full";
                    // Anybody on the network could force a fallback to plain text.
                    case "allow", "prefer" ->
                            namesAuthority ? "verify-full" : local ? chosen : "require";
                    // The driver would ignore the authority.
                    case "require" -> namesAuthority ? "verify-ca" : chosen;
                    default -> chosen;
                };
        if (mode.isEmpty()) {
            return this;
        }
        ConnectAttempt attempt = overriding("sslmode", mode);
        if (!authorities.isEmpty()) {
            return attempt.with("sslfactory", PostgresTrust.class.getName())
                    .with("sslfactoryarg", authorities);
        }
        boolean hasFiles =
                Stream.of("sslrootcert", "sslcert", "sslkey", "sslfactory")
                                .anyMatch(name -> written.getProperty(name) != null)
                        || Files.exists(
                                Path.of(System.getProperty("user.home", ""), ".postgresql"));
        return hasFiles || !mode.equals("verify-full")
                ? attempt
                : attempt.with("sslfactory", PostgresTrust.class.getName());
    }

    /** Looks no name up, since the driver's own look-up could give another address. */
    private static boolean isLoopback(String host) {
        try {
            return host.isEmpty()
                    || host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private ConnectAttempt with(String name, String value) {
        Map<String, String> more = new HashMap<>(options);
        more.put(name, value);
        return new ConnectAttempt(url, more);
    }

    /** The last value of an option in the URL counts. */
    private ConnectAttempt overriding(String name, String value) {
        String option = name + "=" + URLEncoder.encode(value, UTF_8);
        return new ConnectAttempt(url + (url.contains("?") ? "&" : "?") + option, options);
    }

    /** Returns a copy of the options, since a driver adds those of the URL. */
    Properties properties() {
        Properties properties = new Properties();
        properties.putAll(options);
        return properties;
    }

    /** Hides the password. */
    @Override
    public String toString() {
        return "ConnectAttempt";
    }
}
