package io.hadron.gateway.openapi;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import io.hadron.gateway.route.JsonType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** The Javadoc of types, read from their sources, as Markdown. */
final class SourceComments {
    private static final List<String> MODULES =
            List.of("gateways/http", "operations", "client-java", "proto", "core");

    private final Map<Class<?>, Map<String, String>> files = new HashMap<>();

    /** Returns the first paragraph; empty = none. */
    String of(Class<?> type) {
        return plain(comment(type).split("(?m)<p>|^\\s*@", 2)[0]);
    }

    String of(RecordComponent component) {
        String start = "param " + component.getName() + " ";
        return Stream.of(comment(component.getDeclaringRecord()).split("(?m)^\\s*@"))
                .map(SourceComments::plain)
                .filter(tag -> tag.startsWith(start))
                .map(tag -> tag.substring(start.length()))
                .findFirst()
                .orElse("");
    }

    private static String plain(String javadoc) {
        return javadoc.strip()
                .replaceAll("\\s+", " ")
                .replaceAll("\\{@(?:code|link) #?([^}]*)}", "`$1`");
    }

    private String comment(Class<?> type) {
        return files.computeIfAbsent(type.getNestHost(), SourceComments::parse)
                .get(JsonType.nameOf(type));
    }

    private static Map<String, String> parse(Class<?> type) {
        String name = type.getName().replace('.', '/') + ".java";
        Path file =
                MODULES.stream()
                        .map(module -> Path.of("../..", module, "src/main/java", name))
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("no source of " + type));
        Map<String, String> comments = new HashMap<>();
        // Otherwise each task searches all jars of the test for plug-ins.
        List<String> options = List.of("-proc:none", "-classpath", file.getParent().toString());
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var sources = compiler.getStandardFileManager(null, null, null)) {
            var task =
                    (JavacTask)
                            compiler.getTask(
                                    null,
                                    sources,
                                    null,
                                    options,
                                    null,
                                    sources.getJavaFileObjects(file));
            Trees trees = Trees.instance(task);
            new TreePathScanner<Void, String>() {
                @Override
                public Void visitClass(ClassTree tree, String outer) {
                    String own = outer + tree.getSimpleName();
                    comments.putIfAbsent(
                            own, Objects.toString(trees.getDocComment(getCurrentPath()), ""));
                    return super.visitClass(tree, own);
                }
            }.scan(task.parse(), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return comments;
    }
}
