package io.hadron.rules.released;

import java.io.File;
import java.nio.file.Path;

/** From files of source to the types in them. */
final class Sources {
    private Sources() {}

    static boolean isType(Path file) {
        return file.toString().endsWith(".java") && !file.endsWith("package-info.java");
    }

    /** The type that a file is named after. */
    static Class<?> load(Path sources, Path file) throws ClassNotFoundException {
        String name = sources.relativize(file).toString().replace(".java", "");
        return Class.forName(name.replace(File.separatorChar, '.'));
    }
}
