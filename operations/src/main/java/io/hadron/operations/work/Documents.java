package io.hadron.operations.work;

import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Owned;
import io.hadron.core.model.WorkSpec;
import io.hadron.ddl.DocumentView;
import io.hadron.operations.DocumentViews;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the connectors, jobs, accounts and plugins of a namespace. Each call is one request.
 * Thread-safe.
 */
public final class Documents {
    private static final String KINDS =
            Arrays.stream(Kind.values())
                    .filter(Kind::isWork)
                    .map(Kind::text)
                    .collect(Collectors.joining(","));

    private final Admin admin;
    private final String namespace;

    /** Workers poll, and parsing takes most of the time. */
    private volatile Map<Long, Document> parsed = Map.of();

    /**
     * @param namespace empty = all
     */
    public Documents(Admin admin, String namespace) {
        this.admin = admin;
        this.namespace = namespace;
    }

    /**
     * Returns the stream of the workers' reports. The node creates it for its first publisher or
     * reader.
     */
    public static String reports(String namespace) {
        return namespace + "/" + Owned.REPORTS;
    }

    /** Returns the documents of all four kinds at one moment, oldest first. */
    public List<Document> all() {
        List<Document> all = read(KINDS, "");
        parsed = all.stream().collect(Collectors.toMap(Document::id, document -> document));
        return all;
    }

    /** Returns the documents of one kind, oldest first. */
    public List<Document> list(Kind kind) {
        return read(kind.text(), "");
    }

    public @Nullable Document find(Kind kind, String name) {
        return read(kind.text(), name).stream()
                .filter(found -> found.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the feature level that comes with a document; 0 from older nodes. */
    public int featureLevel(Document document) {
        return admin.get(document.kind().text(), namespace, document.name()).stream()
                .mapToInt(info -> WorkerFacts.of(info).featureLevel())
                .max()
                .orElse(0);
    }

    private List<Document> read(String kinds, String name) {
        return admin.get(kinds, namespace, name).stream()
                .map(this::cached)
                .sorted(Comparator.comparingLong(Document::id))
                .toList();
    }

    private Document cached(ObjectInfo info) {
        Document known = parsed.get(info.id());
        return known != null && known.revision() == info.revision() ? known : of(info);
    }

    /** Converts an object. Its fields are not checked, since a newer node may know more of them. */
    public static Document of(ObjectInfo info) {
        DocumentView document = DocumentViews.of(info);
        return new Document(
                info.ref().namespace(),
                info.ref().name(),
                info.id(),
                info.revision(),
                WorkerFacts.of(info).createdMs(),
                new Labels(document.labels()),
                new WorkSpec(Kind.of(info.ref().kind()).orElseThrow(), document.spec().flat()));
    }
}
