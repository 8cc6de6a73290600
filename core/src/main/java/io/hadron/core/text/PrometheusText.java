package io.hadron.core.text;

/** Writes the text format of Prometheus, for programs that have no registry of meters. */
public final class PrometheusText {
    private final StringBuilder text = new StringBuilder();
    private final String prefix;
    private String metric = "";

    public PrometheusText(String prefix) {
        this.prefix = prefix;
    }

    /** Begins a metric: a counter if its name ends in {@code _total}, else a gauge. */
    public PrometheusText metric(String name) {
        metric = prefix + name;
        text.append("# TYPE " + metric + (name.endsWith("_total") ? " counter\n" : " gauge\n"));
        return this;
    }

    public PrometheusText metric(String name, String help) {
        text.append("# HELP " + prefix + name + " " + escaped(help) + "\n");
        return metric(name);
    }

    /** Adds a series to the last metric. Its labels come from {@link #label}. */
    public PrometheusText series(Number value, String... labels) {
        String braces = labels.length == 0 ? "" : "{" + String.join(",", labels) + "}";
        text.append(metric + braces + " " + value + "\n");
        return this;
    }

    public static String label(String name, Object value) {
        return name + "=\"" + escaped(value.toString()).replace("\"", "\\\"") + "\"";
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\n", "\\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
