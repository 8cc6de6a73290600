package io.hadron.core.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ByteWriterTest {
    @Test
    void numbersSurviveTheBordersOfChunks() {
        ByteWriter out = new ByteWriter();
        LongStream.range(0, 1_000_000).forEach(i -> out.writeNumber(Long.MAX_VALUE - i));
        assertThat(out.size()).isEqualTo(9_000_000);
        assertThat(out.toChunks().stream().map(chunk -> chunk.length))
                .hasSize(3)
                .allMatch(size -> size <= ByteWriter.CHUNK_BYTES);
        ByteReader in = new ByteReader(ByteBuffer.wrap(out.toBytes()));
        assertThat(
                        LongStream.range(0, 1_000_000)
                                .allMatch(i -> in.readNumber() == Long.MAX_VALUE - i))
                .isTrue();
        assertThat(in.atEnd()).isTrue();
    }

    @Test
    void eachFullChunkIsReported() {
        AtomicInteger reports = new AtomicInteger();
        ByteWriter out = new ByteWriter(reports::incrementAndGet);
        LongStream.range(0, 1_000_000).forEach(i -> out.writeNumber(Long.MAX_VALUE - i));
        assertThat(reports).hasValue(2);
    }
}
