package io.hadron.tier;

import static io.hadron.tier.BlockingBucket.failure;
import static io.hadron.tier.BlockingBucket.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.tier.TierBucket.Entry;
import io.hadron.control.tier.TierBucket.Missing;
import io.hadron.tier.BlockingBucket.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behavior that a directory and S3 share. */
abstract class BucketContract {
    BlockingBucket bucket;

    /** Opens an empty tier. */
    abstract BlockingBucket open() throws IOException;

    @BeforeEach
    void claim() throws IOException {
        bucket = open();
        assertThat(value(bucket.put("c/identity"))).isTrue();
    }

    @AfterEach
    void close() {
        bucket.close();
    }

    @Test
    void aFileIsWrittenOnceAndReadInRanges() {
        byte[] bytes = new byte[9 << 20];
        new Random(1).nextBytes(bytes);
        assertThat(value(bucket.put("c/s/0/a", new Bytes(bytes)))).isTrue();
        assertThat(value(bucket.put("c/s/0/a"))).isFalse();

        ByteBuffer into = ByteBuffer.allocateDirect(bytes.length + 9).position(9);
        assertThat(value(bucket.get("c/s/0/a", 5, into))).isEqualTo(bytes.length - 5);
        assertThat(into.limit(bytes.length + 4)).isEqualTo(ByteBuffer.wrap(bytes).position(5));
        assertThat(value(bucket.get("c/s/0/a", bytes.length, into))).isZero();

        value(bucket.delete("c/s/0/a"));
        value(bucket.delete("c/s/0/a"));
        assertThat(bucket.get("c/s/0/a")).isInstanceOf(Missing.class);
    }

    @Test
    void aFileThatWasCutToNothingIsShort() {
        value(bucket.put("c/s/0/a", new Bytes(new byte[0])));
        assertThat(value(bucket.get("c/s/0/a", 7, ByteBuffer.allocate(7)))).isZero();
    }

    @Test
    void pagesHaveEachFileOfTheFolderOnceAndInOrder() {
        List<String> names =
                List.of("c/s/1-a", "c/s/1/a", "c/s/1/b", "c/s/1/c", "c/s/10/a", "c/s/2/a");
        names.forEach(name -> value(bucket.put(name)));
        value(bucket.put("c/s2/0/a"));
        for (int from = 0; from <= names.size(); from++) {
            assertThat(value(bucket.list("c/s/", from == 0 ? "" : names.get(from - 1), 2)))
                    .isEqualTo(
                            names.stream()
                                    .skip(from)
                                    .limit(2)
                                    .map(name -> new Entry(name, name.length()))
                                    .toList());
        }
        assertThat(value(bucket.list("c/other/", "", 2))).isEmpty();
    }

    @Test
    void contentOfAnotherSizeLeavesNoFile() {
        for (int size : List.of(256 << 10, 1 << 20)) {
            assertThat(
                            failure(
                                    bucket.put(
                                            "c/s/0/a",
                                            new Bytes(ByteBuffer.allocate(512 << 10), size))))
                    .contains("announced");
        }
        assertThat(bucket.get("c/s/0/a")).isInstanceOf(Missing.class);
    }

    @Test
    void aNameStaysInTheTier() {
        assertThat(failure(bucket.put("c/../a"))).contains("is not the name of a file");
    }
}
