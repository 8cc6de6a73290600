package io.hadron.rules.walls;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.SharedLoops;
import io.hadron.client.internal.cluster.EventClock;
import io.hadron.client.internal.pipeline.TaskClaim;
import io.hadron.client.internal.text.TokenFile;
import io.hadron.client.internal.text.UriText;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The types of {@code client.internal} that other modules may use. */
final class ToolTypes {
    private static final List<Class<?>> ENTRIES =
            List.of(
                    ClientTools.class,
                    // The claims of a TaskPuller, which no signature names.
                    TaskClaim.class,
                    // The gateway makes its clients, and the test kit lends them its clock.
                    SharedLoops.class,
                    EventClock.class,
                    // Formats that tools share with the client.
                    TokenFile.class,
                    UriText.class);

    private ToolTypes() {}

    /** Returns the names of the entries, and of all types that their public methods lead to. */
    static Set<String> names() {
        Set<String> names = new TreeSet<>();
        ENTRIES.forEach(entry -> follow(entry, names));
        return names;
    }

    private static void follow(Type type, Set<String> names) {
        if (type instanceof ParameterizedType generic) {
            follow(generic.getRawType(), names);
            Stream.of(generic.getActualTypeArguments()).forEach(each -> follow(each, names));
        } else if (type instanceof Class<?> plain
                && plain.getName().startsWith("io.hadron.client.internal.")
                && names.add(plain.getName())) {
            Stream.of(plain.getClasses()).forEach(nested -> follow(nested, names));
            for (Method method : plain.getMethods()) {
                follow(method.getGenericReturnType(), names);
                Stream.of(method.getGenericParameterTypes()).forEach(each -> follow(each, names));
            }
        }
    }
}
