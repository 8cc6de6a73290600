package io.hadron.links.kafka;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** The files {@code username} and {@code password} of a link. No message quotes the password. */
record SaslLogin(String mechanism, String user, String password) {
    private static final int MOST_BYTES = 64 << 10;

    static SaslLogin read(String mechanism, Path folder) {
        return new SaslLogin(
                mechanism,
                line(folder.resolve("username")).strip(),
                line(folder.resolve("password")));
    }

    /** Editors add byte-order marks and line ends. Spaces and quotes may belong to a password. */
    private static String line(Path file) {
        if (!Files.isRegularFile(file)) {
            throw KafkaProblem.refused("the link's mechanism needs the file " + file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw KafkaProblem.refused(file + " is larger than 64 KiB");
            }
            boolean utf16 = bytes.length > 1 && (bytes[0] & 0xff) >= 0xfe;
            String text =
                    (utf16 ? UTF_16 : UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf(0) >= 0) {
                throw new CharacterCodingException();
            }
            List<String> lines =
                    text.replace("\ufeff", "").lines().filter(line -> !line.isBlank()).toList();
            if (lines.size() != 1) {
                throw KafkaProblem.refused(
                        file + (lines.isEmpty() ? " is empty" : " has several lines"));
            }
            return lines.getFirst();
        } catch (CharacterCodingException e) {
            throw KafkaProblem.refused(file + " is no text in UTF-8");
        } catch (IOException e) {
            throw KafkaProblem.refused(file + " is no readable file");
        }
    }

    /** Logs in. Returns the milliseconds after which the broker ends the session; 0 = never. */
    long logIn(BrokerLine line) {
        SaslHandshakeResponseData offer =
                line.call(
                        SourceApi.SASL_HANDSHAKE,
                        _ -> new SaslHandshakeRequestData().setMechanism(mechanism));
        if (offer.errorCode() != 0) {
            throw KafkaProblem.refused(
                    line
                            + (offer.mechanisms().isEmpty()
                                    ? " takes no SASL on this port: remove kafka.mechanism, or use another port"
                                    : " does not take "
                                            + mechanism
                                            + ", but "
                                            + String.join(", ", offer.mechanisms())));
        }
        try {
            SaslClient client = client();
            byte[] token = client.evaluateChallenge(new byte[0]);
            long lifetimeMs = 0;
            while (token != null) {
                var request = new SaslAuthenticateRequestData().setAuthBytes(token);
                SaslAuthenticateResponseData answer =
                        line.call(SourceApi.SASL_AUTHENTICATE, _ -> request);
                if (answer.errorCode() != 0) {
                    throw KafkaProblem.refused(
                            line
                                    + " refuses the files username and password"
                                    + hint()
                                    + ": "
                                    + answer.errorMessage());
                }
                lifetimeMs = answer.sessionLifetimeMs();
                token = client.isComplete() ? null : client.evaluateChallenge(answer.authBytes());
            }
            return lifetimeMs;
        } catch (SaslException | NoSuchAlgorithmException e) {
            throw KafkaProblem.refused(
                    mechanism + " with " + line + " has failed: " + e.getMessage());
        }
    }

    private String hint() {
        return password.matches("[\\s\"'].*|.*\\s")
                ? " (spaces and quotes count as a part of the password)"
                : "";
    }

    private SaslClient client() throws SaslException, NoSuchAlgorithmException {
        return ScramMechanism.isScram(mechanism)
                ? new ScramSaslClient(ScramMechanism.forMechanismName(mechanism), this::answer)
                : Sasl.createSaslClient(
                        new String[] {mechanism}, null, "kafka", "", Map.of(), this::answer);
    }

    private void answer(Callback[] questions) {
        for (Callback question : questions) {
            if (question instanceof NameCallback name) {
                name.setName(user);
            } else if (question instanceof PasswordCallback secret) {
                secret.setPassword(password.toCharArray());
            }
        }
    }

    /** Returns the value of {@code sasl.jaas.config}. */
    String jaas() {
        Class<?> module =
                ScramMechanism.isScram(mechanism) ? ScramLoginModule.class : PlainLoginModule.class;
        return module.getName()
                + " required username="
                + quoted(user)
                + " password="
                + quoted(password)
                + ";";
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    @Override
    public String toString() {
        return mechanism;
    }
}
