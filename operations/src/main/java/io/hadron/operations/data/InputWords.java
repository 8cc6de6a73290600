package io.hadron.operations.data;

/** The words for the ways to read an input. Messages about a bad line name them. */
public record InputWords(
        String skipLines, String columns, String timeFormat, String csv, String notUtf8) {
    /** The options of {@code pub}. */
    public static final InputWords COMMAND =
            new InputWords(
                    "--skip-lines N",
                    "--columns",
                    "--time-format",
                    "--csv",
                    "not UTF-8 text; convert the file, for instance with iconv -f WINDOWS-1252 -t UTF-8");

    /** The settings of a source. */
    public static final InputWords DOCUMENT =
            new InputWords(
                    "config.skipLines",
                    "config.columns",
                    "config.timeFormat",
                    "format: csv",
                    "not UTF-8 text; for files, set config.charset, for instance to windows-1252");
}
