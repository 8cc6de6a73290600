package io.hadron.operations.backup.format;

import java.util.List;

/**
 * Everything of a point but its records. Names have the form {@code namespace/name}.
 *
 * @param selection the streams that the run was limited to; empty = all
 */
public record Contents(
        List<String> selection,
        List<SavedDocument> documents,
        List<SavedStream> streams,
        List<SavedProgress> progress) {
    public Contents {
        selection = List.copyOf(selection);
        documents = List.copyOf(documents);
        streams = List.copyOf(streams);
        progress = List.copyOf(progress);
    }
}
