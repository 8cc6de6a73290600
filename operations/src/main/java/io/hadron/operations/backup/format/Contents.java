package io.hadron.operations.backup.format;

import java.util.List;
import java.util.stream.Stream;

/**
 * Everything of a point but its records. Names have the form {@code namespace/name}.
 *
 * @param selection the streams that the run was limited to; empty = all
 */
public record Contents(
        List<String> selection,
        List<SavedDocument> documents,
        List<SavedStream> streams,
        List<SavedProgress> progress,
        List<Attachment> attachments) {
    public Contents {
        selection = List.copyOf(selection);
        documents = List.copyOf(documents);
        streams = List.copyOf(streams);
        progress = List.copyOf(progress);
        attachments = List.copyOf(attachments);
    }

    public Contents with(Attachment more) {
        return new Contents(
                selection,
                documents,
                streams,
                progress,
                Stream.concat(attachments.stream(), Stream.of(more)).toList());
    }

    public List<Attachment> attached(Attachment.Kind kind) {
        return attachments.stream().filter(each -> each.subject().kind() == kind).toList();
    }
}
