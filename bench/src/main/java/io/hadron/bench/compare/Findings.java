package io.hadron.bench.compare;

import io.hadron.bench.output.FormOption;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Collects figures and problems, and prints each at once. */
public final class Findings {
    public record Figure(
            String name, double median, double min, double max, String bar, boolean holds) {}

    public record Summary(List<Figure> figures, List<String> problems) {}

    private final PrintStream out;
    private final List<Figure> figures = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    public Findings(PrintStream out) {
        this.out = out;
    }

    public double add(String name, List<Double> values) {
        return add(name, values, new Bar.None());
    }

    /** Returns the median, to which the bar applies. */
    public double add(String name, List<Double> values, Bar bar) {
        Samples samples = new Samples(values);
        Figure figure =
                new Figure(
                        name,
                        samples.median(),
                        samples.min(),
                        samples.max(),
                        bar.text(),
                        bar.holds(samples.median()));
        figures.add(figure);
        out.printf("%-58s %10.3f", name, figure.median());
        if (values.size() > 1) {
            out.printf("  (%.3f to %.3f)", figure.min(), figure.max());
        }
        out.println(
                figure.bar().isEmpty()
                        ? ""
                        : "  " + figure.bar() + (figure.holds() ? ": yes" : ": NO"));
        return figure.median();
    }

    public void problem(String text) {
        problems.add(text);
        out.println("problem: " + text);
    }

    public boolean holds() {
        return problems.isEmpty() && figures.stream().allMatch(Figure::holds);
    }

    /** Prints the JSON if it is wanted, and returns the exit code. */
    public int finish(FormOption output) {
        output.json(summary());
        return holds() ? 0 : 1;
    }

    public Summary summary() {
        return new Summary(List.copyOf(figures), List.copyOf(problems));
    }
}
