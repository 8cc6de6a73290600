package io.hadron.server.network;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.unix.FileDescriptor;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Announces that a socket is about to be closed. Afterwards its number may belong to another
 * connection or to a file, so no other thread may still be writing to it.
 *
 * <p>A pipeline hears of a close too late if the other side has caused it. But Netty always takes a
 * socket out of its epoll set first, by cancelling the registration. Only {@code SO_LINGER} changes
 * that path, and the node does not set it. One event loop.
 */
final class CloseWatch implements IoHandler {
    private final IoHandler handler;
    private final IdentityHashMap<FileDescriptor, Runnable> actions = new IdentityHashMap<>();

    CloseWatch(IoHandler handler) {
        this.handler = handler;
    }

    void beforeClose(FileDescriptor socket, Runnable action) {
        actions.put(socket, action);
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        IoRegistration registration = handler.register(handle);
        return handle instanceof EpollIoHandle socket
                ? new WatchedRegistration(socket.fd(), registration)
                : registration;
    }

    private final class WatchedRegistration implements IoRegistration {
        private final FileDescriptor socket;
        private final IoRegistration registration;

        WatchedRegistration(FileDescriptor socket, IoRegistration registration) {
            this.socket = socket;
            this.registration = registration;
        }

        @Override
        public boolean cancel() {
            @Nullable Runnable action = actions.remove(socket);
            if (action != null) {
                action.run();
            }
            return registration.cancel();
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's signature
        public <T> T attachment() {
            return registration.attachment();
        }

        @Override
        public long submit(IoOps ops) {
            return registration.submit(ops);
        }

        @Override
        public boolean isValid() {
            return registration.isValid();
        }
    }

    @Override
    public void initialize() {
        handler.initialize();
    }

    @Override
    public int run(IoHandlerContext context) {
        return handler.run(context);
    }

    @Override
    public void prepareToDestroy() {
        handler.prepareToDestroy();
    }

    @Override
    public void destroy() {
        handler.destroy();
    }

    @Override
    public void wakeup() {
        handler.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return handler.isCompatible(type);
    }
}
