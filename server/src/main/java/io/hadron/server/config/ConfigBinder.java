package io.hadron.server.config;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes config records from given values and defaults. A null result follows a reported problem.
 */
final class ConfigBinder {
    private final Map<String, String> environment;
    private final Consumer<ConfigProblem> problems;

    /**
     * @param environment names the home directory for paths
     */
    ConfigBinder(Map<String, String> environment, Consumer<ConfigProblem> problems) {
        this.environment = environment;
        this.problems = problems;
    }

    @Nullable Object bind(SettingKey key, Given.Settings settings) {
        Given given = settings.byName().get(key.name());
        return switch (key) {
            case SettingKey.Group group -> {
                List<Object> components = all(group.keys(), inner -> bind(inner, settings));
                yield components == null ? null : construct(group.type(), components, settings);
            }
            case SettingKey.GroupList list ->
                    given == null
                            ? List.of()
                            : all(
                                    items(given),
                                    entry -> bind(list.entry(), (Given.Settings) entry));
            case SettingKey.TextMap _ -> given == null ? Map.of() : ((Given.Pairs) given).texts();
            case SettingKey.Value value -> {
                Given chosen =
                        given == null
                                ? new Given.Text(value.setting().value(), settings.origin())
                                : given;
                yield value.isList()
                        ? all(items(chosen), item -> parse(value, item))
                        : parse(value, chosen);
            }
        };
    }

    /** A list may be written as one text with commas: variables, options and defaults need that. */
    private static List<Given> items(Given list) {
        if (list instanceof Given.Text(String text, Given.Origin origin)) {
            return Arrays.stream(text.split(","))
                    .filter(part -> !part.isBlank())
                    .<Given>map(part -> new Given.Text(part.strip(), origin))
                    .toList();
        }
        return ((Given.Items) list).items();
    }

    /** Goes on after a problem, so that all problems are reported at once. */
    private static <T> @Nullable List<Object> all(
            List<T> parts, Function<T, @Nullable Object> binder) {
        List<Object> bound = parts.stream().map(binder).filter(Objects::nonNull).toList();
        return bound.size() == parts.size() ? bound : null;
    }

    private @Nullable Object parse(SettingKey.Value key, Given given) {
        String text = ((Given.Text) given).text();
        try {
            return key.type() == Path.class
                    ? HomePath.of(text, environment)
                    : SettingType.parse(key.type(), text);
        } catch (IllegalArgumentException e) {
            String message = key.name() + ": \"" + Quoted.of(text) + "\" is " + e.getMessage();
            problems.accept(given.origin().problem(message));
            return null;
        }
    }

    private @Nullable Object construct(
            Class<?> type, List<Object> components, Given.Settings settings) {
        Class<?>[] parameters =
                Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        try {
            return type.getDeclaredConstructor(parameters).newInstance(components.toArray());
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refusal) {
                problems.accept(locate(String.valueOf(refusal.getMessage()), settings));
                return null;
            }
            throw new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Locates a message about several settings: at the first given setting that it names. */
    private static ConfigProblem locate(String message, Given.Settings settings) {
        return settings.byName().entrySet().stream()
                .filter(entry -> message.contains(entry.getKey()))
                .min(Comparator.comparingInt(entry -> message.indexOf(entry.getKey())))
                .map(entry -> entry.getValue().origin())
                .orElse(settings.origin())
                .problem(message);
    }
}
