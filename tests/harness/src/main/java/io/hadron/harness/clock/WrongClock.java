package io.hadron.harness.clock;

import io.hadron.fixtures.os.SharedLibrary;
import io.hadron.harness.cluster.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * Sets the wall clock of a node to a wrong time, even while the node runs. Other processes keep the
 * right time.
 */
public final class WrongClock {
    private final Path file;

    private WrongClock(Path file) {
        this.file = file;
    }

    /** Prepares a node before its start. Its clock is right until {@link #set} is called. */
    public static WrongClock on(Node node, Path work) throws IOException, InterruptedException {
        Path library = SharedLibrary.build("wrong-clock", work);
        var clock = new WrongClock(work.resolve("clock-" + node.name()));
        clock.set(Duration.ZERO);
        node.set("LD_PRELOAD", library.toString());
        node.set("WRONG_CLOCK", clock.file.toString());
        return clock;
    }

    /** Sets how far the clock is ahead of the right time; negative = behind. */
    public void set(Duration ahead) throws IOException {
        ByteBuffer nanos = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        nanos.putLong(0, ahead.toNanos());
        // Write in place, since the running node has mapped the file.
        try (FileChannel open =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            open.write(nanos, 0);
        }
    }
}
