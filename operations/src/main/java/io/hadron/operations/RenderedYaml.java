package io.hadron.operations;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Converts the documents that nodes send to JSON. Their values are texts, whole numbers and
 * booleans.
 */
public final class RenderedYaml {

    private RenderedYaml() {}

    /** Returns the fields of a document. An empty text has none. */
    public static ObjectNode read(String yaml) {
        return DocumentViews.json(DocumentViews.of(yaml).fields());
    }
}
