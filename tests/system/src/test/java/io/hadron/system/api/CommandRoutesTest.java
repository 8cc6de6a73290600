package io.hadron.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.HadronCli;
import io.hadron.cli.session.Env;
import io.hadron.operations.Json;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("slow")
class CommandRoutesTest {

    @AutoClose private static Tour tour;
    private static List<Step> steps;

    @BeforeAll
    @Timeout(600)
    static void play(@TempDir Path data) throws Exception {
        steps = Step.parse(resource("tour.txt"));
        tour = new Tour(data.resolve("node"));
        for (Step step : steps) {
            tour.play(step);
        }
    }

    @Test
    void commandsAndFlagsHaveRoutesAndParametersOrAreListed() throws Exception {
        Method tree = HadronCli.class.getDeclaredMethod("commandLine", Env.class);
        tree.setAccessible(true);
        List<String> without = new ArrayList<>();
        addUnrouted(((CommandLine) tree.invoke(null, Env.ofProcess())).getCommandSpec(), without);

        assertThat(without)
                .as("add a route or a parameter, or a line to local.txt")
                .containsExactlyInAnyOrderElementsOf(
                        resource("local.txt")
                                .lines()
                                .filter(line -> line.matches("\\w.*"))
                                .flatMap(CommandRoutesTest::entries)
                                .toList());
    }

    /** Splits {@code pub --csv --file} into one entry for each flag. */
    private static Stream<String> entries(String line) {
        String[] parts = line.split(" (?=--)", -1);
        return parts.length == 1
                ? Stream.of(line)
                : Stream.of(parts).skip(1).map(flag -> parts[0] + " " + flag);
    }

    private static void addUnrouted(CommandSpec parent, List<String> without) {
        for (CommandLine child : new LinkedHashSet<>(parent.subcommands().values())) {
            CommandSpec command = child.getCommandSpec();
            String name = command.qualifiedName().substring("hadron ".length());
            if (routedCommands().noneMatch(routed -> (routed + " ").startsWith(name + " "))) {
                without.add(name);
                continue;
            }
            Set<String> flags =
                    routes().values().stream()
                            .filter(route -> Json.texts(route.path("x-commands")).contains(name))
                            .flatMap(route -> route.path("parameters").valueStream())
                            .filter(parameter -> parameter.path("in").asText().equals("query"))
                            .map(parameter ->
                                    "--"
                                            + parameter
                                                    .path("name")
                                                    .asText()
                                                    .replaceAll("[A-Z]", "-$0")
                                                    .toLowerCase(Locale.ROOT))
                            .collect(Collectors.toSet());
            for (OptionSpec option : command.options()) {
                if (!option.inherited() && Stream.of(option.names()).noneMatch(flags::contains)) {
                    without.add(name + " " + option.longestName());
                }
            }
            addUnrouted(command, without);
        }
    }

    @Test
    void everyChangingCommandIsInTheAuditTrailByItsName() {
        Set<String> traffic =
                Set.of(
                        "pub",
                        "sub",
                        "group next",
                        "pipeline run",
                        "pipeline work",
                        "topic pub",
                        "topic reply",
                        "topic request");
        // The tour's own calls of the last three change nothing.
        Set<String> harmless =
                Set.of(
                        "lint",
                        "plan",
                        "tier verify",
                        "login",
                        "logout",
                        "tx outcome",
                        "cluster upgrade",
                        "tier accept-loss");
        Map<String, String> renamed =
                Map.of(
                        "cluster secure",
                        "cluster secure --undo",
                        "stream create",
                        "apply",
                        "tier trim",
                        "trim",
                        "group delete",
                        "delete",
                        "group delayed",
                        "group delayed --cancel");
        List<String> commands =
                routes().entrySet().stream()
                        .filter(route -> !route.getKey().startsWith("GET"))
                        .flatMap(route -> Json.texts(route.getValue().path("x-commands")).stream())
                        .filter(command ->
                                !traffic.contains(command) && !harmless.contains(command))
                        .distinct()
                        .toList();
        assertThat(commands).contains("job cancel", "connector discard", "dlq redrive");
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    for (boolean byCommand : List.of(false, true)) {
                        assertThat(tour.orders(byCommand))
                                .map(order -> order.split(":", -1)[0])
                                .containsAll(
                                        commands.stream()
                                                .filter(command -> !byCommand || succeeds(command))
                                                .map(command ->
                                                        renamed.getOrDefault(command, command))
                                                .toList());
                    }
                    assertThat(tour.orders(false))
                            .contains(
                                    "job cancel: Job/shop/words",
                                    "connector pause: Connector/shop/inbox",
                                    "connector discard: Connector/shop/inbox",
                                    "dlq redrive: Group/shop/billing");
                });
    }

    @Test
    void routesAnswerLikeTheirCommands() {
        assertThat(tour.differences).isEmpty();
        // These commands run until they are stopped, settle, use local files, or print no JSON.
        // JobsTest has a worker, and compares those of jobs.
        // CertificateMoveTest has a Kafka, and compares link roles.
        assertThat(
                        routedCommands()
                                .filter(command ->
                                        steps.stream()
                                                .noneMatch(step ->
                                                        step.marked('$').startsWith(command))))
                .as("commands that tour.txt does not compare")
                .isSubsetOf(
                        "group next",
                        "job submit",
                        "job result",
                        "link roles",
                        "pipeline work",
                        "topic sub",
                        "topic reply",
                        "login",
                        "logout",
                        "topic pub");
    }

    @Test
    void theTourVisitsEveryRouteThatAnswersJson() {
        assertThat(routes().keySet())
                .filteredOn(route -> !tour.visited.contains(route))
                .containsExactlyInAnyOrder(
                        "GET /openapi.json",
                        "GET /documents.schema.json",
                        "GET /topics/{topic}",
                        "GET /session/oidc/{name}",
                        "GET /session/callback");
    }

    @Test
    void answersAndBodiesFitTheirSchemas() {
        assertThat(tour.undeclared).isEmpty();
    }

    @Test
    void aMissingAWrongAndAnUndeclaredFieldAreFound() {
        JsonNode response = routes().get("POST /topics/{topic}").at("/responses/200");
        assertThat(tour.schemas.mistakes(response, Json.object().putNull("topic").put("sent", 1)))
                .hasSize(3);
    }

    private static Map<String, JsonNode> routes() {
        Map<String, JsonNode> routes = new TreeMap<>();
        tour.document
                .path("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, route) ->
                                routes.put(method.toUpperCase(Locale.ROOT) + " " + path, route)));
        return routes;
    }

    private static Stream<String> routedCommands() {
        return routes().values().stream()
                .flatMap(route -> Json.texts(route.path("x-commands")).stream());
    }

    private static String resource(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/api", name));
    }

    /** A failed command is merged with the equal failure of its route. */
    private static boolean succeeds(String command) {
        return steps.stream()
                .anyMatch(
                        step -> step.marked('$').startsWith(command) && step.marked('!').isEmpty());
    }
}
