package io.hadron.proto.batch;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link LargeRecordTest} with the largest limit that can be configured. Fits 768 MiB of heap. */
@Tag("slow")
class LargestRecordTest {
    @Test
    void itPassesInBothDirectionsWithLz4() {
        checkBothDirections(Compression.LZ4);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("campaign")
    void itPassesInBothDirectionsWithEachCodec(Compression compression) {
        checkBothDirections(compression);
    }

    private static void checkBothDirections(Compression compression) {
        byte[] value = LargeRecordTest.value(BatchLimits.LARGEST_RECORD_BYTES);
        LargeRecordTest.checkKafkaReadsOurs(compression, value);
        LargeRecordTest.checkWeReadKafkas(compression, value);
    }
}
