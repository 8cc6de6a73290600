package io.hadron.bench.cost;

import io.hadron.bench.cost.count.Count;
import io.hadron.bench.output.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The syncs and allocated bytes that the rows of the short form have today. */
record Baseline(List<Entry> rows) {
    private static final double LIMIT = 1.2;

    /** The counts of one row. */
    record Entry(String name, double syncs, long allocatedBytes) {
        static Entry of(CostRow row) {
            return new Entry(
                    row.name(), row.value(Count.SYNCS), Math.round(row.value(Count.ALLOCATED)));
        }

        /**
         * Returns a sentence for each measured count that is a fifth above this entry, or is zero.
         */
        List<String> problems(Entry measured) {
            return Stream.concat(
                            problem(Count.SYNCS, syncs, measured.syncs).stream(),
                            problem(
                                    Count.ALLOCATED,
                                    (double) allocatedBytes,
                                    (double) measured.allocatedBytes)
                                    .stream())
                    .toList();
        }

        private Optional<String> problem(Count count, double before, double measured) {
            // A counter that has stopped working must not pass.
            return measured > 0 && measured < LIMIT * before
                    ? Optional.empty()
                    : Optional.of(
                            "%s: %s %s, but the baseline has %s"
                                    .formatted(
                                            name,
                                            CostTable.number(measured),
                                            count.title(),
                                            CostTable.number(before)));
        }
    }

    static Baseline read(Path file) throws IOException {
        try {
            return Json.parse(Files.readString(file), Baseline.class);
        } catch (IOException | UncheckedIOException e) {
            throw new IOException(
                    "cannot read the baseline "
                            + file
                            + "; restore it, or run ./hadron bench cost --rewrite",
                    e);
        }
    }

    Baseline {
        rows = List.copyOf(rows);
    }

    Entry entry(String name) {
        return rows.stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                "the baseline lacks "
                                        + name
                                        + "; run ./hadron bench cost --rewrite"));
    }

    void write(Path file) throws IOException {
        Files.writeString(
                file,
                rows.stream()
                        .map(Json::line)
                        .collect(Collectors.joining(",\n  ", "{\"rows\": [\n  ", "\n]}\n")));
    }
}
