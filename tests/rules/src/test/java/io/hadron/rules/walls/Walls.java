package io.hadron.rules.walls;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.AndFullName.Predicates.fullNameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.hadron.rules.walls.DependencyCondition.notDependOn;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.hadron.rules.Project;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rules. A rule without classes to look at passes: packages appear as the broker grows. */
final class Walls {

    private static final String GENERATED = "io.hadron.proto.wire..";
    private static final String GENERATED_BY_JMH = "io.hadron.bench.jmh.jmh_generated..";

    /**
     * What the core may import besides itself; a closed list, so that a new JDK package is a
     * decision.
     */
    private static final String[] CORE_SEES = {
        "io.hadron.core..",
        "org.jspecify.annotations",
        "java.lang",
        "java.lang.annotation",
        "java.lang.constant",
        "java.lang.invoke",
        "java.lang.runtime",
        "java.math",
        "java.nio",
        "java.nio.charset",
        "java.time",
        "java.time.format",
        "java.time.temporal",
        "java.time.zone",
        "java.util",
        "java.util.function",
        "java.util.regex",
        "java.util.stream",
        "java.util.zip",
    };

    private static final List<String> CONTROLLERS =
            List.of("partition", "consumer", "transaction", "pipeline", "cluster");

    private Walls() {}

    /** Every rule by a name that says what it forbids or demands. */
    static Map<String, ArchRule> all() {
        var rules = new LinkedHashMap<String, ArchRule>();
        rules.put("core imports nothing", coreImportsNothing());
        rules.put("core is deterministic", coreIsDeterministic());
        rules.put("controllers do not see each other", controllersAreApart());
        rules.put("drivers live on their ports", driversLiveOnPorts());
        rules.put("frames stay in the native protocol", framesStayInTheirProtocol());
        Sights.MODULES.forEach(
                (module, seen) -> rules.put(module + " sees only its own", module(module, seen)));
        Sights.MODULES
                .keySet()
                .forEach(
                        module -> rules.put(module + " has no cycles", packagesAreLayered(module)));
        Sights.PORTS.forEach(
                module -> rules.put(module + " hides what is below it", portsSeeNothing(module)));
        Sights.LIBRARIES.forEach(
                (library, users) -> rules.put(library + " stays inside", library(library, users)));
        for (List<String> layers : Sights.LAYERS) {
            for (int i = 0; i < layers.size() - 1; i++) {
                rules.put(
                        layers.get(i) + " sees nothing above it",
                        layer(layers.get(i), layers.subList(i + 1, layers.size())));
            }
        }
        rules.put("only appliers write the state of pipelines", onlyAppliersWritePipelines());
        rules.put("only appliers change the seen events", onlyAppliersChangeSeenEvents());
        rules.put("readers meet a partition at one interface", readersUseOneInterface());
        rules.put("protocols stay before the door", protocolsStayBeforeTheDoor());
        rules.put("tools use one interface of the client", toolsUseOneInterface());
        rules.put("one class makes a node's sockets", oneClassMakesSockets());
        rules.put("operations stay off their host", operationsStayOffTheirHost());
        rules.put("packages are null-marked", packagesAreNullMarked());
        rules.put("names say what a class does", namesSayWhat());
        return rules;
    }

