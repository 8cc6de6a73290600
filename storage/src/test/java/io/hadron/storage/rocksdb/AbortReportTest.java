package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.launch.Jvm;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AbortReportTest {
    @TempDir Path dir;

    /** What the test starts. */
    @SuppressWarnings("restricted")
    static final class Aborting {
        private Aborting() {}

        public static void main(String[] args) throws Throwable {
            AbortReport.install();
            Linker linker = Linker.nativeLinker();
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("abort"),
                            FunctionDescriptor.ofVoid())
                    .invokeExact();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anAbortOfNativeCodeLeavesAReport() throws Exception {
        Path report = dir.resolve("report");
        Process child =
                new ProcessBuilder(
                                Jvm.command(
                                        Jvm.flags(
                                                "-XX:ErrorFile=" + report,
                                                "-XX:-CreateCoredumpOnCrash"),
                                        Aborting.class))
                        .redirectErrorStream(true)
                        .redirectOutput(dir.resolve("output").toFile())
                        .start();
        assertThat(child.waitFor()).isNotZero();
        assertThat(Files.readString(report))
                .contains("SIGABRT")
                .contains("JavaThread \"main\"")
                .contains("AbortReportTest$Aborting.main");
    }
}
