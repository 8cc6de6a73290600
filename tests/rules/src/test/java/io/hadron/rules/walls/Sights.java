package io.hadron.rules.walls;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The tables from which {@link Walls} makes its rules for modules and libraries. */
final class Sights {
    /** Which packages of Hadron each root package may see besides itself. */
    static final Map<String, List<String>> MODULES =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("proto", List.of()),
                            Map.entry("core", List.of()),
                            Map.entry("fixtures", List.of("launch", "proto")),
                            Map.entry("launch", List.of()),
                            Map.entry("history", List.of()),
                            Map.entry("ddl", List.of("core")),
                            Map.entry("storage", List.of("core")),
                            Map.entry("raft", List.of("core", "proto", "storage")),
                            Map.entry("control", List.of("core", "proto", "storage")),
                            Map.entry(
                                    "server",
                                    List.of(
                                            "control", "core", "ddl", "launch", "proto", "raft",
                                            "storage")),
                            Map.entry("kafka", List.of("control", "core", "proto", "server")),
                            Map.entry(
                                    "links",
                                    List.of(
                                            "client",
                                            "control",
                                            "core",
                                            "operations",
                                            "proto",
                                            "server")),
                            Map.entry(
                                    "tier",
                                    List.of(
                                            "control.tier",
                                            "core",
                                            "objectstore",
                                            "server.config",
                                            "server.node")),
                            Map.entry("client", List.of("proto")),
                            Map.entry(
                                    "testkit",
                                    List.of(
                                            "client", "control", "core", "proto", "raft", "server",
                                            "storage")),
                            Map.entry("spring", List.of("client", "proto")),
                            // Of the server, it calls the certificate authority, the log queue,
                            // the parsers of options and the client of schema registries.
                            Map.entry(
                                    "cli",
                                    List.of(
                                            "client",
                                            "core",
                                            "ddl",
                                            "launch",
                                            "objectstore",
                                            "operations",
                                            "outbox",
                                            "proto",
                                            "server.certs",
                                            "server.logging",
                                            "server.options",
                                            "server.registry",
                                            "plugin",
                                            "worker")),
                            Map.entry("plugin", List.of("client")),
                            // No module of a node sees it, so nodes never run the code of users.
                            Map.entry(
                                    "worker",
                                    List.of(
                                            "client",
                                            "core",
                                            "ddl",
                                            "operations",
                                            "outbox",
                                            "plugin",
                                            "proto")),
                            Map.entry("objectstore", List.of("proto.tls")),
                            Map.entry(
                                    "operations",
                                    List.of("client", "core", "ddl", "objectstore", "proto")),
                            // It reaches data only through the client, so that it cannot skip a
                            // check of rights.
                            Map.entry(
                                    "gateway",
                                    List.of(
                                            "client",
                                            "control.share",
                                            "core",
                                            "ddl",
                                            "operations",
                                            "proto",
                                            "server.config",
                                            "server.gateway",
                                            "server.share")),
                            Map.entry("outbox", List.of("client", "core", "ddl", "proto")),
                            Map.entry(
                                    "simulation",
                                    List.of("control", "core", "history", "proto", "storage")),
                            Map.entry(
                                    "bench",
                                    List.of(
                                            "client",
                                            "control.session",
                                            "core",
                                            "ddl",
                                            "launch",
                                            "plugin",
                                            "proto",
                                            "raft.codec",
                                            "raft.machine",
                                            "server.api.access",
                                            "server.certs",
                                            "server.api.leaders",
                                            "storage")),
                            // Nodes are processes to it: it calls the server only for keys.
                            Map.entry(
                                    "harness",
                                    List.of(
                                            "client",
                                            "core",
                                            "fixtures",
                                            "history",
                                            "launch",
                                            "operations",
                                            "plugin",
                                            "proto",
                                            "server",
                                            "simulation",
                                            "storage"))));

    /** Modules whose root package holds only the interface to the packages below it. */
    static final List<String> PORTS = List.of("raft", "storage");

    /** Packages in their order, the lowest first. None may see a later one of its list. */
    static final List<List<String>> LAYERS =
            List.of(
                    List.of(
                            "core.pipeline.model",
                            "core.pipeline.state",
                            "core.pipeline.view",
                            "core.pipeline.copy",
                            "core.pipeline.decide"),
                    List.of(
                            "control.stream",
                            "control.tier.replica",
                            "control.fetch",
                            "control.copy"),
                    List.of("storage.files", "storage.journal", "storage.rocksdb"));

    /** Which packages may see a library. */
    static final Map<String, List<String>> LIBRARIES =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("org.postgresql..", List.of("io.hadron.outbox")),
                            Map.entry(
                                    "software.amazon..",
                                    List.of("io.hadron.aws..", "io.hadron.objectstore")),
                            Map.entry("org.rocksdb..", List.of("io.hadron.storage.rocksdb..")),
                            // The harness plays voters of the cluster controller.
                            Map.entry(
                                    "org.apache.ratis..",
                                    List.of("io.hadron.raft..", "io.hadron.harness.cluster")),
                            Map.entry(
                                    "io.netty..",
                                    List.of(
                                            "io.hadron.server.network..",
                                            "io.hadron.server.peer..",
                                            "io.hadron.server.admin..",
                                            "io.hadron.server.tls..",
                                            "io.hadron.server.nodekey",
                                            "io.hadron.server.kafka",
                                            "io.hadron.kafka",
                                            "io.hadron.kafka.net",
                                            "io.hadron.worker.http",
                                            "io.hadron.client.internal..")),
                            // Outside the listener, only programs that are clients of Kafka.
                            Map.entry(
                                    "org.apache.kafka..",
                                    List.of(
                                            "io.hadron.kafka..",
                                            "io.hadron.kafkaplugin",
                                            "io.hadron.links.kafka",
                                            "io.hadron.links.survey",
                                            "io.hadron.cli.demo.kafka",
                                            "io.hadron.bench.cost.work",
                                            "io.hadron.bench.kafka",
                                            "io.hadron.harness..")),
                            Map.entry(
                                    "com.rabbitmq..",
                                    List.of("io.hadron.rabbitmq", "io.hadron.bench.rabbitmq")),
                            Map.entry(
                                    "com.nimbusds..",
                                    List.of("io.hadron.server.oidc", "io.hadron.server.registry")),
                            Map.entry(
                                    "org.bouncycastle..",
                                    List.of(
                                            "io.hadron.server.auth..",
                                            "io.hadron.server.certs",
                                            "io.hadron.server.nodekey")),
                            Map.entry("org.apache.avro..", List.of("io.hadron.operations.decode")),
                            Map.entry("com.squareup..", List.of("io.hadron.operations.decode")),
                            Map.entry("com.cronutils..", List.of("io.hadron.ddl")),
                            Map.entry("org.snakeyaml..", List.of("io.hadron.ddl..")),
                            Map.entry("com.github.luben..", List.of("io.hadron.proto..")),
                            Map.entry("net.jpountz..", List.of("io.hadron.proto..")),
                            Map.entry("org.xerial..", List.of("io.hadron.proto..")),
                            Map.entry(
                                    "io.micrometer..",
                                    List.of(
                                            "io.hadron.server..",
                                            "io.hadron.client.observe",
                                            "io.hadron.spring")),
                            Map.entry(
                                    "io.opentelemetry..",
                                    List.of("io.hadron.client.observe", "io.hadron.spring")),
                            Map.entry(
                                    "com.fasterxml..",
                                    List.of(
                                            "io.hadron.cli..",
                                            "io.hadron.gateway..",
                                            "io.hadron.operations..",
                                            "io.hadron.worker..",
                                            "io.hadron.harness.scenario",
                                            "io.hadron.harness.money",
                                            "io.hadron.pluginfixtures",
                                            "io.hadron.bench..")),
                            Map.entry("org.openjdk.jmh..", List.of("io.hadron.bench..")),
                            Map.entry(
                                    "org.testcontainers..",
                                    List.of("io.hadron.harness.cluster.."))));

    private Sights() {}
}
