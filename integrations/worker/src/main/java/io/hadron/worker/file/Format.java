package io.hadron.worker.file;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.Settings;

/** The ways to turn a file into records. */
enum Format {
    LINES,
    CSV,
    WHOLE;

    static Format of(Settings config) {
        String name = config.text("format", "lines");
        return switch (name) {
            case "lines" -> LINES;
            case "csv" -> CSV;
            case "whole" -> WHOLE;
            default -> throw new Fatal("config.format is '" + name + "'. Use lines, csv or whole.");
        };
    }
}
