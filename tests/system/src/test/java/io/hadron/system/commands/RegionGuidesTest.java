package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the guides on links, on two secured clusters. */
@Tag("slow")
@Timeout(900)
class RegionGuidesTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");

    @TempDir Path home;
    private final Map<String, InProcessNode> nodes = new HashMap<>();

    @AfterEach
    void stop() {
        nodes.values().forEach(InProcessNode::close);
    }

    @Test
    void aRegionFailsOverAndComesBack() throws Exception {
        start("eu");
        start("us");
        play(Files.readString(Path.of("../../docs/guide/links.md")));
        repeatsChangeNothing();
        String[] region =
                Files.readString(Path.of("../../docs/guide/region.md"))
                        .split("## A forced failover|## The way back", -1);
        play(region[0]);

        nodes.get("eu").stop();
        JsonNode refused = run(4, "us link promote eu").json();
        assertThat(refused.at("/partitions/0/loss").asText()).startsWith("all from offset 3 on");
        assertThat(refused.at("/groups/0/mayRepeat").asLong()).isOne();
        assertThat(run(2, "us link promote eu --accept-loss").err())
                .contains("MAY BE LOST", "up to 1", "since its last copy", "--yes");
        play(region[1]);
        awaitRefunds("us", 1);
        assertThat(run(0, "us cluster audit").out()).contains("at the ends 0:3");
        assertThat(run(0, "us link promote eu").err()).contains("promoted earlier");
        assertThat(run(4, "us apply mirrors.yaml").err()).contains("was promoted");

        nodes.get("eu").restart();
        run(0, "eu pub shop/orders stray");
        run(4, "us link mirror eu shop/* --groups");
        play(region[2]);
        awaitRefunds("eu", 2);
        assertThat(home.resolve("uncopied.ndjson")).content().contains("stray").hasLineCount(1);
        assertThat(run(4, "eu link mirror us shop/* --allow-data-loss --yes").err())
                .contains("only a mirror");
        assertThat(run(0, "us peek shop/orders --from first").out())
                .contains("third")
                .doesNotContain("stray");
        localReadersGetTheSourcesPartitions();
    }

    private void localReadersGetTheSourcesPartitions() throws IOException {
        Files.writeString(
                home.resolve("source.yaml"),
                """
                {kind: Stream, metadata: {name: prices}, spec: {partitions: 3, retention: {compact: true}}}
                ---
                {kind: Group, metadata: {name: forgotten}, spec: {stream: prices}}
                """);
        Files.writeString(
                home.resolve("readers.yaml"),
                """
                {kind: Stream, metadata: {name: prices}, spec: {mirror: {link: eu}, retention: {compact: true}}}
                ---
                {kind: Group, metadata: {name: local}, spec: {stream: prices, ordering: key}}
                ---
                {kind: Pipeline, metadata: {name: local}, spec: {input: prices, start: first, stages: [{name: s}]}}
                """);
        run(0, "eu apply source.yaml -n shop");
        assertThat(
                        run(0, "eu pub shop/prices --key sku-7 cheap")
                                .json()
                                .findValue("partition")
                                .asInt())
                .isPositive();
        run(0, "us apply readers.yaml -n shop");
        run(0, "us wait Stream/shop/prices --for caught-up");
        run(0, "us wait Group/shop/local");
        run(0, "us wait Pipeline/shop/local");
        assertThat(run(0, "us group next shop/local --ack").out()).contains("cheap");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(run(0, "us pipeline instances shop/local").out())
                                .contains("sku-7"));
        assertThat(run(0, "us link promote eu shop/prices").out()).contains("shop/forgotten");
        run(0, "us pub shop/prices --key sku-7 dear");
        run(4, "us pub shop/orders refused");
    }

    private void awaitRefunds(String cluster, int approved) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(
                                        run(0, cluster + " pipeline instances shop/refund -o json")
                                                .json())
                                .hasSize(2)
                                .filteredOn(instance ->
                                        instance.path("state").asText().equalsIgnoreCase("done"))
                                .hasSize(approved));
    }

    private void repeatsChangeNothing() throws IOException {
        run(0, "us get Link/eu Stream/shop/orders Group/shop/billing -o yaml > all.yaml");
        assertThat(run(0, "us apply all.yaml").json().at("/summary/none").asInt()).isEqualTo(3);
        run(0, "us link mirror eu shop/* --groups --dry-run -o yaml > again.yaml");
        assertThat(run(0, "us apply again.yaml").json().at("/summary/none").asInt()).isEqualTo(2);
        assertThat(run(0, "us get streams -o table").out())
                .contains("1 partition,", "mirrors shop/orders of eu");
        run(0, "us describe Link/eu");
        run(4, "us delete Link/eu");
        run(3, "us link promote absent");
        run(3, "us link promote eu shop/absent");
    }

    private void play(String page) throws IOException {
        String printed = "";
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            String text = block.group(2);
            switch (block.group(1)) {
                case "yaml" ->
                        Files.writeString(
                                home.resolve(text.substring(2, text.indexOf('\n'))),
                                text.replace("eu.example.org:7400", address("eu"))
                                        .replace("us.example.org:7400", address("us")));
                case "sh" -> {
                    for (String line : text.lines().toList()) {
                        printed =
                                run(0, line.replace("hadron --context ", "").replace("'", ""))
                                        .out();
                    }
                }
                default -> assertThat(printed).isEqualTo(text);
            }
        }
    }

    /** The line begins with the cluster's name. */
    private CliRun run(int code, String line) throws IOException {
        String cluster = line.substring(0, 2);
        String[] parts = line.substring(3).split(" > ", -1);
        String command = parts[0] + (line.contains("--timeout") ? "" : " --timeout 60s");
        String[] words =
                Stream.of(command.split(" ", -1))
                        .map(word ->
                                word.matches(".*\\.yaml|links/.*")
                                        ? home.resolve(word).toString()
                                        : word)
                        .toArray(String[]::new);
        CliRun run =
                CliRun.at("hadron+tls://" + address(cluster))
                        .variable("HADRON_TOKEN", nodes.get(cluster).adminToken())
                        .variable(
                                "HADRON_CA",
                                home.resolve("links/" + cluster + "/ca.pem").toString())
                        .run(words);
        assertThat(run.code()).as("%s%n%s%s", line, run.out(), run.err()).isEqualTo(code);
        if (parts.length > 1) {
            Files.writeString(home.resolve(parts[1]), run.out());
        }
        return run;
    }

    private void start(String cluster) throws Exception {
        CertificateFolder certs = new CertificateFolder(home.resolve(cluster + "-certs"));
        certs.create(List.of("127.0.0.1"), List.of());
        Files.copy(
                certs.authority(),
                Files.createDirectories(home.resolve("links/" + cluster)).resolve("ca.pem"));
        var node =
                new InProcessNode(
                        home.resolve(cluster),
                        "security.mode=required",
                        "listen.tls.certificate=" + certs.nodeCertificate("127.0.0.1"),
                        "listen.tls.key=" + certs.nodeKey("127.0.0.1"),
                        "links.directory=" + home.resolve("links"));
        nodes.put(cluster, node);
        InProcessNode.until(() -> !node.adminToken().isEmpty());
    }

    private String address(String cluster) {
        return nodes.get(cluster).address();
    }
}
