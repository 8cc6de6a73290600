package io.hadron.worker.context;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The memory of this process's Linux control groups. The JDK's figure includes cached files, with
 * which a worker that reads a large file would pause for ever.
 */
final class ContainerMemory {
    private record Group(Path limit, List<String> fields) {}

    private final List<Group> groups = new ArrayList<>();

    ContainerMemory(Path root) {
        Path mount = root.resolve("sys/fs/cgroup");
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            String[] parts = line.split(":/?", 3);
            if (parts.length == 3 && parts[1].isEmpty()) {
                add(mount, parts[2], "memory.max", List.of("anon", "shmem"));
            } else if (parts.length == 3 && parts[1].equals("memory")) {
                add(
                        mount.resolve("memory"),
                        parts[2],
                        "memory.limit_in_bytes",
                        List.of("total_rss", "total_shmem"));
            }
        }
    }

    /** The limit may be set on any parent, and a container sees its own group as the root. */
    private void add(Path mount, String own, String limit, List<String> fields) {
        for (Path at = mount.resolve(own).normalize();
                at != null && at.startsWith(mount);
                at = at.getParent()) {
            if (Files.exists(at.resolve(limit))) {
                groups.add(new Group(at.resolve(limit), fields));
            }
        }
    }

    /** The highest used share of a limit; 0 without a limit. */
    double share() {
        return groups.stream().mapToDouble(ContainerMemory::shareOf).max().orElse(0);
    }

    private static double shareOf(Group group) {
        String limit = String.join("", lines(group.limit()));
        // No limit is "max" in version 2, and a number of 19 digits in version 1.
        if (!limit.matches("[1-9]\\d{0,17}")) {
            return 0;
        }
        return lines(group.limit().resolveSibling("memory.stat")).stream()
                        .map(line -> line.split(" ", 2))
                        .filter(pair -> group.fields().contains(pair[0]))
                        .mapToDouble(pair -> Double.parseDouble(pair[1]))
                        .sum()
                / Long.parseLong(limit);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of(); // another system than Linux
        }
    }
}
