package io.hadron.operations.plugin;

import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A factory and its supertypes, parsed from a jar without loading them. */
final class FactoryClass {
    private static final int MAX_BYTES = 2 << 20;
    private static final int MAX_TYPES = 64;
    private static final Pattern JDK =
            Pattern.compile("(java|javax|jdk|sun|com/sun|org/(w3c|xml|ietf))/.*");
    private static final Map<String, Use> USES =
            Map.of(
                    "io/hadron/plugin/SourceFactory", Use.SOURCE,
                    "io/hadron/plugin/ListenerFactory", Use.SOURCE,
                    "io/hadron/plugin/SinkFactory", Use.SINK,
                    "io/hadron/plugin/JobFactory", Use.JOB,
                    "io/hadron/plugin/StageFactory", Use.STAGE);

    private final JarFile jar;
    private final String name;
    private final Set<String> types = new LinkedHashSet<>();

    /** Classes come before interfaces, as in the search for a method. */
    private final List<ClassModel> models = new ArrayList<>();

    private int bytesLeft = MAX_BYTES;

    /** Throws {@link OperationFailure} if a worker could not create the factory. */
    FactoryClass(JarFile jar, String name) throws IOException {
        this.jar = jar;
        this.name = name;
        add(name.replace('.', '/'));
        if (models.isEmpty()) {
            throw OperationFailure.failed(
                    name + " is in a package of the JDK or of Hadron",
                    "Move the factory to a package of your own.");
        }
        ClassModel own = models.getFirst();
        boolean constructible =
                own.methods().stream()
                        .anyMatch(method ->
                                is(method, "<init>") && method.flags().has(AccessFlag.PUBLIC));
        if (!constructible
                || !own.flags().has(AccessFlag.PUBLIC)
                || own.flags().has(AccessFlag.ABSTRACT)) {
            throw OperationFailure.failed(
                    "a worker cannot create " + name,
                    "Make it a public class with a public constructor without parameters.");
        }
        // Libraries name optional classes, so only the factory's own references must resolve.
        for (PoolEntry entry : own.constantPool()) {
            if (entry instanceof MemberRefEntry member
                    && !isProvided(member.owner().asInternalName())) {
                var _ = entryOf(member.owner().asInternalName());
            }
        }
    }

    private void add(String type) throws IOException {
        if (!types.add(type) || isProvided(type)) {
            return;
        }
        byte[] bytes;
        try (InputStream in = jar.getInputStream(entryOf(type))) {
            bytes = in.readNBytes(bytesLeft);
        }
        bytesLeft -= bytes.length;
        if (bytesLeft == 0 || types.size() > MAX_TYPES) {
            throw OperationFailure.failed(
                    name + " and its supertypes are too large to check",
                    "Move its code to a class that the factory creates.");
        }
        ClassModel model = ClassFile.of().parse(bytes);
        if (!model.thisClass().asInternalName().equals(type)) {
            throw new IOException(
                    type + ".class holds the class " + model.thisClass().asInternalName());
        }
        models.add(model);
        for (ClassEntry parent :
                Stream.concat(model.superclass().stream(), model.interfaces().stream()).toList()) {
            add(parent.asInternalName());
        }
    }

    private static boolean isProvided(String type) {
        return type.startsWith("[")
                || JDK.matcher(type).matches()
                || PluginApi.shares(type.replace('/', '.'));
    }

    private JarEntry entryOf(String type) {
        JarEntry entry = jar.getJarEntry(type + ".class");
        if (entry == null) {
            throw OperationFailure.failed(
                    "the jar lacks the class " + type.replace('/', '.'),
                    "Pack the factory " + name + " and its libraries into one jar.");
        }
        return entry;
    }

    Use use() {
        if (types.stream().filter(USES::containsKey).count() > 1) {
            throw OperationFailure.failed(
                    name + " is a factory of several kinds",
                    "Write one class for each kind; they may have the same name().");
        }
        return types.stream()
                .filter(USES::containsKey)
                .findFirst()
                .map(USES::get)
                .orElseThrow(() ->
                        OperationFailure.failed(
                                name + " is no factory that this Hadron knows",
                                "Implement SourceFactory, ListenerFactory, SinkFactory, JobFactory or StageFactory."));
    }

    /** The result of a method that only returns a constant; null for any other method. */
    @Nullable Object constant(String method) {
        List<CodeElement> code =
                models.stream()
                        .flatMap(model -> model.methods().stream())
                        .filter(each -> is(each, method))
                        .flatMap(each -> each.code().stream())
                        .limit(1)
                        .flatMap(CodeModel::elementStream)
                        .filter(Instruction.class::isInstance)
                        .toList();
        return code.size() == 2 && code.getFirst() instanceof ConstantInstruction load
                ? load.constantValue()
                : null;
    }

    private static boolean is(MethodModel method, String name) {
        return method.methodName().equalsString(name)
                && method.methodType().stringValue().startsWith("()");
    }
}
