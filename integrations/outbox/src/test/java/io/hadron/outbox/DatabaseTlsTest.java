package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.ddl.SourceFile;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mariadb.jdbc.Configuration;
import org.postgresql.Driver;
import org.postgresql.jdbc.SslMode;

/** Off loopback, a connection is encrypted and verified, unless its URL chooses otherwise. */
@Timeout(120)
class DatabaseTlsTest {
    private static final String HOST = "127.0.0.1";

    private static Database database(String url) {
        var file = new SourceFile("a.yaml", "database: {url: '" + url + "', user: u}\nstream: a");
        return OutboxConfig.parse(file, Map.of()).database();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    db.test/shop                                   | VERIFY_FULL
                    db.test/shop?sslMode=                          | VERIFY_FULL
                    localhost,db.test/shop                         | VERIFY_FULL
                    127.0.0.1.test/shop                            | VERIFY_FULL
                    db.test/shop?useSSL=false                      | DISABLE
                    db.test/shop?sslMode=disable                   | DISABLE
                    db.test/shop?sslMode=REQUIRED                  | TRUST
                    db.test/shop?sslMode=PREFERRED                 | TRUST
                    db.test/shop?serverSslCert=a&sslMode=PREFERRED | VERIFY_FULL
                    localhost:3306/shop                            | DISABLE TRUST
                    [::1]/shop                                     | DISABLE TRUST
                    localhost/shop?sslmode=preferred&user=a        | TRUST DISABLE
                    localhost/shop?serverSslCert=a                 | VERIFY_FULL
                    localhost/shop?user=a&sslmode=verify-ca        | VERIFY_CA
                    """)
    void theModesOfMySql(String address, String expected) throws SQLException {
        List<String> modes = new ArrayList<>();
        for (ConnectAttempt attempt : database("jdbc:mysql://" + address).attempts()) {
            modes.add(Configuration.parse(attempt.url(), attempt.properties()).sslMode().name());
        }
        assertThat(String.join(" ", modes)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    db.test/shop                               | VERIFY_FULL
                    db.test/shop?sslmode=                      | VERIFY_FULL
                    localhost/shop?host=db.test                | VERIFY_FULL
                    db.test/shop?sslmode=require               | REQUIRE
                    db.test/shop?sslmode=Prefer                | REQUIRE
                    db.test/shop?sslmode=allow                 | REQUIRE
                    db.test/shop?sslmode=prefer&sslrootcert=a  | VERIFY_FULL
                    db.test/shop?sslmode=require&sslrootcert=a | VERIFY_CA
                    db.test/shop?sslmode=disable               | DISABLE
                    db.test/shop?ssl=false                     | PREFER
                    localhost/shop                             | PREFER
                    localhost/shop?sslmode=prefer              | PREFER
                    localhost/shop?sslrootcert=a               | VERIFY_FULL
                    localhost/shop?ssl=true                    | VERIFY_FULL
                    db.test,[::1]:5433/shop                    | VERIFY_FULL PREFER
                    """)
    void theModesOfPostgres(String address, String expected) throws SQLException {
        List<String> modes = new ArrayList<>();
        for (Properties seen : seenByPostgres(address)) {
            modes.add(SslMode.of(seen).name());
        }
        assertThat(String.join(" ", modes)).isEqualTo(expected);
    }

    private static List<Properties> seenByPostgres(String address) {
        return database("jdbc:postgresql://" + address).attempts().stream()
                .map(attempt -> Driver.parseURL(attempt.url(), attempt.properties()))
                .toList();
    }

    @Test
    void eachHostOfPostgresHasTheWholeTimeoutAndAPreferenceHolds() {
        assertThat(seenByPostgres("a.test,b.test:5433/shop?targetServerType=preferPrimary"))
                .map(seen ->
                        String.join(
                                " ",
                                seen.getProperty("PGHOST"),
                                seen.getProperty("PGPORT"),
                                seen.getProperty("targetServerType"),
                                seen.getProperty("connectTimeout")))
                .containsExactly(
                        "a.test 5432 primary 5",
                        "b.test 5433 primary 5",
                        "a.test 5432 any 5",
                        "b.test 5433 any 5");
    }

    @Test
    void onlyAVerifiedPostgresGetsTheLogin(@TempDir Path home) throws Exception {
        CertificateFolder own = new CertificateFolder(home.resolve("own"));
        CertificateFolder other = new CertificateFolder(home.resolve("other"));
        own.create(List.of(HOST), List.of());
        other.create(List.of(HOST), List.of());
        String authority = Files.readString(own.authority());

        assertThat(logIn(own, authority)).isEqualTo("the login has arrived");
        assertThat(logIn(other, authority)).isEqualTo("TLS");
        assertThat(logIn(null, authority)).isEqualTo("TLS");
    }

    /** The server speaks PostgreSQL's protocol up to the login; without a folder it has no TLS. */
    private static String logIn(@Nullable CertificateFolder folder, String authority)
            throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST))) {
            FutureTask<Boolean> server = new FutureTask<>(() -> getsLogin(listener, folder));
            Thread.startVirtualThread(server);
            Database database =
                    database("jdbc:postgresql://" + HOST + ":" + listener.getLocalPort() + "/shop");
            database.useLogin(Map.of(Supervisor.AUTHORITIES, authority));
            SQLException failure = catchThrowableOfType(SQLException.class, database::connect);
            return server.get() ? "the login has arrived" : SqlFailure.of(failure).name();
        }
    }

    private static boolean getsLogin(ServerSocket listener, @Nullable CertificateFolder folder)
            throws Exception {
        SSLContext tls = folder == null ? null : serving(folder);
        try (Socket socket = listener.accept()) {
            assertThat(socket.getInputStream().readNBytes(8)).hasSize(8);
            socket.getOutputStream().write(tls == null ? 'N' : 'S');
            Socket rest =
                    tls == null ? socket : tls.getSocketFactory().createSocket(socket, null, true);
            return rest.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static SSLContext serving(CertificateFolder folder) throws Exception {
        TlsMaterial node =
                TlsFiles.read(folder.nodeCertificate(HOST), folder.nodeKey(HOST), null).parse();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        char[] password = "unused".toCharArray();
        store.setKeyEntry("node", node.key(), password, node.chain().toArray(new Certificate[0]));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
