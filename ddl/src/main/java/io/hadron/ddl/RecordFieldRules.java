package io.hadron.ddl;

import io.hadron.core.model.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that the settings for the records of a built-in source fit together. */
record RecordFieldRules(TextFields section, Map<String, String> texts) {
    void check(Kind kind) {
        List<String> keys = Stream.of("key", "keyField", "keySeparator").filter(this::has).toList();
        if (keys.size() > 1) {
            section.problem(
                    keys.getLast(),
                    "key, keyField and keySeparator exclude each other",
                    "use one of them");
        }
        String format = texts.getOrDefault("config.format", "lines");
        refuseIf(!has("timeField"), "needs timeField", "timeFormat");
        refuseIf(!format.equals("csv"), "needs format: csv", "columns", "separator");
        refuseIf(
                format.equals("csv"),
                "does not fit format: csv, which takes keyField",
                "keySeparator");
        refuseIf(
                format.equals("whole"),
                "does not fit format: whole, which keeps the bytes",
                "charset");
        if (kind == Kind.JOB) {
            refuseIf(
                    true,
                    "only a Connector has this setting",
                    Stream.concat(
                                    BuiltInTypes.RECORDS.stream().map(WorkField::name),
                                    Stream.of("order", "finishAfter"))
                            .toArray(String[]::new));
        }
    }

    private boolean has(String name) {
        return texts.containsKey("config." + name);
    }

    private void refuseIf(boolean wrong, String problem, String... names) {
        for (String name : names) {
            if (wrong && has(name)) {
                section.problem(name, problem, "remove it");
            }
        }
    }
}
