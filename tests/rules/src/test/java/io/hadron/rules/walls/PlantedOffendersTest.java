package io.hadron.rules.walls;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.hadron.cli.planted.OffsetManager;
import io.hadron.client.RootRing;
import io.hadron.client.planted.BelowRoot;
import io.hadron.client.planted.NosyClient;
import io.hadron.control.consumer.planted.TrimmingGroup;
import io.hadron.control.planted.FramingDriver;
import io.hadron.control.planted.Impatient;
import io.hadron.core.consumer.planted.ConsumerPeer;
import io.hadron.core.consumer.planted.PeerRing;
import io.hadron.core.partition.planted.PartitionPeer;
import io.hadron.core.pipeline.state.planted.LeakyState;
import io.hadron.core.planted.Clocks;
import io.hadron.core.planted.Sockets;
import io.hadron.operations.planted.LocalOperation;
import io.hadron.server.api.planted.FramingHandler;
import io.hadron.server.planted.SideDoor;
import io.hadron.server.planted.Trespasser;
import io.hadron.storage.NosyPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule that can not fail holds nothing: each kind of rule catches an offender planted for it. */
@Tag("slow")
class PlantedOffendersTest {
    /** An import also reads all classes of the JDK and of libraries that the offenders name. */
    private static final Map<List<Class<?>>, JavaClasses> IMPORTED = new HashMap<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "monotonic",
                "wallClock",
                "instant",
                "random",
                "unseeded",
                "id",
                "hashMap",
                "setOf",
                "setOfArray",
                "mapCopy",
                "reference",
                "collected",
                "grouped",
                "parallel",
                "thread"
            })
    void coreIsDeterministic(String method) {
        assertThat(violations("core is deterministic", Clocks.class))
                .anyMatch(line -> line.contains("Clocks." + method + "("));
    }

    @ParameterizedTest
    @ValueSource(strings = {"seeded", "setOfOne", "mapOfNone"})
    void deterministicCallsPass(String method) {
        assertThat(violations("core is deterministic", Clocks.class))
                .noneMatch(line -> line.contains("Clocks." + method + "("));
    }

    @ParameterizedTest
    @ValueSource(strings = {"time", "chance", "pause", "thread"})
    void driversLiveOnTheirPorts(String method) {
        assertThat(violations("drivers live on their ports", Impatient.class))
                .anyMatch(line -> line.contains("Impatient." + method + "("))
                .noneMatch(line -> line.contains("Impatient.name("));
    }

    @Test
    void driversAndOperationsKnowNoFrames() {
        assertThat(violations("frames stay in the native protocol", FramingHandler.class))
                .anyMatch(line -> line.contains("server.session.Request"));
        assertThat(violations("frames stay in the native protocol", FramingDriver.class))
                .anyMatch(line -> line.contains("proto.frame.Method"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.net.Socket",
                "java.io.IOException",
                "java.nio.file.Path",
                "io.netty.buffer.ByteBuf",
                "org.slf4j.Logger",
                "java.util.concurrent.ConcurrentHashMap"
            })
    void coreImportsNothing(String type) {
        assertThat(violations("core imports nothing", Sockets.class, Clocks.class))
                .anyMatch(line -> line.contains(type));
    }

    @Test
    void controllersDoNotSeeEachOther() {
        assertThat(
                        violations(
                                "controllers do not see each other",
                                PartitionPeer.class,
                                ConsumerPeer.class))
                .anyMatch(line -> line.contains("ConsumerPeer"));
    }

    @Test
    void packagesDoNotNeedEachOther() {
        assertThat(
                        violations(
                                "core has no cycles",
                                PartitionPeer.class,
                                ConsumerPeer.class,
                                PeerRing.class))
                .anyMatch(line -> line.contains("PeerRing"));
        assertThat(violations("core has no cycles", PartitionPeer.class, ConsumerPeer.class))
                .isEmpty();
    }

    @Test
    void aRootPackageIsPartOfCycles() {
        assertThat(violations("client has no cycles", RootRing.class, BelowRoot.class))
                .anyMatch(line -> line.contains("RootRing"));
    }

    @Test
    void portsDoNotSeeWhatIsBehindThem() {
        assertThat(violations("storage hides what is below it", NosyPort.class))
                .anyMatch(line -> line.contains("MemoryStore"));
    }

    @Test
    void clientDoesNotSeeTheCore() {
        assertThat(violations("client sees only its own", NosyClient.class))
                .anyMatch(line -> line.contains("ConsumerPeer"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.netty..", "org.apache.ratis..", "org.rocksdb.."})
    void librariesStayInside(String library) {
        assertThat(violations(library + " stays inside", NosyClient.class)).isNotEmpty();
    }

    @Test
    void oneClassMakesSockets() {
        assertThat(
                        String.join(
                                "\n",
                                violations("one class makes a node's sockets", SideDoor.class)))
                .contains(".socket()", ".reference()", ".channel()", ".factory()", ".bootstrap()")
                .doesNotContain(".allowed(");
    }

    @ParameterizedTest
    @ValueSource(strings = {"print", "prompt", "flags", "file", "process", "variable"})
    void operationsStayOffTheirHost(String method) {
        assertThat(violations("operations stay off their host", LocalOperation.class))
                .anyMatch(line -> line.contains("LocalOperation." + method + "("))
                .noneMatch(line -> line.contains("LocalOperation.time("));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cast", "lane", "connection"})
    void toolsUseOneInterface(String method) {
        assertThat(violations("tools use one interface of the client", Trespasser.class))
                .anyMatch(line -> line.contains("Trespasser." + method + "("))
                .noneMatch(line -> line.contains("Trespasser.allowed("));
    }

    @ParameterizedTest
    @ValueSource(strings = {"handlers", "admission"})
    void protocolsStayBeforeTheDoor(String method) {
        assertThat(violations("protocols stay before the door", Trespasser.class))
                .anyMatch(line -> line.contains("Trespasser." + method + "("))
                .noneMatch(line -> line.contains("Trespasser.allowed("));
    }

    @Test
    void layersSeeNothingAboveThem() {
        assertThat(violations("core.pipeline.state sees nothing above it", LeakyState.class))
                .anyMatch(line -> line.contains("PipelineInput"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stages", "head"})
    void onlyAppliersWriteTheStateOfPipelines(String field) {
        assertThat(violations("only appliers write the state of pipelines", LeakyState.class))
                .anyMatch(line -> line.contains("LeakyState." + field));
    }

    @Test
    void readersMeetAPartitionAtOneInterface() {
        assertThat(violations("readers meet a partition at one interface", TrimmingGroup.class))
                .anyMatch(line -> line.contains("TrimmingGroup.trim("));
    }

    @Test
    void packagesAreNullMarked() {
        assertThat(violations("packages are null-marked", OffsetManager.class)).hasSize(1);
    }

    @Test
    void namesSayWhatAClassDoes() {
        assertThat(violations("names say what a class does", OffsetManager.class)).hasSize(1);
    }

    private static List<String> violations(String rule, Class<?>... offenders) {
        JavaClasses classes =
                IMPORTED.computeIfAbsent(
                        List.of(offenders), types -> new ClassFileImporter().importClasses(types));
        return Walls.all().get(rule).evaluate(classes).getFailureReport().getDetails();
    }
}
