package io.hadron.server.config;

import java.util.List;
import java.util.Map;

/** A value from a file or a variable, before it is parsed. */
sealed interface Given {
    Origin origin();

    /**
     * @param source file or variable
     * @param line from 1; 0 = none
     */
    record Origin(String source, int line) {
        ConfigProblem problem(String message) {
            return new ConfigProblem(source, line, message);
        }
    }

    record Text(String text, Origin origin) implements Given {}

    record Pairs(Map<String, String> texts, Origin origin) implements Given {}

    record Items(List<Given> items, Origin origin) implements Given {}

    /**
     * The settings of the whole file, or of one entry of a list.
     *
     * @param byName by {@link SettingKey#name}, including the settings of nested sections
     */
    record Settings(Map<String, Given> byName, Origin origin) implements Given {}
}
