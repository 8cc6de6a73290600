package io.hadron.core.fields;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A row of a {@link FieldTable}. Its declaration ends with {@link #doc}, which returns the field.
 */
final class FieldRow<S, F extends FieldPath> {
    interface Flattener<S> {
        void flatten(S spec, String path, Map<String, String> texts);
    }

    private final F field;
    private final FieldContent<S> content;
    private Predicate<S> present = _ -> true;
    private Flattener<S> flattener;
    private boolean keepsPlace;
    private boolean lastInPlans;
    private boolean required;
    private @Nullable Object fallback;
    private boolean defaultVaries;
    private String doc = "";
    private int level = FeatureLevel.FIRST;
    private @Nullable String subject;

    FieldRow(F field, FieldContent<S> content) {
        this.field = field;
        this.content = content;
        this.flattener = content::flatten;
    }

    /** Leaves the field out of documents and plans unless the condition holds. */
    FieldRow<S, F> onlyIf(Predicate<S> condition) {
        present = present.and(condition);
        return this;
    }

    /**
     * Gives plans another text for the value. A change that leaves this text equal is not applied.
     */
    FieldRow<S, F> plannedAs(Function<S, String> text) {
        return plannedBy((spec, path, texts) -> texts.put(path, text.apply(spec)));
    }

    FieldRow<S, F> plannedBy(Flattener<S> other) {
        flattener = other;
        return this;
    }

    /** Lists a removal of the field at its place in a plan. Other removals come at the end. */
    FieldRow<S, F> keepsPlaceInPlans() {
        keepsPlace = true;
        return this;
    }

    FieldRow<S, F> lastInPlans() {
        lastInPlans = true;
        return this;
    }

    /** Refuses the field below a feature level, unless it is absent or has its default. */
    FieldRow<S, F> since(int firstLevel) {
        level = firstLevel;
        return this;
    }

    /** As above. The refusal names the subject in place of the field's path. */
    FieldRow<S, F> since(int firstLevel, String named) {
        subject = named;
        return since(firstLevel);
    }

    FieldRow<S, F> required() {
        required = true;
        return this;
    }

    FieldRow<S, F> byDefault(Object written) {
        fallback = written;
        return this;
    }

    /** Names no default to editors, which would write it down and so make it a choice. */
    FieldRow<S, F> defaultVaries() {
        defaultVaries = true;
        return this;
    }

    /** Sets the description that editors show. */
    F doc(String text) {
        doc = text;
        return field;
    }

    boolean isLastInPlans() {
        return lastInPlans;
    }

    ValueShape.Property property() {
        return new ValueShape.Property(
                field.name(), content.shape(), required, defaultVaries ? null : fallback, doc);
    }

    void write(S spec, String namespace, Map<String, Object> fields) {
        Object value = present.test(spec) ? content.write(spec, namespace) : null;
        if (value != null) {
            fields.put(field.name(), value);
        }
    }

    void flatten(S spec, String prefix, Map<String, String> texts) {
        String path = prefix + "." + field.name();
        if (keepsPlace) {
            texts.put(path, "");
        }
        if (present.test(spec)) {
            flattener.flatten(spec, path, texts);
        }
    }

    void addNeeds(S spec, String prefix, List<LevelNeed> needs) {
        Object value = present.test(spec) ? content.write(spec, "") : null;
        if (value != null && !value.equals(fallback)) {
            String path = prefix + "." + field.name();
            needs.add(LevelNeed.ofField(path, subject == null ? path : subject, level));
            content.addNeeds(spec, path, needs);
        }
    }
}
