package io.hadron.server.network;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.unix.FileDescriptor;
import java.util.concurrent.Executor;

/** An event loop of the node. Each pass over its ready sockets is a gathering {@link SendRound}. */
final class SocketLoop extends SingleThreadIoEventLoop {
    SocketLoop(IoEventLoopGroup group, Executor executor, IoHandlerFactory handlers) {
        super(group, executor, loop -> new CloseWatch(handlers.newHandler(loop)));
    }

    /** Runs the action just before an open socket of this loop is closed. This loop only. */
    void beforeClose(FileDescriptor socket, Runnable action) {
        ((CloseWatch) ioHandler()).beforeClose(socket, action);
    }

    @Override
    protected int runIo() {
        try (var _ = SendRound.openGathering()) {
            return super.runIo();
        }
    }

    /**
     * Closes the sockets at the end. Netty leaves them open if the stop comes while the loop runs
     * tasks, and their clients would then wait for answers that never come.
     */
    @Override
    protected void run() {
        super.run();
        if (isShuttingDown()) {
            ioHandler().prepareToDestroy();
        }
    }
}
