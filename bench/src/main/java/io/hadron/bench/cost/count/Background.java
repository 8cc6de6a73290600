package io.hadron.bench.cost.count;

import java.util.regex.Pattern;

/**
 * Names the threads whose work depends on time or on earlier loads. Every other thread counts, so a
 * new thread cannot hide its work.
 */
final class Background {
    /** The kernel keeps only the start of a name. */
    private static final Pattern NAMES =
            Pattern.compile(
                    String.join(
                            "|",
                            "C1 |G1 |GC |VM |Service|Monitor|heap-probe",
                            "crc-|grpc-|n\\d+[-@]|timer\\d|null-request|JvmPause",
                            "rocksdb|clock-file|scrub|rehearsal|shard-watch"));

    private Background() {}

    static boolean includes(String thread) {
        return NAMES.matcher(thread).lookingAt();
    }
}
