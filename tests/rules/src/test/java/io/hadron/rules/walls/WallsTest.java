package io.hadron.rules.walls;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Production code keeps every rule. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class WallsTest {

    /** Not static, since it would fill the heap of all later classes. */
    private final JavaClasses production = Walls.production();

    @TestFactory
    Stream<DynamicTest> holds() {
        return Walls.all().entrySet().stream()
                .map(rule ->
                        DynamicTest.dynamicTest(
                                rule.getKey(), () -> rule.getValue().check(production)));
    }

    /** A rule that looks at nothing holds too easily: every module must be in sight. */
    @Test
    void seesAllModules() {
        for (var root :
                new String[] {
                    "proto",
                    "core",
                    "ddl",
                    "storage",
                    "control",
                    "raft",
                    "server",
                    "kafka",
                    "client",
                    "operations",
                    "objectstore",
                    "cli",
                    "simulation",
                    "bench",
                    "harness",
                    "history",
                    "fixtures",
                    "launch",
                    "testkit",
                    "spring",
                    "outbox"
                }) {
            assertThat(production.containPackage("io.hadron." + root))
                    .as("classes of io.hadron.%s on the class path", root)
                    .isTrue();
        }
    }
}
