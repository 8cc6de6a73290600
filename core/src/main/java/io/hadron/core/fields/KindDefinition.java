package io.hadron.core.fields;

import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The table and the reader of a kind. The kinds of workers have none: a {@link WorkSpec} is a map
 * of texts, and only the parser knows their meaning.
 */
public record KindDefinition<S extends Spec>(
        Class<S> type,
        FieldTable<S> table,
        BiFunction<FieldSource, ObjectRef, Optional<S>> reader) {
    public static KindDefinition<?> of(Kind kind) {
        return switch (kind) {
            case NAMESPACE ->
                    new KindDefinition<>(
                            NamespaceSpec.class, NamespaceFields.SPEC, NamespaceFields::read);
            case STREAM ->
                    new KindDefinition<>(StreamSpec.class, StreamFields.SPEC, StreamFields::read);
            case GROUP ->
                    new KindDefinition<>(GroupSpec.class, GroupFields.SPEC, GroupFields::read);
            case PIPELINE ->
                    new KindDefinition<>(
                            PipelineSpec.class, PipelineFields.SPEC, PipelineFields::read);
            case ROLE -> new KindDefinition<>(RoleSpec.class, RoleFields.SPEC, RoleFields::read);
            case ISSUER ->
                    new KindDefinition<>(IssuerSpec.class, IssuerFields.SPEC, IssuerFields::read);
            case LINK -> new KindDefinition<>(LinkSpec.class, LinkFields.SPEC, LinkFields::read);
            case SCHEDULE ->
                    new KindDefinition<>(
                            ScheduleSpec.class, ScheduleFields.SPEC, ScheduleFields::read);
            case USER, TOKEN, CONNECTOR, JOB, ACCOUNT, PLUGIN ->
                    throw new IllegalArgumentException("the kind " + kind + " has no table");
        };
    }

    /** Returns nothing if the spec cannot be built. The source gets all problems. */
    public Optional<Spec> read(FieldSource source, ObjectRef self) {
        return reader.apply(source, self).map(spec -> spec);
    }

    /** Returns the fields as nested maps and lists, in the order of a document. */
    public Map<String, Object> write(Spec spec, ObjectRef self) {
        return table.write(type.cast(spec), self.namespace());
    }

    /** Adds the texts that a plan compares, by their paths. An empty text is an absent field. */
    public void flatten(Spec spec, Map<String, String> texts) {
        table.flatten(type.cast(spec), "spec", texts);
    }

    /** Adds the feature level of each field that the spec sets. */
    public void addNeeds(Spec spec, List<LevelNeed> needs) {
        table.addNeeds(type.cast(spec), "spec", needs);
    }
}
