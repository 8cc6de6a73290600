package io.hadron.ddl;

import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.StageFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.Kind;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.WorkSpec;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A document that a node has written, for clients. It is not checked, and keeps the kinds and
 * fields that this build does not know. Immutable.
 */
public final class DocumentView {
    /** Stands for an absent document: it has no fields. */
    public static final DocumentView NONE = new DocumentView(SpecView.EMPTY);

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");
    private static final List<String> KIND = List.of("kind");
    private static final List<String> NAMESPACE = List.of("metadata", "namespace");
    private static final List<String> NAME = List.of("metadata", "name");
    private static final List<String> LABELS = List.of("metadata", "labels");
    private static final List<String> SPEC = List.of("spec");

    private final SpecView root;

    private DocumentView(SpecView root) {
        this.root = root;
    }

    public static DocumentView parse(String yaml) throws YamlException {
        // A quoted trigger may hold these two characters. YAML takes them only as escapes.
        String text = yaml.replace("\uFFFE", "\\uFFFE").replace("\uFFFF", "\\uFFFF");
        List<YamlNode> roots = YamlTree.read(new SourceFile("", text));
        return roots.isEmpty() ? NONE : new DocumentView(SpecView.of(value(roots.getFirst())));
    }

    public String kind() {
        return SpecView.text(root.at(KIND));
    }

    public boolean is(Kind kind) {
        return kind().equals(kind.text());
    }

    /** Empty for a kind outside namespaces. */
    public String namespace() {
        return SpecView.text(root.at(NAMESPACE));
    }

    public SortedMap<String, String> labels() {
        return SpecView.of(root.at(LABELS)).flat();
    }

    public SpecView spec() {
        return SpecView.of(root.at(SPEC));
    }

    /** Returns the spec of a connector, job, account or plugin. */
    public WorkSpec work() {
        return new WorkSpec(Kind.of(kind()).orElseThrow(), spec().flat());
    }

    /** Returns true for a mirror, and for a following object of any kind. */
    public boolean isMirror() {
        return spec().has(StreamFields.MIRROR);
    }

    /**
     * Returns the name of the stream that a group, pipeline or sink reads, or of a schedule's
     * stream.
     */
    public String input() {
        return spec().text(
                        spec().has(PipelineFields.INPUT)
                                ? PipelineFields.INPUT
                                : GroupFields.STREAM);
    }

    /** Returns the name of the dead-letter stream of a group or pipeline, or an empty text. */
    public String deadLetter() {
        return spec().text(GroupFields.DEAD_LETTER);
    }

    /** Returns the name of the {@code events.stream} of a pipeline, or an empty text. */
    public String eventStream() {
        return spec().text(PipelineFields.EVENTS_STREAM);
    }

    /** Returns the names of the pipelines that the stages of a pipeline call. */
    public List<String> callees() {
        return spec().items(PipelineFields.STAGES).stream()
                .map(stage -> stage.text(StageFields.CALL))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the streams that the stages of a pipeline write to. */
    public List<QualifiedName> stageOutputs() {
        return spec().items(PipelineFields.STAGES).stream()
                .flatMap(stage -> stage.items(StageFields.OUTPUTS).stream())
                .filter(output -> output.has(StageFields.OUTPUT_STREAM))
                .map(this::stream)
                .toList();
    }

    /**
     * @param namespace empty for a kind outside namespaces
     */
    public DocumentView named(String kind, String namespace, String name) {
        SpecView next = root.with(KIND, kind);
        return new DocumentView(
                (namespace.isEmpty() ? next : next.with(NAMESPACE, namespace)).with(NAME, name));
    }

    public DocumentView withLabels(Map<String, String> labels) {
        return labels.equals(labels())
                ? this
                : new DocumentView(
                        root.with(LABELS, Collections.unmodifiableMap(new TreeMap<>(labels))));
    }

    public DocumentView withSpec(SpecView spec) {
        return spec.equals(spec()) ? this : new DocumentView(root.with(SPEC, spec.fields()));
    }

    /** Returns the whole document in the form of {@link SpecView#fields}. */
    public Map<String, Object> fields() {
        return root.fields();
    }

    public String yaml() {
        return YamlWriter.write(fields());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DocumentView view && root.equals(view.root);
    }

    @Override
    public int hashCode() {
        return root.hashCode();
    }

    @Override
    public String toString() {
        return yaml();
    }

    private QualifiedName stream(SpecView output) {
        String other = output.text(StageFields.OUTPUT_NAMESPACE);
        return QualifiedName.of(
                other.isEmpty() ? namespace() : other, output.text(StageFields.OUTPUT_STREAM));
    }

    private static Object value(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar(String text, boolean plain, _)
                    when plain && (text.equals("true") || text.equals("false")) ->
                    text.equals("true");
            case YamlNode.Scalar(String text, boolean plain, _) ->
                    plain && NUMBER.matcher(text).matches()
                            ? SpecView.narrowed(Long.parseLong(text))
                            : text;
            case YamlNode.Items items -> items.values().stream().map(DocumentView::value).toList();
            case YamlNode.Mapping mapping -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                mapping.entries()
                        .forEach(entry -> fields.put(entry.key().text(), value(entry.value())));
                yield Collections.unmodifiableMap(fields);
            }
        };
    }
}
