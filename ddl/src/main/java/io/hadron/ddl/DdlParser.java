package io.hadron.ddl;

import io.hadron.core.cluster.planner.ChangeHeap;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Parses DDL documents. Thread-safe, because calls share no state. */
public final class DdlParser {
    /** The heap for a line while its file is read. */
    private static final int LINE_BYTES = 56;

    private DdlParser() {}

    /** Parses documents with {@code default} as the namespace of documents that name none. */
    public static DdlResult parse(List<SourceFile> files) {
        return parse(files, NamespaceName.DEFAULT);
    }

    /**
     * Parses all documents of all files and collects all problems. Never throws because of the
     * contents of a file, and limits time and memory.
     *
     * @param namespace the namespace of documents that name none
     */
    public static DdlResult parse(List<SourceFile> files, NamespaceName namespace) {
        return parse(files, namespace, Runtime.getRuntime().maxMemory());
    }

    static DdlResult parse(List<SourceFile> files, NamespaceName namespace, long heapBytes) {
        Problems problems = new Problems();
        long mostBytes = ChangeHeap.limit(heapBytes);
        DocumentReader documents = new DocumentReader(namespace, problems, mostBytes);
        if (isWithinLimits(files, problems)) {
            for (SourceFile file : files) {
                if (LINE_BYTES * file.text().lines().count() > mostBytes) {
                    return beyondHeap(file, heapBytes, "its lines");
                }
                YamlDocuments.read(file, problems, documents::read);
                if (documents.hasExceededHeap()) {
                    return beyondHeap(
                            file,
                            heapBytes,
                            "the first " + documents.documents().size() + " documents");
                }
            }
        }
        List<String> names = files.stream().map(SourceFile::name).toList();
        return new DdlResult(documents.documents(), problems.all(names), documents.broken());
    }

    /** Has no documents, since a plan of some would be dear and misleading. */
    private static DdlResult beyondHeap(SourceFile file, long heapBytes, String what) {
        var problem =
                new Problem(
                        ProblemCode.TOO_LARGE,
                        new Place(file.name(), 0, 0),
                        what
                                + " exceed the limit of one change set, which is a quarter of the heap of "
                                + (heapBytes >> 20)
                                + " MiB",
                        ChangeHeap.ADVICE);
        return new DdlResult(List.of(), List.of(problem), List.of());
    }

    private static boolean isWithinLimits(List<SourceFile> files, Problems problems) {
        if (files.size() > DdlLimits.MAX_FILES) {
            problems.add(
                    ProblemCode.TOO_LARGE,
                    Place.NONE,
                    files.size() + " files, " + DdlLimits.MAX_FILES + " are allowed",
                    "apply them in parts");
            return false;
        }
        long bytes = 0;
        for (SourceFile file : files) {
            // A character takes at least one byte, so a text that is too long need not be encoded.
            bytes +=
                    file.text().length() > DdlLimits.MAX_BYTES
                            ? file.text().length()
                            : file.text().getBytes(StandardCharsets.UTF_8).length;
            if (bytes > DdlLimits.MAX_BYTES) {
                problems.add(
                        ProblemCode.TOO_LARGE,
                        new Place(file.name(), 0, 0),
                        "more than " + (DdlLimits.MAX_BYTES >> 20) + " MiB of documents",
                        "apply them in parts");
                return false;
            }
        }
        return hasFewSeparators(files, problems);
    }

    private static boolean hasFewSeparators(List<SourceFile> files, Problems problems) {
        long separators = 0;
        for (SourceFile file : files) {
            separators += file.text().lines().filter(line -> line.startsWith("---")).count();
        }
        if (separators > DdlLimits.MAX_SEPARATORS) {
            problems.add(
                    ProblemCode.TOO_LARGE,
                    Place.NONE,
                    separators
                            + " document separators, "
                            + DdlLimits.MAX_SEPARATORS
                            + " are allowed",
                    "apply them in parts");
            return false;
        }
        return true;
    }
}
