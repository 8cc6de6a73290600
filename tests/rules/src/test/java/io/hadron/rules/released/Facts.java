package io.hadron.rules.released;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Names that users and other nodes rely on, each with what they rely on. */
final class Facts {
    private static final String SEPARATOR = " = ";

    private final SortedMap<String, String> all = new TreeMap<>();

    /**
     * Adds a fact.
     *
     * @param name as {@code command/pub/--key}
     * @param value what must stay as it is; {@code there} where only the name counts
     */
    void add(String name, String value) {
        String other = all.putIfAbsent(name, value);
        if (other != null && !other.equals(value)) {
            throw new IllegalStateException(name + " is both " + other + " and " + value);
        }
    }

    void add(String name) {
        add(name, "there");
    }

    void addAll(Facts others) {
        others.all.forEach(this::add);
    }

    SortedMap<String, String> all() {
        return Collections.unmodifiableSortedMap(all);
    }

    /** Each promise that is broken here, as a sentence. New facts break none. */
    List<String> broken(Facts promised) {
        List<String> broken = new ArrayList<>();
        promised.all.forEach((name, value) -> {
            String now = all.get(name);
            if (now == null) {
                broken.add("removed: " + name + SEPARATOR + value);
            } else if (!now.equals(value)) {
                broken.add("changed: " + name + SEPARATOR + value + ", and is now " + now);
            }
        });
        return broken;
    }

    /** A fact a line. Lines that begin with # are comments. */
    static Facts parse(String text) {
        Facts facts = new Facts();
        text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .forEach(line -> {
                    int end = line.indexOf(SEPARATOR);
                    facts.add(line.substring(0, end), line.substring(end + SEPARATOR.length()));
                });
        return facts;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        all.forEach(
                (name, value) -> text.append(name).append(SEPARATOR).append(value).append('\n'));
        return text.toString();
    }
}
