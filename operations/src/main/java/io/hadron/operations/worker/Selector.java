package io.hadron.operations.worker;

import io.hadron.core.model.WorkerLevel;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The field {@code workers} of a connector or job. */
public final class Selector {
    private Selector() {}

    public static boolean matches(Document document, Report worker) {
        Map<String, String> labels = new HashMap<>(worker.labels());
        labels.put("name", worker.name());
        return labels.entrySet().containsAll(document.spec().workers().entrySet());
    }

    /** Returns the command that starts a matching worker. */
    public static String command(Document document) {
        StringBuilder command = new StringBuilder("hadron worker run");
        if (!document.namespace().equals("default")) {
            command.append(" -n ").append(document.namespace());
        }
        document.spec()
                .with(WorkerLevel.FIELD, null)
                .workers()
                .forEach((label, value) ->
                        command.append(
                                label.equals("name")
                                        ? " --name " + word(value)
                                        : " --label " + word(label + "=" + value)));
        return command + (document.spec().hasSource("directory") ? " --files DIR" : "");
    }

    /** Returns the {@link #command} if the advice offers it, in whatever words; otherwise null. */
    public static @Nullable String commandIn(Document document, @Nullable String advice) {
        String command = command(document);
        return advice != null && advice.contains(command) ? command : null;
    }

    private static String word(String text) {
        return text.matches("[-\\w.=/]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
