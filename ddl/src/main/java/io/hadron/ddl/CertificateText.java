package io.hadron.ddl;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;

/** Parses the certificates of an Issuer. */
final class CertificateText {
    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
    private static final String END = "-----END CERTIFICATE-----";

    private CertificateText() {}

    /**
     * Returns the certificates in one form, however YAML has folded their lines. Text between them
     * is dropped.
     */
    static String parse(String text) {
        if (text.contains("PRIVATE KEY")) {
            throw new IllegalArgumentException(
                    "contains a private key; only certificates belong here");
        }
        String[] parts = text.split(BEGIN, -1);
        if (parts.length == 1) {
            throw new IllegalArgumentException(
                    "must be the text of a PEM file, from " + BEGIN + " on, and not its path");
        }
        Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
        StringBuilder pem = new StringBuilder();
        for (int i = 1; i < parts.length; i++) {
            String body = parts[i].substring(0, Math.max(0, parts[i].indexOf(END)));
            try {
                var der =
                        new ByteArrayInputStream(
                                Base64.getDecoder().decode(body.replaceAll("\\s", "")));
                byte[] checked =
                        CertificateFactory.getInstance("X.509")
                                .generateCertificate(der)
                                .getEncoded();
                pem.append(String.join("\n", BEGIN, lines.encodeToString(checked), END, ""));
            } catch (CertificateException | IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "certificate " + i + " is incomplete or damaged", e);
            }
        }
        return pem.toString();
    }
}
