package io.hadron.storage.images;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What disks and operators do to files. */
enum Damage {
    FLIPPED_BIT,
    ZEROED_SECTOR,
    /** The disk has confirmed a write, and kept the bytes before it. */
    STALE_SECTOR,
    NOISY_SECTOR,
    MISPLACED_SECTOR,
    SHORT_FILE,
    ZEROS_APPENDED,
    MISSING_FILE,
    SWAPPED_FILES,
    OLD_FILE,
    FOREIGN_FILE;

    /**
     * A part of a file.
     *
     * @param before the whole file before that part was written
     */
    record Target(String file, int at, int length, byte[] before) {}

    /** The damage in one image. */
    record Done(Damage kind, String file, int at, String details) {}

    /** Whether it can take the last commits as a whole, and leave no trace of them. */
    boolean takesTail() {
        return switch (this) {
            case SHORT_FILE, MISSING_FILE, SWAPPED_FILES, OLD_FILE, FOREIGN_FILE -> true;
            case FLIPPED_BIT,
                    ZEROED_SECTOR,
                    STALE_SECTOR,
                    NOISY_SECTOR,
                    MISPLACED_SECTOR,
                    ZEROS_APPENDED ->
                    false;
        };
    }

    /** Damages an image, and says how. Returns null if that has changed nothing. */
    @Nullable Done apply(Disk image, Target target, Disk foreign, Random random) {
        Map<String, ByteBuffer> files = image.files();
        String name = target.file();
        // Headers come first, and matter most.
        int at =
                target.at()
                        + random.nextInt(
                                random.nextBoolean()
                                        ? target.length()
                                        : Math.min(64, target.length()));
        if (!files.containsKey(name) || at >= files.get(name).limit()) {
            return null;
        }
        byte[] bytes = files.get(name).array().clone();
        int unit = random.nextBoolean() ? Inode.SECTOR : Inode.PAGE;
        int from = at / unit * unit;
        int length = Math.min(unit, bytes.length - from);
        String other = "";
        image.put(name, bytes);
        switch (this) {
            case FLIPPED_BIT -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case ZEROED_SECTOR -> Arrays.fill(bytes, from, from + length, (byte) 0);
            case STALE_SECTOR ->
                    System.arraycopy(
                            Arrays.copyOf(target.before(), bytes.length),
                            from,
                            bytes,
                            from,
                            length);
            case NOISY_SECTOR ->
                    IntStream.range(from, from + length)
                            .forEach(i -> bytes[i] = (byte) random.nextInt());
            case MISPLACED_SECTOR ->
                    System.arraycopy(
                            bytes,
                            random.nextInt(bytes.length - length + 1) / unit * unit,
                            bytes,
                            from,
                            length);
            case SHORT_FILE ->
                    image.put(name, Arrays.copyOf(bytes, random.nextBoolean() ? at : from));
            case ZEROS_APPENDED ->
                    image.put(
                            name, Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(20_000)));
            case MISSING_FILE -> image.remove(name);
            case OLD_FILE -> image.put(name, target.before());
            case SWAPPED_FILES -> {
                other = alike(name, files.keySet(), random);
                image.put(name, files.get(other).array());
                image.put(other, bytes);
            }
            case FOREIGN_FILE -> {
                Map<String, ByteBuffer> others = foreign.files();
                other = others.containsKey(name) ? name : alike(name, others.keySet(), random);
                image.put(name, others.getOrDefault(other, files.get(name)).array());
            }
        }
        return image.files().equals(files)
                ? null
                : new Done(this, name, at, "unit " + unit + " " + other);
    }

    /** A name that differs at most in its numbers. */
    private static String alike(String name, Set<String> names, Random random) {
        List<String> found =
                names.stream()
                        .filter(other ->
                                other.replaceAll("\\d", "").equals(name.replaceAll("\\d", "")))
                        .toList();
        return found.isEmpty() ? name : found.get(random.nextInt(found.size()));
    }
}
