package io.hadron.simulation.broker;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Payload;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Buffers that are overwritten with garbage after their last release, as memory of a real pool
 * would be sooner or later. Using or releasing a buffer after that is reported as a defect.
 */
public final class SimBuffers implements BufferPool {

    private static final byte GARBAGE = (byte) 0xA5;

    private long live;

    @Override
    public Payload allocate(int bytes) {
        return own(ByteBuffer.allocate(bytes));
    }

    /** Takes over a buffer that nothing else uses. */
    Payload own(ByteBuffer bytes) {
        live++;
        return new Part(new Memory(bytes.slice()), bytes.slice());
    }

    /** Number of buffers that are not released yet. */
    long live() {
        return live;
    }

    private final class Memory {

        private final ByteBuffer all;
        private int references = 1;

        private Memory(ByteBuffer all) {
            this.all = all;
        }

        private void check() {
            if (references < 1) {
                throw new IllegalStateException("a buffer was used after its last release");
            }
        }

        private void release() {
            check();
            references--;
            if (references == 0) {
                live--;
                for (int i = 0; i < all.limit(); i++) {
                    all.put(i, GARBAGE);
                }
            }
        }
    }

    private record Part(Memory memory, ByteBuffer content) implements Payload {

        @Override
        public ByteBuffer bytes() {
            memory.check();
            return content.duplicate().clear();
        }

        @Override
        public int size() {
            return content.capacity();
        }

        @Override
        public Payload retain() {
            memory.check();
            memory.references++;
            return this;
        }

        @Override
        public void release() {
            memory.release();
        }

        @Override
        public Payload slice(int start, int length) {
            memory.check();
            return new Part(memory, content.slice(start, length));
        }
    }

    /** Copies the bytes of payloads, as a network does, and releases the payloads. */
    public static List<ByteBuffer> copies(List<Payload> payloads) {
        List<ByteBuffer> copies =
                payloads.stream()
                        .map(payload ->
                                ByteBuffer.allocate(payload.size()).put(payload.bytes()).flip())
                        .toList();
        payloads.forEach(Payload::release);
        return copies;
    }
}
