package io.hadron.server.registry;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the subjects that serializers name after a stream. */
final class OwnSubjects {
    /** No ending has a hyphen, so {@code orders} does not own {@code orders-eu-value}. */
    private static final String ENDING = "-(?:key|value|[\\w.]+\\.\\w+)";

    private OwnSubjects() {}

    /** Returns regular expressions. Dead letters have the schemas of their owner's input. */
    static Stream<String> of(MetadataView view, QualifiedName stream) {
        return Stream.concat(Stream.of(stream), inputsOfLetters(view, stream).stream())
                .filter(each -> view.stream(each) != null)
                .flatMap(each ->
                        Stream.of(KafkaNames.topic(each), each.namespace() + "." + each.name()))
                .filter(name -> !isAmbiguous(view, name))
                .map(name -> Pattern.quote(name) + ENDING);
    }

    private static List<QualifiedName> inputsOfLetters(MetadataView view, QualifiedName stream) {
        List<SchemaObject> owners = new ArrayList<>(view.letterOwnersOf(stream));
        String group = OwnLetters.owner(stream.name().value());
        if (group != null
                && view.object(new ObjectRef(Kind.GROUP, stream.namespace().toString(), group))
                        instanceof GroupInfo owner) {
            owners.add(owner);
        }
        List<ObjectName> inputs = new ArrayList<>();
        for (SchemaObject owner : owners) {
            if (owner instanceof GroupInfo consumers) {
                inputs.add(consumers.spec().stream());
            } else if (owner instanceof PipelineInfo pipeline) {
                inputs.add(pipeline.spec().input());
            }
        }
        return inputs.stream().map(stream::sibling).toList();
    }

    /** The name {@code shop.orders} fits {@code shop/orders} and {@code default/shop.orders}. */
    private static boolean isAmbiguous(MetadataView view, String name) {
        String[] parts = name.split("\\.", 2);
        QualifiedName topic = KafkaNames.stream(name);
        return topic != null
                && view.stream(topic) != null
                && parts.length == 2
                && Names.namespaceProblem(parts[0]) == null
                && Names.streamProblem(parts[1]) == null
                && view.stream(QualifiedName.of(parts[0], parts[1])) != null;
    }
}