    static ArchRule coreImportsNothing() {
        return classes()
                .that()
                .resideInAPackage("io.hadron.core..")
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(CORE_SEES).or(DeterminismCondition.arrayOrPrimitive()))
                .because("the core imports nothing: what it decides can be replayed from a seed")
                .allowEmptyShould(true);
    }

    static ArchRule coreIsDeterministic() {
        return classes()
                .that()
                .resideInAPackage("io.hadron.core..")
                .should(new DeterminismCondition())
                .because("clock, randomness and ids are inputs, and iteration order must not vary")
                .allowEmptyShould(true);
    }

    static ArchRule controllersAreApart() {
        return slices().matching("io.hadron.core.(" + String.join("|", CONTROLLERS) + ")..")
                .should()
                .notDependOnEachOther()
                .because("controllers meet through the model, and when running, in their drivers")
                .allowEmptyShould(true);
    }

    static ArchRule driversLiveOnPorts() {
        return classes()
                .that()
                .resideInAPackage("io.hadron.control..")
                .should(new EnvironmentCondition())
                .because("the simulator runs the drivers on threads, clocks and chance of its own")
                .allowEmptyShould(true);
    }

    static ArchRule framesStayInTheirProtocol() {
        return noClasses()
                .that()
                .resideInAnyPackage(
                        "io.hadron.control..", "io.hadron.server.api..", "io.hadron.server.topic..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.hadron.proto.frame..", "io.hadron.server.session..")
                .because("every protocol uses the same operations and drivers")
                .allowEmptyShould(true);
    }

    private static ArchRule layer(String name, List<String> above) {
        String[] hidden =
                above.stream().map(each -> "io.hadron." + each + "..").toArray(String[]::new);
        return classes()
                .that()
                .resideInAPackage("io.hadron." + name + "..")
                .should(notDependOn(resideInAnyPackage(hidden)))
                .because("a layer must be readable without those that build on it");
    }

    static ArchRule onlyAppliersWritePipelines() {
        return fields().that()
                .areDeclaredInClassesThat()
                .resideInAPackage("io.hadron.core.pipeline.state..")
                .and()
                .arePublic()
                .and()
                .areNotStatic()
                .should()
                .beFinal()
                .andShould()
                .haveRawType(
                        not(
                                assignableTo(Collection.class)
                                        .or(assignableTo(Map.class))
                                        .or(
                                                DescribedPredicate.describe(
                                                        "arrays", JavaClass::isArray))))
                .because("a change that no entry makes is missing on the other replicas");
    }

    /** The compiler cannot guard a subpackage, whose changing methods must be public. */
    static ArchRule onlyAppliersChangeSeenEvents() {
        return noClasses()
                .that()
                .resideOutsideOfPackage("io.hadron.core.pipeline.state..")
                .should()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "changes the seen events",
                                call ->
                                        call.getTargetOwner()
                                                        .getPackageName()
                                                        .equals(
                                                                "io.hadron.core.pipeline.state.input")
                                                && changes(call.getTarget())))
                .because("a change that no entry makes is missing on the other replicas");
    }

    /** An export closes its own cursor, which is not stored. */
    private static boolean changes(AccessTarget.MethodCallTarget method) {
        return method.getRawReturnType().isEquivalentTo(void.class)
                ? !method.getName().startsWith("write") && !method.getName().equals("close")
                : List.of("add", "takeStaged").contains(method.getName());
    }

    static ArchRule readersUseOneInterface() {
        return noClasses()
                .that()
                .resideInAnyPackage(
                        "io.hadron.control.consumer..",
                        "io.hadron.control.pipeline..",
                        "io.hadron.control.journal..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("io.hadron.control.stream.StreamController")
                .because(
                        "groups and pipelines must not append to their partition, trim it or close it");
    }

    /** These types are public only for the packages of features. */
    static ArchRule protocolsStayBeforeTheDoor() {
        String parts =
                "Table|TableRow|Call|NodeParts|AuthParts|AccessChanges|StatusAnswers|ReadRequests|kafkagroup\\.KafkaGroupNodes"
                        + "|(calls|schema|batch|group|node)\\.(?!RequestFailure|ServingWaiter|SystemStreamCreator).*";
        return noClasses()
                .that()
                .resideOutsideOfPackage("io.hadron.server.api..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.hadron\\.server\\.api\\.(" + parts + ")")
                .orShould()
                .accessTargetWhere(
                        target(
                                fullNameMatching(
                                        ".*\\.Admissions\\.(visit|prove|enter|renew)\\(.*")))
                .because("handlers and their parts rely on the door's check of rights");
    }

    static ArchRule toolsUseOneInterface() {
        var offered = ToolTypes.names();
        DescribedPredicate<JavaClass> hidden =
                DescribedPredicate.describe(
                        "are not offered to tools",
                        type -> !offered.contains(type.getBaseComponentType().getName()));
        return classes()
                .that()
                .resideOutsideOfPackage("io.hadron.client..")
                .should(notDependOn(resideInAPackage("io.hadron.client.internal..").and(hidden)))
                .because("the client must be free to change all that ClientTools does not offer");
    }

    private static ArchRule module(String module, List<String> seen) {
        var own = "io.hadron." + module + "..";
        var allowed = new ArrayList<>(List.of(own));
        seen.forEach(name -> allowed.add("io.hadron." + name + ".."));
        var visible = resideInAnyPackage(allowed.toArray(String[]::new));
        return classes()
                .that()
                .resideInAPackage(own)
                .should(notDependOn(resideInAPackage("io.hadron..").and(not(visible))))
                .because("Sights lists what each module may see, and ADR 1 says why")
                .allowEmptyShould(true);
    }

    /** No two packages of a module need each other, directly or through others. */
    static ArchRule packagesAreLayered(String module) {
        return slices().assignedFrom(new ModulePackages("io.hadron." + module))
                .should()
                .beFreeOfCycles()
                // The released HadronClient.connect must name its implementation. Tools that shrink
                // jars would drop a class that is loaded by reflection.
                .ignoreDependency(
                        "io.hadron.client.HadronClient", "io.hadron.client.internal.ClientRuntime")
                .because("a package that needs its users cannot be read or tested without them")
                .allowEmptyShould(true);
    }

    private static ArchRule portsSeeNothing(String module) {
        var port = "io.hadron." + module;
        return noClasses()
                .that()
                .resideInAPackage(port)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(port + ".(*)..")
                .because("an interface that needs what is behind it cannot be read without that")
                .allowEmptyShould(true);
    }

    private static ArchRule library(String library, List<String> users) {
        return classes()
                .that()
                .resideInAPackage("io.hadron..")
                .and()
                .resideOutsideOfPackages(users.toArray(String[]::new))
                .should(notDependOn(resideInAPackage(library)))
                .because("a library that stays behind one package can be replaced")
                .allowEmptyShould(true);
    }

    static ArchRule oneClassMakesSockets() {
        return classes()
                .that()
                .resideInAnyPackage(
                        "io.hadron.server..", "io.hadron.control..", "io.hadron.kafka..")
                .and()
                .doNotHaveFullyQualifiedName("io.hadron.server.network.NodePorts")
                // It dials issuers, not nodes, and trusts only what their documents say.
                .and()
                .doNotHaveFullyQualifiedName("io.hadron.server.oidc.IssuerHttp")
                // It dials the schema registry, with TLS settings of its own.
                .and()
                .doNotHaveFullyQualifiedName("io.hadron.server.registry.RegistryHttp")
                .should(new SocketCondition())
                .because("a rule for connections, such as encryption, must reach every port");
    }

    static ArchRule operationsStayOffTheirHost() {
        return noClasses()
                .that()
                .resideInAnyPackage("io.hadron.operations..", "io.hadron.gateway..")
                // It lists the console's files on the class path, and sees no request.
                .and()
                .doNotHaveFullyQualifiedName("io.hadron.gateway.console.Resources")
                // A pushed jar is checked in a temporary file, whose name no caller chooses.
                .and()
                .haveNameNotMatching(".*\\.operations\\.plugin\\.(PluginFile|JarCheck)")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "picocli\\..*|java\\.(nio\\.file\\..*|io\\.(Print.*|Console|.*File.*)|lang\\.(IO|Process.*|Runtime))")
                .orShould()
                .accessTargetWhere(
                        target(
                                fullNameMatching(
                                        "java\\.lang\\.System\\.(in|out|err|(exit|getenv|console)\\(.*)|.*\\.printStackTrace\\(.*")))
                .because(
                        "a remote caller must reach neither the terminal nor the files and processes of a node")
                .allowEmptyShould(true);
    }

    static ArchRule packagesAreNullMarked() {
        return classes()
                .that()
                .resideInAPackage("io.hadron..")
                .and()
                .resideOutsideOfPackages(GENERATED, GENERATED_BY_JMH)
                .should(new NullMarkedPackageCondition())
                .because("without the annotation the null checks are off, silently")
                .allowEmptyShould(true);
    }

    static ArchRule namesSayWhat() {
        return noClasses()
                .that()
                .resideInAPackage("io.hadron..")
                .and()
                .resideOutsideOfPackage(GENERATED)
                .should()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Impl")
                .orShould()
                .haveSimpleNameEndingWith("Base")
                .because("a class that needs such a name has no single job yet")
                .allowEmptyShould(true);
    }

    /**
     * Production classes of all modules, as they were compiled: the packaged client has libraries
     * under other names in it.
     */
    static JavaClasses production() {
        return new ClassFileImporter()
                .importPaths(
                        Project.modules().stream()
                                .map(module -> module.resolve("target/classes"))
                                .filter(Files::isDirectory)
                                .toList());
    }
}
