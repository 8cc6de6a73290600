package io.hadron.proto.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The contents of a PEM file at one moment. Text outside the blocks is ignored.
 *
 * @param bytes compared by content
 */
record PemFile(Path path, ByteBuffer bytes) {
    private static final int MAX_BYTES = 4 << 20;
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final String BEGIN_IN_BASE64 = "LS0tLS1CRUdJT";
    private static final String COPY_AGAIN = "Copy the whole file again.";

    private record Block(String label, String body) {}

    /** Reads a file, through symbolic links. */
    static PemFile read(Path path) throws TlsFileException {
        if (path.toString().contains("-----BEGIN") || path.toString().contains(BEGIN_IN_BASE64)) {
            throw new TlsFileException(
                    "PEM text was given in place of a file name",
                    "Save the text in a file, and name the file.");
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(path)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new TlsFileException(
                    path.toAbsolutePath() + " does not exist", "Correct the path.", e);
        } catch (AccessDeniedException e) {
            throw new TlsFileException(
                    "the user " + System.getProperty("user.name") + " may not read " + path,
                    "Give that user access to the file and its directories.",
                    e);
        } catch (IOException e) {
            throw new TlsFileException(
                    "cannot read " + path + ": " + e.getMessage(), "Name a PEM file.", e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new TlsFileException(path + " is larger than 4 MiB", "Name a PEM file.");
        }
        return new PemFile(path, ByteBuffer.wrap(bytes));
    }

    /** Returns the certificates in the order of the file; at least one. */
    List<X509Certificate> certificates() throws TlsFileException {
        List<X509Certificate> found = new ArrayList<>();
        for (Block block : blocks("CERTIFICATE")) {
            try {
                InputStream der = new ByteArrayInputStream(decode(block));
                found.add(
                        (X509Certificate)
                                CertificateFactory.getInstance("X.509").generateCertificate(der));
            } catch (CertificateException | RuntimeException e) {
                throw new TlsFileException(
                        "certificate " + (found.size() + 1) + " in " + path + " is damaged",
                        COPY_AGAIN,
                        e);
            }
        }
        return found;
    }

    PrivateKey key() throws TlsFileException {
        List<Block> keys = blocks("PRIVATE KEY");
        if (keys.size() > 1) {
            throw problem(
                    "holds " + keys.size() + " private keys",
                    "Keep only the key of the certificate.");
        }
        Block key = keys.get(0);
        if (key.label.startsWith("ENCRYPTED") || key.body.contains("4,ENCRYPTED")) {
            throw problem(
                    "holds a key that is encrypted with a password",
                    "Remove the password: openssl pkey -in FILE -out plain.key");
        }
        try {
            return switch (key.label) {
                case "RSA PRIVATE KEY" -> PrivateKeys.ofPkcs1(decode(key));
                case "EC PRIVATE KEY" -> PrivateKeys.ofSec1(decode(key));
                default -> PrivateKeys.ofPkcs8(decode(key));
            };
        } catch (GeneralSecurityException | RuntimeException e) {
            // Without the cause, which may quote bytes of the key.
            throw problem(
                    "holds a key that is damaged or of an unsupported type", PrivateKeys.ADVICE);
        }
    }

    /** Text that was copied from JSON has escaped line ends. */
    private static byte[] decode(Block block) {
        return Base64.getDecoder().decode(block.body.replaceAll("[\\s\\u00a0]|\\\\[rn]", ""));
    }

    private List<Block> blocks(String labelEnd) throws TlsFileException {
        // Blocks are ASCII, so UTF-16 and UTF-32 differ from it only by zero bytes.
        String text =
                StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString().replace("\0", "");
        List<Block> found = new ArrayList<>();
        String other = null;
        Matcher begin = BEGIN.matcher(text);
        int end = 0;
        while (begin.find(end)) {
            String label = begin.group(1);
            end = text.indexOf("-----END " + label + "-----", begin.end());
            if (end < 0) {
                throw problem("is cut off: its " + label + " has no END line", COPY_AGAIN);
            }
            if (label.endsWith(labelEnd)) {
                found.add(new Block(label, text.substring(begin.end(), end)));
            } else {
                other = label;
            }
        }
        if (found.isEmpty() && "PKCS7".equals(other)) {
            throw problem(
                    "is a PKCS#7 bundle",
                    "Convert it: openssl pkcs7 -print_certs -in FILE -out new.pem");
        }
        if (found.isEmpty()) {
            throw other == null
                    ? notPem(text)
                    : problem(
                            "holds no " + labelEnd + ", only " + other,
                            "Name the file that has the "
                                    + labelEnd.toLowerCase(Locale.ROOT)
                                    + ".");
        }
        return found;
    }

    private TlsFileException notPem(String text) {
        if (text.isBlank()) {
            return problem("is empty", COPY_AGAIN);
        }
        if (text.startsWith(BEGIN_IN_BASE64)) {
            return problem(
                    "is PEM that was encoded with Base64 once more", "Decode it: base64 -d FILE");
        }
        if (text.startsWith("\u00fe\u00ed\u00fe\u00ed")) {
            return problem(
                    "is a Java key store, not PEM",
                    "Convert it to PKCS#12 with keytool -importkeystore, then: openssl pkcs12 -in FILE -nodes -out both.pem");
        }
        if (bytes.get(0) != PrivateKeys.SEQUENCE) {
            return problem("is not PEM: it has no line -----BEGIN", "Name a PEM file.");
        }
        // A PKCS#12 file begins with its version, the integer 3.
        return text.lastIndexOf("\2\1\3", 5) > 0
                ? problem(
                        "is PKCS#12, not PEM",
                        "Convert it: openssl pkcs12 -in FILE -nodes -out both.pem")
                : problem(
                        "is binary DER, not PEM",
                        "Convert it: openssl x509 -inform der -in FILE -out new.pem (for a key, pkey in place of x509)");
    }

    private TlsFileException problem(String text, String advice) {
        return new TlsFileException(path + " " + text, advice);
    }
}
