package io.hadron.server.planted;

import io.netty.bootstrap.ServerBootstrap;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLSocketFactory;

/** Offends on purpose: a class of the server makes sockets of its own. Never called. */
public final class SideDoor {
    Object socket() {
        return new Socket();
    }

    Callable<Object> reference() {
        return ServerSocket::new;
    }

    Object channel() throws IOException {
        return SocketChannel.open();
    }

    Object factory() throws IOException {
        return SSLSocketFactory.getDefault().createSocket();
    }

    Object bootstrap() {
        return new ServerBootstrap();
    }

    Object allowed(ServerSocket given) throws IOException {
        return given.accept();
    }
}
