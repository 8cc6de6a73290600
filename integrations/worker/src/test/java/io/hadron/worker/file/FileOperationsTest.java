package io.hadron.worker.file;

import static io.hadron.worker.file.Following.append;
import static io.hadron.worker.file.Following.drop;
import static io.hadron.worker.file.Following.gzip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * The promise, under random operations: each line that was written is stored once and whole.
 * Listings, turns and lost turns come between any two steps of a writer. More seeds: {@code
 * -Dseeds=N}.
 */
class FileOperationsTest {
    @TempDir Path top;

    @Test
    @Tag("slow")
    void eachWrittenLineIsStoredOnceAndWhole() {
        List<Executable> runs = new ArrayList<>();
        for (int seed = Integer.getInteger("firstSeed", 0);
                seed < Integer.getInteger("seeds", 4);
                seed++) {
            int own = seed;
            runs.add(() -> run(own));
        }
        assertAll(runs);
    }

    private void run(int seed) throws Exception {
        Path files = top.resolve("seed" + seed);
        try (Following connector = new Following(files)) {
            new Run(seed, Files.createDirectories(files.resolve("in")), connector).check();
        }
    }

    private final class Run {
        private final Random random;
        private final Path in;
        private final Following connector;
        private final boolean inbox;
        private final boolean csv;
        private final List<String> written = new ArrayList<>();
        private final List<String> history = new ArrayList<>();
        private final Path log;
        private int names;
        private int rotations;

        Run(int seed, Path in, Following connector) {
            this.in = in;
            this.connector = connector;
            random = new Random(seed * 7919L);
            inbox = seed % 4 == 3;
            csv = seed % 3 == 1;
            log = in.resolve("app.log");
            history.add("seed " + seed);
            connector.reading.config.putAll(
                    Map.of(
                            "after",
                            inbox ? "delete" : "keep",
                            "format",
                            csv ? "csv" : "lines",
                            "finishAfter",
                            inbox ? "0s" : "1h"));
        }

        void check() throws Exception {
            if (!inbox) {
                append(log, start());
            }
            for (int step = 0; step < 20; step++) {
                switch (random.nextInt(inbox ? 2 : 8)) {
                    case 0 -> upload();
                    case 1 -> drop(newName(), start());
                    case 2, 3 -> rotate();
                    case 4 -> drop(log, Files.readString(log) + lines());
                    default -> {
                        try (OutputStream out =
                                Files.newOutputStream(log, StandardOpenOption.APPEND)) {
                            inParts(out, lines().getBytes(UTF_8));
                        }
                    }
                }
                meanwhile("step");
            }
            connector.clock = () -> Instant.now().plus(Duration.ofDays(2));
            connector.poll();
            assertThat(connector.errors).as("%s", history).isEmpty();
            Map<String, Integer> surplus = new TreeMap<>();
            connector.reading.stored.forEach(record ->
                    surplus.merge(record.substring(record.indexOf('=') + 1), 1, Integer::sum));
            written.forEach(line -> surplus.merge(line, -1, Integer::sum));
            surplus.values().removeIf(count -> count == 0);
            assertThat(surplus).as("%s", history).isEmpty();
            if (inbox) {
                assertThat(in).isEmptyDirectory();
            }
        }

        private Path newName() {
            return in.resolve("orders-" + names++ + ".txt");
        }

        /** All files begin alike, and some have nothing else. */
        private String start() {
            return (csv ? "v\n" : "") + line("begin") + lines();
        }

        private String lines() {
            return IntStream.range(0, random.nextInt(4))
                    .mapToObj(_ -> line("line" + written.size() + "end"))
                    .collect(Collectors.joining());
        }

        private String line(String text) {
            written.add(csv ? "{\"v\":\"" + text + "\\nx\"}" : text);
            return csv ? "\"" + text + "\nx\"\n" : text + "\n";
        }

        private void inParts(OutputStream out, byte[] bytes) throws Exception {
            int cut = random.nextInt(bytes.length + 1);
            out.write(bytes, 0, cut);
            meanwhile("part " + cut + "/" + bytes.length);
            out.write(bytes, cut, bytes.length - cut);
        }

        private void write(Path file, byte[] bytes) throws Exception {
            history.add("write " + file.getFileName());
            try (OutputStream out = Files.newOutputStream(file)) {
                inParts(out, bytes);
            }
        }

        private void upload() throws Exception {
            Path file = newName();
            write(file, (random.nextBoolean() ? start() : start().strip()).getBytes(UTF_8));
            if (random.nextBoolean()) {
                Files.move(file, newName());
            }
        }

        private void rotate() throws Exception {
            for (int number = rotations++; number > 0; number--) {
                String packing = Files.exists(in.resolve("app.log." + number)) ? "" : ".gz";
                Files.move(
                        in.resolve("app.log." + number + packing),
                        in.resolve("app.log." + (number + 1) + packing));
            }
            meanwhile("shifted");
            Path first = in.resolve("app.log.1");
            if (random.nextBoolean()) {
                Files.move(log, first);
            } else {
                write(first, Files.readAllBytes(log));
                meanwhile("copied");
                Files.writeString(log, "");
            }
            meanwhile("rotated");
            append(log, start());
            if (random.nextBoolean()) {
                gzip(first, top.resolve("packed"));
                write(in.resolve("app.log.1.gz"), Files.readAllBytes(top.resolve("packed")));
                meanwhile("packed");
                Files.delete(first);
            }
        }

        private void meanwhile(String event) throws Exception {
            history.add(event);
            for (int steps = random.nextInt(8); steps > 0; steps--) {
                int choice = random.nextInt(6);
                if (choice == 0) {
                    // The clock stands at the last write, however slow this machine is.
                    Instant now = Files.getLastModifiedTime(in).toInstant();
                    connector.clock = () -> now;
                    connector.list();
                    connector.release();
                    history.add(
                            "\nlisted "
                                    + connector
                                            .ledger
                                            .except(new BitSet())
                                            .filter(file -> file.name.startsWith("app"))
                                            .map(file ->
                                                    file.seen.path()
                                                            + " "
                                                            + file.state
                                                            + " "
                                                            + file.stored.lines()
                                                            + (file.goneMs == 0 ? "" : " gone"))
                                            .toList());
                } else if (!connector.tasks.isEmpty()) {
                    if (choice == 1) {
                        connector.lostTurn();
                    } else {
                        connector.turn();
                    }
                }
            }
            Following.tick(top);
        }
    }
}
