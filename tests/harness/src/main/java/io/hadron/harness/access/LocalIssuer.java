package io.hadron.harness.access;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Signs tokens with the JDK alone, and serves its key on loopback. */
public final class LocalIssuer implements AutoCloseable {
    private static final int KEY_BYTES = 256;
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final KeyPair keys;
    private final HttpServer server;
    private final String url;

    public LocalIssuer() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(KEY_BYTES * Byte.SIZE);
        keys = generator.generateKeyPair();
        byte[] page = keySet((RSAPublicKey) keys.getPublic());
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(Ports.HOST), 0), 0);
        url = "http://" + Ports.HOST + ":" + server.getAddress().getPort();
        server.createContext(
                "/keys",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, page.length);
                        exchange.getResponseBody().write(page);
                    }
                });
        server.start();
    }

    private static byte[] keySet(RSAPublicKey key) {
        byte[] unsigned = Arrays.copyOfRange(key.getModulus().toByteArray(), 1, KEY_BYTES + 1);
        return json(
                "{'keys':[{'kty':'RSA','kid':'only','n':'%s','e':'%s'}]}"
                        .formatted(
                                BASE64.encodeToString(unsigned),
                                BASE64.encodeToString(key.getPublicExponent().toByteArray())));
    }

    /** Returns an Issuer that gives each subject its roles. */
    public String document(Map<String, List<String>> rolesBySubject) {
        List<String> entries = new ArrayList<>();
        rolesBySubject.forEach((subject, roles) -> {
            for (String role : roles) {
                entries.add("{claim: sub, value: '%s', role: %s}".formatted(subject, role));
            }
        });
        return """
        kind: Issuer
        metadata: {name: local}
        spec: {issuer: '%s', keys: '%s/keys', audience: hadron, login: true, roles: %s}
        """
                .formatted(url, url, entries);
    }

    /** A negative life gives an expired token. */
    public String sign(String subject, Duration life) throws GeneralSecurityException {
        String claims =
                "{'iss':'%s','aud':'hadron','sub':'%s','exp':%s}"
                        .formatted(url, subject, Instant.now().plus(life).getEpochSecond());
        String signed =
                BASE64.encodeToString(json("{'alg':'RS256','kid':'only'}"))
                        + "."
                        + BASE64.encodeToString(json(claims));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(signed.getBytes(StandardCharsets.UTF_8));
        return signed + "." + BASE64.encodeToString(signature.sign());
    }

    private static byte[] json(String singleQuoted) {
        return singleQuoted.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
