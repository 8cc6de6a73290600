package io.hadron.rules.released;

import static io.hadron.rules.Project.ROOT;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the comparison of the client's classes does not see: values of constants, which compilers
 * copy into programs, and the kinds of failures, of which a {@code switch} may name all.
 */
final class ClientFacts {
    private static final Path SOURCES = ROOT.resolve("client-java/src/main/java");

    private final Facts facts = new Facts();

    private ClientFacts() {}

    static Facts all() throws IOException, ReflectiveOperationException {
        ClientFacts client = new ClientFacts();
        for (String name : List.of("io/hadron/client", "io/hadron/client/admin")) {
            try (Stream<Path> files = Files.list(SOURCES.resolve(name))) {
                for (Path file : files.filter(Sources::isType).toList()) {
                    client.add(Sources.load(SOURCES, file));
                }
            }
        }
        return client.facts;
    }

    private void add(Class<?> type) throws ReflectiveOperationException {
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        for (Field field : type.getFields()) {
            boolean copied = field.getType().isPrimitive() || field.getType() == String.class;
            if (copied && Modifier.isStatic(field.getModifiers())) {
                facts.add(
                        "constant/" + type.getName() + "." + field.getName(),
                        String.valueOf(field.get(null)));
            }
        }
        if (type.isSealed() && Throwable.class.isAssignableFrom(type)) {
            facts.add(
                    "failures/" + type.getName(),
                    Arrays.stream(type.getPermittedSubclasses())
                            .map(Class::getSimpleName)
                            .sorted()
                            .collect(Collectors.joining(" ")));
        }
        for (Class<?> nested : type.getDeclaredClasses()) {
            add(nested);
        }
    }
}
