package io.hadron.server.config;

import io.hadron.ddl.SourceFile;
import io.hadron.ddl.YamlException;
import io.hadron.ddl.YamlNode;
import io.hadron.ddl.YamlTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the settings of a file or of one variable, and reports unknown keys and wrong shapes.
 */
final class ConfigSource {
    private static final int MAX_CHARACTERS = 1 << 20;

    private final String label;
    private final KnownSettings known;
    private final Consumer<ConfigProblem> problems;

    /**
     * @param label the name of the file or variable
     */
    ConfigSource(String label, KnownSettings known, Consumer<ConfigProblem> problems) {
        this.label = label;
        this.known = known;
        this.problems = problems;
    }

    /** Returns the settings of a file by name. */
    Map<String, Given> readFile(String text) {
        Map<String, Given> values = new LinkedHashMap<>();
        YamlNode root = document(text);
        if (root instanceof YamlNode.Mapping) {
            readGroup(known.root(), root, values);
        } else if (root != null) {
            problem(root, "expected sections such as `listen:` and `storage:`");
        }
        return values;
    }

    /** Returns the value of a variable. Only maps, and lists of them, are written in YAML. */
    Given readVariable(SettingKey key, String text) {
        Given.Origin origin = new Given.Origin(label, 0);
        if (key instanceof SettingKey.GroupList list) {
            YamlNode root = document(text);
            return new Given.Items(root == null ? List.of() : entries(list, root), origin);
        }
        if (key instanceof SettingKey.TextMap) {
            YamlNode root = document(text);
            return new Given.Pairs(root == null ? Map.of() : pairs(key, root), origin);
        }
        return new Given.Text(text, origin);
    }

    /** Returns the only document with content. Separators around it make empty documents. */
    private @Nullable YamlNode document(String text) {
        if (text.length() > MAX_CHARACTERS) {
            problems.accept(
                    new ConfigProblem(label, 0, "longer than " + MAX_CHARACTERS + " characters"));
            return null;
        }
        try {
            List<YamlNode> roots =
                    YamlTree.read(new SourceFile(label, text)).stream()
                            .filter(root -> !isNull(root))
                            .toList();
            if (roots.size() > 1) {
                problem(roots.get(1), "a second document begins here: all settings must be in one");
            }
            return roots.isEmpty() ? null : roots.getFirst();
        } catch (YamlException e) {
            problems.accept(new ConfigProblem(label, e.place().line(), explain(e, text)));
            return null;
        }
    }

    private static String explain(YamlException fault, String text) {
        return switch (fault.reason()) {
            case SYNTAX ->
                    "not YAML: "
                            + fault.getMessage()
                            + YamlTree.lookAlike(text.lines().toList(), fault.place().line());
            case ALIAS -> "aliases are not supported: write the value out";
            case COMPLEX_KEY -> "keys must be plain words";
            case TOO_DEEP -> "nested too deeply";
            case ANCHOR, TAG, TOO_MANY_VALUES, TEXT_TOO_LONG -> String.valueOf(fault.getMessage());
        };
    }

    private void readGroup(SettingKey.Group group, YamlNode node, Map<String, Given> values) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            problem(node, group.name() + " must hold settings, one a line");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String word = entry.key().text();
            String name = SettingKey.path(group.name(), word);
            if (seen.add(word)) {
                group.keys().stream()
                        .filter(key -> key.name().equals(name))
                        .findFirst()
                        .ifPresentOrElse(
                                key -> read(key, entry.value(), values),
                                () -> problem(entry.key(), known.unknownKey(group, name)));
            } else {
                problem(
                        entry.key(),
                        SettingKey.path(group.name(), Quoted.of(word)) + " is given twice");
            }
        }
    }

    private void read(SettingKey key, YamlNode node, Map<String, Given> values) {
        switch (key) {
            case SettingKey.Value value ->
                    value(value, node).ifPresent(given -> values.put(key.name(), given));
            case SettingKey.Group _, SettingKey.TextMap _, SettingKey.GroupList _
                    when isNull(node) -> {}
            case SettingKey.TextMap _ ->
                    values.put(key.name(), new Given.Pairs(pairs(key, node), origin(node)));
            case SettingKey.Group group -> readGroup(group, node, values);
            case SettingKey.GroupList list ->
                    values.put(key.name(), new Given.Items(entries(list, node), origin(node)));
        }
    }

    private Optional<Given> value(SettingKey.Value key, YamlNode node) {
        if (key.isList() && node instanceof YamlNode.Items list) {
            List<Given> items = new ArrayList<>();
            list.values().forEach(item -> text(key.name() + "[]", item).ifPresent(items::add));
            return Optional.of(new Given.Items(items, origin(node)));
        }
        return text(key.name(), node);
    }

    private Optional<Given> text(String name, YamlNode node) {
        if (node instanceof YamlNode.Scalar scalar && !isNull(scalar)) {
            return Optional.of(new Given.Text(scalar.text(), origin(node)));
        }
        problem(node, name + " must have one plain value");
        return Optional.empty();
    }

    private Map<String, String> pairs(SettingKey key, YamlNode node) {
        Map<String, String> pairs = new LinkedHashMap<>();
        if (!(node instanceof YamlNode.Mapping mapping)) {
            problem(node, key.name() + " must be a map, such as {key: value}");
            return pairs;
        }
        for (YamlNode.Entry entry : mapping.entries()) {
            String name = SettingKey.path(key.name(), Quoted.of(entry.key().text()));
            if (text(name, entry.value()).orElse(null) instanceof Given.Text value
                    && pairs.put(entry.key().text(), value.text()) != null) {
                problem(entry.key(), name + " is given twice");
            }
        }
        return pairs;
    }

    private List<Given> entries(SettingKey.GroupList key, YamlNode node) {
        if (!(node instanceof YamlNode.Items list)
                || !list.values().stream().allMatch(YamlNode.Mapping.class::isInstance)) {
            problem(node, key.name() + " must be a list of maps, such as [{key: value}]");
            return List.of();
        }
        List<Given> entries = new ArrayList<>();
        for (YamlNode item : list.values()) {
            Map<String, Given> values = new LinkedHashMap<>();
            readGroup(key.entry(), item, values);
            entries.add(new Given.Settings(values, origin(item)));
        }
        return entries;
    }

    /** Unlike in documents, a tilde is a value: the home directory. */
    private static boolean isNull(YamlNode node) {
        return node instanceof YamlNode.Scalar scalar
                && scalar.plain()
                && (scalar.text().isEmpty() || scalar.text().equals("null"));
    }

    private Given.Origin origin(YamlNode node) {
        return new Given.Origin(label, node.place().line());
    }

    private void problem(YamlNode node, String message) {
        problems.accept(origin(node).problem(message));
    }
}
