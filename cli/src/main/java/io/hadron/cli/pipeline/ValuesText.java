package io.hadron.cli.pipeline;

import io.hadron.cli.table.Table;
import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.data.RecordRow;
import io.hadron.operations.pipeline.InstanceValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The event and the outputs of an instance as text for people. */
final class ValuesText {
    private static final int SHOWN = 2_000;

    private ValuesText() {}

    static String of(InstanceDetails details, List<InstanceValue> values) {
        StringBuilder out = new StringBuilder("\nValues\n");
        for (InstanceValue value : values) {
            String name = value.name();
            List<String> readers =
                    details.info().stages().stream()
                            .map(InstanceInfo.Stage::name)
                            .filter(stage -> details.task(stage).inputs().contains(name))
                            .toList();
            out.append(name)
                    .append(value.index() != null ? "[" + value.index() + "]" : "")
                    .append(readers.isEmpty() ? "" : ", input of " + String.join(", ", readers))
                    .append("\n  ")
                    .append(
                            value.record() != null
                                    ? record(value.record())
                                    : "not shown: "
                                            + Table.oneLine(String.valueOf(value.missing())))
                    .append('\n');
        }
        for (InstanceInfo.Stage stage : details.info().stages()) {
            if (stage.items() != null && !stage.outputs().isEmpty()) {
                out.append(
                        "The outputs of "
                                + stage.name()
                                + " are numbered by position, not by item: an item without an output leaves no gap.\n");
            }
        }
        return out.toString();
    }

    static String ofOutputs(Map<String, @Nullable Object> outputs) {
        StringBuilder out = new StringBuilder();
        outputs.forEach((name, output) -> {
            if (output instanceof List<?> list) {
                for (int i = 0; i < list.size(); i++) {
                    out.append(line(name + "[" + i + "]", list.get(i)));
                }
            } else {
                out.append(line(name, output));
            }
        });
        return out.toString();
    }

    private static String line(String name, @Nullable Object output) {
        return name
                + "  "
                + (output instanceof RecordPreview shown ? record(shown.record()) : "(not shown)")
                + "\n";
    }

    private static String record(RecordRow record) {
        String value = record.contents().value().asText("(no value)");
        return (record.contents().valueEncoding() != null ? "(Base64) " : "")
                + Table.oneLine(value.substring(0, Math.min(value.length(), SHOWN)))
                + (value.length() > SHOWN ? " (cut; -o json shows up to 1 MiB)" : "");
    }
}
