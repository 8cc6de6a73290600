package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.server.config.LimitsConfig;
import java.util.ArrayList;
import java.util.List;

/** Refuses documents that ask for larger records than this node accepts. */
public final class RecordSizeCheck {
    private static final String FIELD = "spec.maxRecordSize";

    private final LimitsConfig node;

    public RecordSizeCheck(LimitsConfig node) {
        this.node = node;
    }

    /**
     * Finds the documents that ask for too large records. An unchanged or lower limit of an
     * existing stream always passes, and so does the default.
     */
    public List<Problem> problems(MetadataView view, List<DesiredObject> documents) {
        List<Problem> problems = new ArrayList<>();
        for (DesiredObject document : documents) {
            if (document.spec() instanceof StreamSpec stream
                    && stream.maxRecordSize().bytes() > accepted(view, document)) {
                problems.add(problem(document, stream));
            }
        }
        return problems;
    }

    private long accepted(MetadataView view, DesiredObject wanted) {
        SchemaObject.StreamInfo stream = view.stream(wanted.name());
        DataSize present =
                stream == null ? StreamSpec.DEFAULT_MAX_RECORD_SIZE : stream.spec().maxRecordSize();
        return Math.max(node.recordBytes(), present.bytes());
    }

    private Problem problem(DesiredObject stream, StreamSpec spec) {
        return new Problem(
                ProblemCode.LIMIT_EXCEEDED,
                stream.origin().of(FIELD),
                stream.ref()
                        + ": maxRecordSize is "
                        + spec.maxRecordSize()
                        + ", but this node accepts records of up to "
                        + new DataSize(node.recordBytes()),
                "ask for less, or raise limits.maxRecord (and limits.inbound, which must hold a"
                        + " record) on every node");
    }
}
