package io.hadron.rules.released;

import static io.hadron.rules.Project.ROOT;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of the client and the plugin API that the comparison of their classes does not see.
 * Compilers copy the values of constants into programs. A {@code switch} may name all kinds of
 * failures. A record pattern names all components of a record, in their order.
 */
final class ClientFacts {
    private final Facts facts = new Facts();

    private ClientFacts() {}

    static Facts all() throws IOException, ReflectiveOperationException {
        ClientFacts client = new ClientFacts();
        client.addPackage("client-java", "io/hadron/client");
        client.addPackage("client-java", "io/hadron/client/admin");
        client.addPackage("integrations/plugin-api", "io/hadron/plugin");
        return client.facts;
    }

    /** Returns the facts of a type and of its nested types. */
    static Facts of(Class<?> type) throws ReflectiveOperationException {
        ClientFacts client = new ClientFacts();
        client.add(type);
        return client.facts;
    }

    private void addPackage(String module, String name)
            throws IOException, ReflectiveOperationException {
        Path sources = ROOT.resolve(module).resolve("src/main/java");
        try (Stream<Path> files = Files.list(sources.resolve(name))) {
            for (Path file : files.filter(Sources::isType).toList()) {
                add(Sources.load(sources, file));
            }
        }
    }

    private void add(Class<?> type) throws ReflectiveOperationException {
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        for (Field field : type.getFields()) {
            boolean copied = field.getType().isPrimitive() || field.getType() == String.class;
            // A plugin carries the version that it was compiled with, and later ones are higher.
            boolean rises = field.getName().equals("API_VERSION");
            if (copied && !rises && Modifier.isStatic(field.getModifiers())) {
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
        if (type.isRecord()) {
            facts.add(
                    "record/" + type.getName(),
                    Arrays.stream(type.getRecordComponents())
                            .map(part -> part.getGenericType().getTypeName() + " " + part.getName())
                            .collect(Collectors.joining(", ", "(", ")")));
        }
        for (Class<?> nested : type.getDeclaredClasses()) {
            add(nested);
        }
    }
}
