package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.SIZE;
import static io.hadron.core.fields.ValueType.text;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.LinkSpec;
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
                    .doc("Nodes of the source, such as hadron+tls://HOST:PORT,HOST:PORT.");
    public static final Field<String> CREDENTIALS =
            SPEC.optional("credentials", text(LinkFields::folder), LinkSpec::credentials)
                    .doc("The folder in links.directory with token and ca.pem. Needs TLS.");
    public static final Field<DataSize> RATE =
            SPEC.optional("rate", SIZE, LinkSpec::rate)
                    .doc("The most bytes that each node copies in a second. At least 1KiB.");

    private LinkFields() {}

    static Optional<LinkSpec> read(FieldSource spec, ObjectRef self) {
        Optional<String> url = spec.find(URL);
        String credentials = spec.find(CREDENTIALS).orElse(null);
        DataSize rate = spec.find(RATE).orElse(null);
        if (rate != null && rate.compareTo(MIN_RATE) < 0) {
            spec.problem(
                    RATE, "must be at least " + MIN_RATE, "raise it, or remove it for no limit");
        }
        Optional<LinkSpec> link = url.map(text -> new LinkSpec(text, credentials, rate));
        if (credentials != null && link.isPresent() && !link.get().usesTls()) {
            spec.problem(
                    CREDENTIALS,
                    "a token travels only over TLS",
                    "begin the url with hadron+tls://");
        }
        return link;
    }

    /** The message does not repeat the text, which may hold a secret. */
    private static String url(String text) {
        if (text.length() > MAX_URL
                || !new LinkSpec(text, null, null)
                        .addresses().stream().allMatch(LinkFields::isAddress)) {
            throw new IllegalArgumentException(
                    "must look like hadron+tls://HOST:PORT,HOST:PORT, without a user, token or path");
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
