package io.hadron.ddl;

import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a YAML file of settings by the rules for documents: all problems at once, each with its
 * line.
 */
public final class SettingsFile {
    private SettingsFile() {}

    /**
     * Reads the only document of a file.
     *
     * @param reader reads the fields; the others are reported as unknown
     * @param problems receives the problems
     * @return the result of the reader, or null if there is a problem
     */
    public static <T> @Nullable T read(
            SourceFile file, Function<FieldReader, T> reader, Consumer<Problem> problems) {
        Problems found = new Problems();
        List<YamlNode> roots = new ArrayList<>();
        YamlDocuments.read(file, found, roots::add);
        roots.removeIf(root -> root instanceof YamlNode.Scalar scalar && scalar.isNothing());
        T settings = null;
        if (roots.size() == 1 && roots.getFirst() instanceof YamlNode.Mapping mapping) {
            FieldReader fields =
                    new FieldReader("", mapping, mapping.place(), found, new TreeMap<>());
            settings = reader.apply(fields);
            fields.finish();
        } else if (found.count() == 0) {
            found.add(
                    ProblemCode.INVALID_VALUE,
                    new Place(file.name(), 0, 0),
                    "the file must hold one mapping of settings",
                    "");
        }
        found.all(List.of(file.name())).forEach(problems);
        return found.count() == 0 ? settings : null;
    }
}
