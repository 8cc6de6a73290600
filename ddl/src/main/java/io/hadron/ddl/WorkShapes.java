package io.hadron.ddl;

import static io.hadron.ddl.WorkFields.ACCOUNT;
import static io.hadron.ddl.WorkFields.CONFIG;
import static io.hadron.ddl.WorkFields.INPUT;
import static io.hadron.ddl.WorkFields.JOB;
import static io.hadron.ddl.WorkFields.MIRROR;
import static io.hadron.ddl.WorkFields.MIRROR_ID;
import static io.hadron.ddl.WorkFields.MIRROR_LINK;
import static io.hadron.ddl.WorkFields.OUTPUT;
import static io.hadron.ddl.WorkFields.RESTORE;
import static io.hadron.ddl.WorkFields.RUN;
import static io.hadron.ddl.WorkFields.SECRETS;
import static io.hadron.ddl.WorkFields.SETTINGS;
import static io.hadron.ddl.WorkFields.SINK;
import static io.hadron.ddl.WorkFields.SOURCE;
import static io.hadron.ddl.WorkFields.STAGE;
import static io.hadron.ddl.WorkFields.WORKERS;

import io.hadron.core.fields.ValueShape;
import io.hadron.core.fields.ValueShape.Anything;
import io.hadron.core.fields.ValueShape.Case;
import io.hadron.core.fields.ValueShape.Cases;
import io.hadron.core.fields.ValueShape.Either;
import io.hadron.core.fields.ValueShape.ListOf;
import io.hadron.core.fields.ValueShape.Mapping;
import io.hadron.core.fields.ValueShape.Property;
import io.hadron.core.fields.ValueShape.Text;
import io.hadron.core.model.Kind;
import io.hadron.ddl.BuiltInTypes.BuiltIn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the {@link WorkFields} and the {@link BuiltInTypes} together for the JSON Schema. */
final class WorkShapes {
    private WorkShapes() {}

    static ValueShape of(Kind kind) {
        if (kind == Kind.CONNECTOR) {
            return connector();
        }
        if (kind == Kind.JOB) {
            return job(RESTORE);
        }
        return new Mapping(
                kind == Kind.ACCOUNT
                        ? properties(WorkFields.OF_ACCOUNT, SECRETS, CONFIG)
                        : properties(WorkFields.OF_PLUGIN, RESTORE),
                null);
    }

    private static ValueShape connector() {
        List<Property> own =
                properties(WorkFields.OF_CONNECTOR, WorkFields.INPUT_TYPES, STAGE, RESTORE);
        own.add(MIRROR.property(new Mapping(properties(List.of(MIRROR_LINK, MIRROR_ID)), null)));
        own.add(JOB.property(job()));
        return withCode(
                Kind.CONNECTOR,
                List.of(SOURCE, SINK, RUN),
                own,
                List.of(
                        needs(SOURCE, OUTPUT),
                        needs(SINK, INPUT),
                        needs(STAGE, RUN),
                        needs(RUN, STAGE)));
    }

    private static ValueShape job(WorkField... more) {
        return withCode(
                Kind.JOB, List.of(RUN, SOURCE), properties(WorkFields.OF_JOB, more), List.of());
    }

    private static ValueShape withCode(
            Kind kind, List<WorkField> codes, List<Property> own, List<Case> rules) {
        List<Property> all = new ArrayList<>();
        List<Case> cases = new ArrayList<>(rules);
        for (WorkField code : codes) {
            List<BuiltIn> types =
                    BuiltInTypes.ALL.stream()
                            .filter(type -> type.field().equals(code.name()) && type.fits(kind))
                            .toList();
            var names = new Text(null, types.stream().map(BuiltIn::name).toList());
            all.add(new Property(code.name(), names, kind == Kind.JOB, null, code.doc()));
            types.forEach(type -> cases.add(settings(type, code.equals(RUN) ? SETTINGS : CONFIG)));
        }
        all.addAll(properties(WorkFields.OF_BOTH, WORKERS, CONFIG, SETTINGS));
        all.addAll(own);
        return new Cases(new Mapping(all, null), cases);
    }

    private static Case settings(BuiltIn type, WorkField section) {
        List<String> required = new ArrayList<>();
        Mapping settings;
        if (type.mayBePlugin()) {
            // Editors offer the settings, but cannot know whether they apply.
            settings =
                    new Mapping(
                            type.settings().stream()
                                    .map(each -> optional(each.name(), new Anything(), each.doc()))
                                    .toList(),
                            new Anything());
        } else {
            settings = new Mapping(spellings(type.settings()), null);
            if (type.traits().contains(BuiltInTypes.Trait.NEEDS_ACCOUNT)) {
                required.add(ACCOUNT.name());
            }
            if (type.settings().stream().anyMatch(WorkField::required)) {
                required.add(section.name());
            }
        }
        return new Case(
                type.field(),
                type.name() + "(@.*)?",
                required,
                List.of(section.property(settings)));
    }

    /**
     * A text may be written as a list, and a name with a dot as a mapping: see {@link FlatMapping}.
     */
    private static List<Property> spellings(List<WorkField> settings) {
        List<Property> all = new ArrayList<>();
        Map<String, List<Property>> nested = new LinkedHashMap<>();
        for (WorkField setting : settings) {
            ValueShape shape = setting.type().shape();
            all.add(
                    setting.property(
                            shape.equals(ValueShape.TEXT)
                                    ? new Either(shape, new ListOf(shape))
                                    : shape));
            String[] parts = setting.name().split("\\.", 2);
            if (parts.length == 2) {
                nested.computeIfAbsent(parts[0], _ -> new ArrayList<>())
                        .add(optional(parts[1], shape, setting.doc()));
            }
        }
        nested.forEach((name, fields) ->
                all.add(optional(name, new Mapping(fields, null), "The settings " + name + ".*.")));
        return all;
    }

    private static Property optional(String name, ValueShape shape, String doc) {
        return new Property(name, shape, false, null, doc);
    }

    private static Case needs(WorkField field, WorkField other) {
        return new Case(field.name(), ".*", List.of(other.name()), List.of());
    }

    private static List<Property> properties(List<WorkField> fields, WorkField... more) {
        return Stream.concat(fields.stream(), Stream.of(more))
                .map(WorkField::property)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
