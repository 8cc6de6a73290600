package io.hadron.launch;

import java.util.stream.Stream;

/**
 * The line that a node or a dev cluster prints when it serves: {@code ready hadron://...
 * http://...}, with {@code hadron+tls} and {@code https} for ports with a certificate.
 */
public record ReadyLine(String text) {
    public static boolean matches(String line) {
        return line.startsWith("ready");
    }

    /** Returns the URL for clients. A cluster names all its nodes. */
    public String url() {
        return word("hadron");
    }

    /** Returns the broker port of a single node. */
    public int port() {
        return portOf(url());
    }

    /** Returns the HTTP port of a single node. */
    public int httpPort() {
        return portOf(word("http"));
    }

    /** Returns {@code bootstrap.servers} for Kafka's clients. A cluster names all its nodes. */
    public String kafka() {
        return word("kafka=").substring("kafka=".length());
    }

    private String word(String start) {
        return Stream.of(text.split(" "))
                .filter(word -> word.startsWith(start))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no " + start + " in: " + text));
    }

    private static int portOf(String url) {
        return Integer.parseInt(url.substring(url.lastIndexOf(':') + 1));
    }
}
