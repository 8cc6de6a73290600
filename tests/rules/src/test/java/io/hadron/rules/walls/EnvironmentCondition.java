package io.hadron.rules.walls;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Map;
import java.util.Set;

/** No thread, time or chance but those that come through a port. */
final class EnvironmentCondition extends ArchCondition<JavaClass> {

    /** Owner to forbidden names; no names means everything of that class. */
    private static final Map<String, Set<String>> FORBIDDEN =
            Map.ofEntries(
                    Map.entry("java.lang.System", Set.of("nanoTime", "currentTimeMillis", "exit")),
                    Map.entry("java.lang.Runtime", Set.of()),
                    Map.entry("java.lang.Math", Set.of("random")),
                    Map.entry(
                            "java.lang.Thread",
                            Set.of(
                                    "<init>",
                                    "ofPlatform",
                                    "ofVirtual",
                                    "startVirtualThread",
                                    "start",
                                    "sleep",
                                    "join",
                                    "yield")),
                    Map.entry("java.util.concurrent.Executors", Set.of()),
                    Map.entry("java.util.concurrent.ForkJoinPool", Set.of()),
                    Map.entry("java.util.concurrent.ThreadLocalRandom", Set.of()),
                    Map.entry("java.util.concurrent.locks.LockSupport", Set.of()),
                    Map.entry("java.util.Timer", Set.of()),
                    Map.entry("java.util.Random", Set.of()),
                    Map.entry("java.util.UUID", Set.of("randomUUID")),
                    Map.entry("java.time.Clock", Set.of()),
                    Map.entry("java.time.InstantSource", Set.of("system")),
                    Map.entry("java.time.Instant", Set.of("now")));

    EnvironmentCondition() {
        super("not reach past the ports for threads, time or chance");
    }

    @Override
    public void check(JavaClass item, ConditionEvents events) {
        for (var access : item.getAccessesFromSelf()) {
            if (access.getTarget() instanceof CodeUnitAccessTarget target) {
                var names = FORBIDDEN.get(target.getOwner().getName());
                if (names != null && (names.isEmpty() || names.contains(target.getName()))) {
                    events.add(SimpleConditionEvent.violated(access, access.getDescription()));
                }
            }
        }
    }
}
