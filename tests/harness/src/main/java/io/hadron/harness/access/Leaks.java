package io.hadron.harness.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Judges the finds of a {@link SecretSearch}. A place without the planted secret was not really
 * searched.
 */
public final class Leaks {
    public static final String PLANTED = "the planted secret";

    private final Map<String, Boolean> proved = new TreeMap<>();
    private final List<String> leaks = new ArrayList<>();

    /** Takes the secrets found in one part of a place. Returns true if one of them is a leak. */
    public boolean add(String place, String part, Set<String> found, String... tolerated) {
        proved.merge(place, found.contains(PLANTED), Boolean::logicalOr);
        return leaks.addAll(
                found.stream()
                        .filter(name -> !name.equals(PLANTED) && !List.of(tolerated).contains(name))
                        .map(name -> "%s is in %s (%s)".formatted(name, place, part))
                        .toList());
    }

    public List<String> places() {
        return List.copyOf(proved.keySet());
    }

    public List<String> problems() {
        Stream<String> blind =
                proved.entrySet().stream()
                        .filter(place -> !place.getValue())
                        .map(place -> "the search misses " + PLANTED + " in " + place.getKey());
        return Stream.concat(leaks.stream(), blind).toList();
    }
}
