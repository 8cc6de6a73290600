package io.hadron.ddl;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes the spec of a Link, and the field {@code mirror} of a Stream. */
final class MirrorFields {
    private static final int MAX_URL = 2_000;
    private static final int MAX_PORT = 65_535;
    private static final DataSize MIN_RATE = new DataSize(1024);
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?:[A-Za-z0-9_][-A-Za-z0-9_.]*|\\[[0-9A-Fa-f:.]+])(?::([1-9][0-9]{0,4}))?");

    private MirrorFields() {}

    static Optional<LinkSpec> readLink(FieldReader spec) {
        spec.require("url");
        Optional<String> url = spec.parsed("url", MirrorFields::url);
        String credentials = spec.parsed("credentials", MirrorFields::folder).orElse(null);
        DataSize rate = spec.size("rate").orElse(null);
        if (rate != null && rate.compareTo(MIN_RATE) < 0) {
            spec.problem(
                    "rate", "must be at least " + MIN_RATE, "raise it, or remove it for no limit");
        }
        Optional<LinkSpec> link = url.map(text -> new LinkSpec(text, credentials, rate));
        if (credentials != null && link.isPresent() && !link.get().usesTls()) {
            spec.problem(
                    "credentials",
                    "a token travels only over TLS",
                    "begin the url with hadron+tls://");
        }
        return link;
    }

    /** The message does not repeat the text, which may hold a secret. */
    private static String url(String text) {
        if (text.length() > MAX_URL
                || !new LinkSpec(text, null, null)
                        .addresses().stream().allMatch(MirrorFields::isAddress)) {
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

    /** Returns null if the stream is no mirror, or the field is wrong. */
    static @Nullable MirrorSpec readMirror(FieldReader spec, QualifiedName own) {
        FieldReader fields = spec.mapping("mirror");
        if (!spec.has("mirror")) {
            return null;
        }
        MirrorSpec mirror =
                fields.has("restore")
                        ? fields.parsed("restore", MirrorSpec.Restored::new).orElse(null)
                        : linked(fields, own);
        fields.finish();
        for (String field : List.of("partitions", "maxRecordSize")) {
            if (mirror instanceof MirrorSpec.Linked && spec.has(field)) {
                spec.problem(field, "a mirror takes this value from its source", "remove it");
            }
        }
        return mirror;
    }

    private static @Nullable MirrorSpec linked(FieldReader fields, QualifiedName own) {
        fields.require("link");
        Optional<ObjectName> link = fields.parsed("link", ObjectName::plain);
        QualifiedName stream = fields.parsed("stream", text -> source(text, own)).orElse(own);
        boolean kafkaGroups = fields.flag("kafkaGroups").orElse(false);
        return link.map(name -> new MirrorSpec.Linked(name.value(), stream, kafkaGroups))
                .orElse(null);
    }

    private static QualifiedName source(String text, QualifiedName own) {
        int slash = text.indexOf('/');
        return new QualifiedName(
                slash < 0 ? own.namespace() : new NamespaceName(text.substring(0, slash)),
                ObjectName.ofStream(text.substring(slash + 1)));
    }

    static Map<String, Object> write(LinkSpec spec) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("url", spec.url());
        String folder = spec.credentials();
        if (folder != null) {
            fields.put("credentials", folder);
        }
        DataSize rate = spec.rate();
        if (rate != null) {
            fields.put("rate", rate.toString());
        }
        return fields;
    }

    /** Adds the mirror to the fields of a stream, and removes the fields that follow its source. */
    static void write(@Nullable MirrorSpec mirror, Map<String, Object> stream) {
        switch (mirror) {
            case null -> {}
            case MirrorSpec.Restored(String tag) -> stream.put("mirror", Map.of("restore", tag));
            case MirrorSpec.Linked source -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("link", source.link());
                fields.put("stream", source.stream().toString());
                if (source.kafkaGroups()) {
                    fields.put("kafkaGroups", true);
                }
                stream.remove("partitions");
                stream.remove("maxRecordSize");
                stream.put("mirror", fields);
            }
        }
    }
}
