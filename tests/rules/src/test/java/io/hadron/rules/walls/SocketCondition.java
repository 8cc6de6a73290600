package io.hadron.rules.walls;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.regex.Pattern;

/** A class may use the sockets that it is given, but makes none. */
final class SocketCondition extends ArchCondition<JavaClass> {
    /** The beginnings of the full names of constructors and methods that make sockets. */
    private static final Pattern MAKERS =
            Pattern.compile(
                    String.join(
                            "|",
                            "java.net.\\w*Socket.<init>",
                            "java.net.URL.open",
                            "java.net.http.HttpClient.new",
                            "java.nio.channels.\\w*(Socket|Datagram)Channel.open",
                            "javax.net.*SocketFactory.create",
                            "com.sun.net.httpserver.\\w+.create",
                            "io.netty.bootstrap",
                            "io.netty.*(Socket|Datagram)Channel.<init>"));

    SocketCondition() {
        super("make no socket and no bootstrap");
    }

    @Override
    public void check(JavaClass item, ConditionEvents events) {
        for (var access : item.getAccessesFromSelf()) {
            if (MAKERS.matcher(access.getTarget().getFullName()).lookingAt()) {
                events.add(SimpleConditionEvent.violated(access, access.getDescription()));
            }
        }
    }
}
