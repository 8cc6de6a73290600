package io.hadron.bench.cost.work;

import io.hadron.bench.compare.HttpApi;
import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.HadronGreeting;
import io.hadron.bench.load.IdleConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import picocli.CommandLine;

/** Opens connections that make one request, and then behave like clients without work. */
public final class IdleClients {
    private IdleClients() {}

    /** Connects to the first node. */
    public static IdleConnections open(Cluster cluster, Protocol protocol, boolean tls, int count)
            throws IOException, GeneralSecurityException {
        Door door = Door.of(cluster.members().getFirst(), cluster.authority(), tls);
        return IdleConnections.open(script(door, protocol), count);
    }

    private static IdleConnections.Script script(Door door, Protocol protocol) {
        return switch (protocol) {
            case NATIVE -> {
                AccessOptions access =
                        CommandLine.populateCommand(
                                new AccessOptions(),
                                door.tls() == null
                                        ? new String[] {"--token="}
                                        : new String[] {"--token=", "--ca=" + door.authority()});
                yield HadronGreeting.script(door.url(), access);
            }
            case KAFKA ->
                    silent(
                            door.member().kafkaPort(),
                            plain -> {
                                Socket socket = door.secure(plain);
                                KafkaRequests.greet(socket);
                                return socket;
                            });
            case HTTP ->
                    silent(
                            door.member().httpPort(),
                            plain -> {
                                Socket socket = door.secure(plain);
                                new HttpApi.Connection(socket)
                                        .call("GET", "/session", "text/plain", new byte[0]);
                                return socket;
                            });
        };
    }

    private static IdleConnections.Script silent(int port, IdleConnections.Greeting greeting) {
        return new IdleConnections.Script(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), greeting);
    }
}
