package io.hadron.gateway.console;

import io.hadron.gateway.route.HttpAnswer;
import io.hadron.server.gateway.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** A file in memory. Browsers check its tag on each visit, so an upgrade shows at once. */
final class StaticFile {
    private static final Pattern ACCEPTS_GZIP =
            Pattern.compile("(?i)\\bgzip\\b(?! *; *q=0[.0]* *(,|$))");

    private final String type;
    private final String tag;
    private final byte[] plain;
    private final byte @Nullable [] gzipped;

    StaticFile(String name, byte[] content) throws IOException {
        type = typeOf(name);
        tag = '"' + sha256(content).substring(0, 22) + '"';
        plain = content;
        gzipped = type.startsWith("font/") ? null : gzip(content);
    }

    HttpAnswer<?> answer(HttpExchange exchange) {
        // The tag is weak, because it stands for both encodings.
        return content(exchange.header("If-None-Match"), exchange.header("Accept-Encoding"))
                .header("ETag", "W/" + tag)
                .header("Cache-Control", "no-cache")
                .header("Vary", "Accept-Encoding");
    }

    private HttpAnswer<?> content(@Nullable String knownTags, @Nullable String encodings) {
        if (knownTags != null && knownTags.contains(tag)) {
            return HttpAnswer.bytes(type, new byte[0]).status(304);
        }
        if (gzipped != null && encodings != null && ACCEPTS_GZIP.matcher(encodings).find()) {
            return HttpAnswer.bytes(type, gzipped).header("Content-Encoding", "gzip");
        }
        return HttpAnswer.bytes(type, plain);
    }

    static String sha256(byte[] content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static String typeOf(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "html" -> "text/html; charset=utf-8";
            case "css" -> "text/css; charset=utf-8";
            case "js" -> "text/javascript; charset=utf-8";
            case "svg" -> "image/svg+xml";
            case "woff2" -> "font/woff2";
            default -> throw new IllegalArgumentException("no content type for " + name);
        };
    }
}
