package io.hadron.system.api;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One request of {@code tour.txt}, which describes the marks. */
record Step(List<String> lines) {
    static List<Step> parse(String text) {
        return Stream.of(text.replaceAll("(?m)^(#.*)?\n", "").split("\n(?=\\S)", -1))
                .map(step -> new Step(step.lines().map(String::strip).toList()))
                .toList();
    }

    String method() {
        return lines.getFirst().split(" ", 2)[0];
    }

    String target() {
        return lines.getFirst().split(" ", 2)[1];
    }

    /** Joins the lines that have a mark. */
    String marked(char mark) {
        return lines.stream()
                .filter(line -> line.charAt(0) == mark)
                .map(line -> line.substring(2))
                .collect(Collectors.joining("\n"));
    }

    boolean isReading() {
        return method().equals("GET");
    }

    Step with(String word, String replacement) {
        return new Step(lines.stream().map(line -> line.replace(word, replacement)).toList());
    }

    @Override
    public String toString() {
        return lines.getFirst();
    }
}
