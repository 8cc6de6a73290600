package io.hadron.operations.plugin;

import io.hadron.operations.Json;

/** The kind of a plugin's file. It is missing until the first push has ended. */
public enum PluginForm {
    JAR,
    PROGRAM,
    MISSING;

    static PluginForm of(boolean jar) {
        return jar ? JAR : PROGRAM;
    }

    @Override
    public String toString() {
        return Json.word(this);
    }
}
