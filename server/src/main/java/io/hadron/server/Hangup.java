package io.hadron.server;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGHUP. The signal has two meanings. A terminal sends it when it closes, and a node that
 * was started there stops. Tools such as logrotate send it to ask for a reload, and a service must
 * survive that: no supervisor restarts a node that ends with exit code 0.
 */
final class Hangup {
    private static final Logger LOG = LoggerFactory.getLogger(Hangup.class);

    private Hangup() {}

    /** Replaces the handler of the JVM, which ends the process without a message. */
    static void handle() {
        handle("HUP", Hangup::received);
        // Scripts for logrotate also use this signal, whose default is to kill the process.
        handle(
                "USR1",
                () -> LOG.warn("SIGUSR1 is ignored: the node has no log file to open again"));
    }

    private static void handle(String name, Runnable action) {
        // By reflection: the compiler's warning about sun.misc.Signal cannot be suppressed.
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle received =
                    MethodHandles.publicLookup()
                            .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                            .bindTo(action);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance(name),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(received, 0, signal)));
        } catch (ReflectiveOperationException e) {
            LOG.warn(
                    "SIG{} will stop the node: this JVM does not let it handle the signal",
                    name,
                    e);
        }
    }

    private static void received() {
        // The launcher lists the standard streams that are terminals.
        if (System.getProperty("hadron.terminals", "").isEmpty()) {
            LOG.warn(
                    "SIGHUP is ignored: the node reads its settings only at its start, and has no"
                            + " log file to open again; SIGTERM stops it");
        } else {
            LOG.warn("SIGHUP: the terminal has closed, and the node stops; nohup prevents that");
            System.exit(0);
        }
    }
}
