package io.hadron.worker.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.Json;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes the secrets that a worker has read from the texts that leave it. Thread-safe. */
public final class Scrubber {
    private static final String MASK = "***";
    private static final int MAX_SECRETS = 4_096;
    private static final int MAX_CHARS = 1_000;
    private static final int MAX_CAUSES = 5;

    /** Shorter texts are common inside words, so they are masked only where they stand alone. */
    private static final int DISTINCT_CHARS = 8;

    private static final Pattern SEPARATORS = Pattern.compile("[\\s:;,\"'&]+");

    /** Ordered by last use, so that only secrets that were replaced long ago are forgotten. */
    private final LinkedHashMap<String, List<String>> secrets =
            new LinkedHashMap<>(16, 0.75f, true);

    private volatile List<String> forms = List.of();

    public synchronized void remember(String secret) {
        if (secret.isEmpty() || secrets.get(secret) != null) {
            return;
        }
        secrets.put(secret, formsOf(secret));
        if (secrets.size() > MAX_SECRETS) {
            secrets.pollFirstEntry();
        }
        forms = secrets.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** Other systems echo a token without its "Bearer", or in the encoding of their protocol. */
    private static List<String> formsOf(String secret) {
        Stream<String> parts =
                SEPARATORS.splitAsStream(secret).filter(part -> part.length() >= DISTINCT_CHARS);
        return Stream.concat(Stream.of(secret, secret.replaceFirst("^\\w+ +(?=\\S)", "")), parts)
                .flatMap(part -> {
                    String quoted = Json.quoted(part);
                    String escaped = quoted.substring(1, quoted.length() - 1);
                    return Stream.of(
                            part,
                            escaped,
                            escaped.replace("/", "\\/"),
                            URLEncoder.encode(part, UTF_8),
                            Base64.getEncoder()
                                    .withoutPadding()
                                    .encodeToString(part.getBytes(UTF_8)));
                })
                .distinct()
                .toList();
    }

    public String scrub(String text) {
        // Marking comes before replacing, since secrets may overlap.
        BitSet hidden = new BitSet();
        for (String form : forms) {
            for (int at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1)) {
                int end = at + form.length();
                if (form.length() >= DISTINCT_CHARS
                        || !(inWord(text, at - 1) || inWord(text, end))) {
                    hidden.set(at, end);
                }
            }
        }
        StringBuilder out = new StringBuilder();
        int from = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
            out.append(text, from, at).append(MASK);
            from = hidden.nextClearBit(at);
        }
        return from == 0 ? text : out.append(text, from, text.length()).toString();
    }

    private static boolean inWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }

    /** Scrubs a text, and then cuts it to one line of bounded length. */
    public String line(String text) {
        StringBuilder out = new StringBuilder();
        String clean = scrub(text);
        clean.codePoints()
                .limit(MAX_CHARS)
                .forEach(c -> out.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
        return out.length() < clean.length() ? out + "..." : out.toString();
    }

    /** A failure and its causes, as a {@link #line}. */
    public String describe(Throwable failure) {
        StringBuilder text = new StringBuilder();
        Throwable next = failure;
        for (int i = 0; next != null && i < MAX_CAUSES; i++, next = next.getCause()) {
            String message = Objects.requireNonNullElse(next.getMessage(), "");
            boolean worded =
                    !message.isEmpty()
                            && (next.getClass().getName().startsWith("io.hadron.")
                                    || message.endsWith("."));
            String part =
                    worded
                            ? message
                            : next.getClass().getSimpleName()
                                    + (message.isEmpty() ? "" : ": " + message);
            if (text.indexOf(message.isEmpty() ? part : message) < 0) {
                text.append(i == 0 ? part : " (" + part + ")");
            }
        }
        return line(text.toString());
    }
}
