package io.hadron.bench.load;

import io.hadron.client.admin.ChangeSet;

/** Writes the document of one object. */
public final class BenchDocument {
    private BenchDocument() {}

    /** Takes the fields of the spec in YAML's flow style, without the braces. */
    public static ChangeSet of(String kind, String name, String spec) {
        return ChangeSet.of(
                "bench.yaml",
                "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec));
    }
}
