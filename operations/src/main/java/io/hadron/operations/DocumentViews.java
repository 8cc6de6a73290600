package io.hadron.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import io.hadron.ddl.YamlException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads the documents that nodes send. */
public final class DocumentViews {
    private static final int MOST_SPECS = 256;

    private DocumentViews() {}

    public static DocumentView of(ObjectInfo info) {
        return of(info.yaml());
    }

    public static DocumentView of(String yaml) {
        try {
            return DocumentView.parse(yaml);
        } catch (YamlException e) {
            throw OperationFailure.failed(
                    "cannot read a document of the node: " + e.getMessage(),
                    "hadron get with -o yaml shows it unchanged");
        }
    }

    /** Returns a document without labels and spec. */
    public static DocumentView header(ObjectRef ref) {
        return DocumentView.NONE.named(ref.kind(), ref.namespace(), ref.name());
    }

    /**
     * Returns a reader for the many objects of one list, for one thread. Parsing takes most of the
     * time, so objects without labels share equal specs.
     */
    public static Function<ObjectInfo, DocumentView> sharing() {
        BiFunction<ObjectRef, String, DocumentView> reader = sharingTexts();
        return info -> reader.apply(info.ref(), info.yaml());
    }

    /** The same for the names and texts of documents. */
    public static BiFunction<ObjectRef, String, DocumentView> sharingTexts() {
        Map<String, SpecView> specs = new HashMap<>();
        return (ref, yaml) -> {
            DocumentView header = header(ref);
            String start = header.yaml();
            if (!yaml.startsWith(start)) {
                return of(yaml);
            }
            String rest = yaml.substring(start.length());
            SpecView known = specs.get(rest);
            if (known != null) {
                return header.withSpec(known);
            }
            DocumentView document = of(yaml);
            if (specs.size() < MOST_SPECS && document.equals(header.withSpec(document.spec()))) {
                specs.put(rest, document.spec());
            }
            return document;
        };
    }

    /** Converts the fields of a view to JSON. */
    public static ObjectNode json(Map<?, ?> fields) {
        ObjectNode object = Json.object();
        fields.forEach((name, value) -> object.set(name.toString(), value(value)));
        return object;
    }

    private static JsonNode value(Object value) {
        return switch (value) {
            case Map<?, ?> fields -> json(fields);
            case List<?> items ->
                    Json.array().addAll(items.stream().map(DocumentViews::value).toList());
            case Boolean flag -> BooleanNode.valueOf(flag);
            case Number number -> LongNode.valueOf(number.longValue());
            default -> TextNode.valueOf(value.toString());
        };
    }
}
