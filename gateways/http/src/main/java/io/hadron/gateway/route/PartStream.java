package io.hadron.gateway.route;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Passes its bytes on in arrays of about one size, and the rest at a flush. */
final class PartStream extends OutputStream {
    interface Receiver {
        void take(byte[] part) throws IOException;
    }

    private final int partBytes;
    private final Receiver receiver;
    private ByteArrayOutputStream part = new ByteArrayOutputStream();

    PartStream(int partBytes, Receiver receiver) {
        this.partBytes = partBytes;
        this.receiver = receiver;
    }

    @Override
    public void write(int value) {
        part.write(value);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        part.write(bytes, from, length);
        if (part.size() >= partBytes) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        if (part.size() > 0) {
            byte[] bytes = part.toByteArray();
            part = new ByteArrayOutputStream();
            receiver.take(bytes);
        }
    }
}
