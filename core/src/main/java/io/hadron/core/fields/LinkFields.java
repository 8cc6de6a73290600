package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.SIZE;
import static io.hadron.core.fields.ValueType.text;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.LinkSpec.Mechanism;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectRef;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The definition of a Link. */
public final class LinkFields {
    private static final int MAX_URL = 2_000;
    private static final int MAX_PORT = 65_535;
    private static final DataSize MIN_RATE = new DataSize(1024);
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?:[A-Za-z0-9_][-A-Za-z0-9_.]*|\\[[0-9A-Fa-f:.]+])(?::([1-9][0-9]{0,4}))?");

    static final FieldTable<LinkSpec> SPEC = new FieldTable<>();

    public static final Field<String> URL =
            SPEC.required("url", text(LinkFields::url), LinkSpec::url)
                    .doc(
                            "Nodes of the source, such as hadron+tls://HOST:PORT,HOST:PORT. Kafka has kafka:// or kafka+tls://.");
    public static final Field<String> CREDENTIALS =
            SPEC.optional("credentials", text(LinkFields::folder), LinkSpec::credentials)
                    .doc(
                            "The folder in links.directory with ca.pem, and token or username and password.");
    public static final Field<DataSize> RATE =
            SPEC.optional("rate", SIZE, LinkSpec::rate)
                    .doc("The most bytes that each node copies in a second. At least 1KiB.");
    public static final FieldTable<Mechanism> KAFKA =
            SPEC.section("kafka", LinkSpec::mechanism).doc("Settings of a link to Kafka.");
    public static final Field<Mechanism> MECHANISM =
            KAFKA.optional(
                            "mechanism",
                            ValueType.oneOf(Mechanism.values(), Mechanism::text),
                            mechanism -> mechanism)
                    .doc("How the link signs in with SASL. By default it does not.");

    private LinkFields() {}

    static Optional<LinkSpec> read(FieldSource spec, ObjectRef self) {
        Optional<String> url = spec.find(URL);
        String credentials = spec.find(CREDENTIALS).orElse(null);
        DataSize rate = spec.find(RATE).orElse(null);
        if (rate != null && rate.compareTo(MIN_RATE) < 0) {
            spec.problem(
                    RATE, "must be at least " + MIN_RATE, "raise it, or remove it for no limit");
        }
        FieldSource kafka = spec.section(KAFKA);
        Mechanism mechanism = kafka.find(MECHANISM).orElse(null);
        kafka.finish();
        Optional<LinkSpec> link = url.map(text -> new LinkSpec(text, credentials, rate, mechanism));
        if (link.isPresent() && !link.get().isKafka()) {
            checkHadron(spec, link.get());
        } else if (link.isPresent() && !kafka.isWrong(MECHANISM)) {
            checkKafka(spec, link.get());
        }
        return link;
    }

    private static void checkHadron(FieldSource spec, LinkSpec link) {
        if (spec.has(KAFKA)) {
            spec.problem(
                    KAFKA, "needs a link to Kafka", "begin the url with kafka:// or kafka+tls://");
        } else if (link.credentials() != null && !link.usesTls()) {
            spec.problem(
                    CREDENTIALS,
                    "a token travels only over TLS",
                    "begin the url with hadron+tls://");
        }
    }

    /** SCRAM never sends the password, so it may do without TLS. */
    private static void checkKafka(FieldSource spec, LinkSpec link) {
        if (link.mechanism() != null && !spec.has(CREDENTIALS)) {
            spec.problem(
                    KAFKA,
                    "a mechanism needs credentials",
                    "name the folder in links.directory that has the files username and password");
        } else if (link.mechanism() == Mechanism.PLAIN && !link.usesTls()) {
            spec.problem(
                    KAFKA,
                    "a password travels only over TLS",
                    "begin the url with kafka+tls://, or use SCRAM");
        } else if (link.mechanism() == null && link.credentials() != null && !link.usesTls()) {
            spec.problem(
                    CREDENTIALS,
                    "has no use without TLS and without a mechanism",
                    "begin the url with kafka+tls://, or set kafka.mechanism");
        }
    }

    /** The message does not repeat the text, which may hold a secret. */
    private static String url(String text) {
        if (text.length() > MAX_URL
                || !new LinkSpec(text, null, null)
                        .addresses().stream().allMatch(LinkFields::isAddress)) {
            throw new IllegalArgumentException(
                    "must look like "
                            + (text.startsWith("kafka") ? "kafka" : "hadron")
                            + "+tls://HOST:PORT,HOST:PORT, without a user, token or path");
        }
        return text;
    }

    private static boolean isAddress(String text) {
        Matcher address = ADDRESS.matcher(text);
        return address.matches()
                && (address.group(1) == null || Integer.parseInt(address.group(1)) <= MAX_PORT);
    }

    private static String folder(String text) {
        if (Names.objectProblem(text) != null || text.startsWith(".")) {
            throw new IllegalArgumentException(
                    "must be the plain name of a folder in links.directory, not a path");
        }
        return text;
    }
}
