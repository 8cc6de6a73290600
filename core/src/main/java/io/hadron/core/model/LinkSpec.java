package io.hadron.core.model;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way to another cluster, of Hadron or of Kafka.
 *
 * @param url the source's nodes, in the form that clients take
 * @param credentials the folder below {@code links.directory} with the secrets and the authorities;
 *     null = none
 * @param rate the most bytes that one node copies in a second; null = no limit
 * @param mechanism how the link signs in to Kafka; null = without SASL
 */
public record LinkSpec(
        String url,
        @Nullable String credentials,
        @Nullable DataSize rate,
        @Nullable Mechanism mechanism)
        implements Spec {
    public static final int MAX_LINKS = 100;
    private static final String KAFKA_PORT = ":9092";

    /** A mechanism of SASL. */
    public enum Mechanism {
        PLAIN,
        SCRAM_SHA_256,
        SCRAM_SHA_512;

        public static Mechanism of(String text) {
            return valueOf(text.replace('-', '_'));
        }

        public String text() {
            return name().replace('_', '-');
        }
    }

    public LinkSpec(String url, @Nullable String credentials, @Nullable DataSize rate) {
        this(url, credentials, rate, null);
    }

    public static boolean leadsToKafka(String url) {
        return url.startsWith("kafka://") || url.startsWith("kafka+tls://");
    }

    public boolean isKafka() {
        return leadsToKafka(url);
    }

    /** Returns the entries of the URL as {@code host:port}. Only Hadron's may lack the port. */
    public List<String> addresses() {
        return Stream.of(url.replaceFirst("^(hadron|kafka)(\\+tls)?://", "").split(",", -1))
                .map(each ->
                        isKafka() && each.lastIndexOf(':') <= each.lastIndexOf(']')
                                ? each + KAFKA_PORT
                                : each)
                .toList();
    }

    public boolean usesTls() {
        return url.startsWith("hadron+tls://") || url.startsWith("kafka+tls://");
    }

    @Override
    public Kind kind() {
        return Kind.LINK;
    }

    @Override
    public String fingerprint() {
        return ", spec=LinkSpec[url=%s, credentials=%s, rate=%s%s]"
                .formatted(
                        url,
                        credentials,
                        rate,
                        mechanism == null ? "" : ", mechanism=" + mechanism);
    }
}
