package io.hadron.harness.scenario;

import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.harness.cluster.Cluster;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.money.Bookkeeping;
import io.hadron.harness.money.JavaWorker;
import io.hadron.harness.money.Services;
import io.hadron.harness.money.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cluster of three nodes on which the shop can open and close. */
final class ShopSite implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    final String name;
    final Cluster cluster;
    final HadronClient client;
    private final Path folder;
    private @Nullable HadronClient staff;
    private @Nullable Publisher input;

    ShopSite(Trial trial, String name) throws Exception {
        this.name = name;
        folder = trial.work().resolve(name).toAbsolutePath();
        Path links = Files.createDirectories(folder.resolve("links"));
        cluster =
                trial.furtherCluster(
                        name,
                        ClusterOptions.direct(3).with("HADRON_LINKS_DIRECTORY", links.toString()));
        client = cluster.contact().builder().name("harness").requestTimeout(PATIENCE).connect();
    }

    void apply(String documents) {
        client.admin().apply(ChangeSet.of("shop.yaml", documents));
    }

    /** Runs a command, which must succeed. */
    void hadron(String... words) throws IOException, InterruptedException {
        new Operator(cluster, folder).hadron(0, words);
    }

    /** Replaces the shop's objects here by copies that follow another site. */
    void follow(ShopSite source) throws IOException, InterruptedException {
        String token = source.cluster.contact().token();
        if (token != null) {
            Path credentials = Files.createDirectories(folder.resolve("links/" + source.name));
            Files.writeString(credentials.resolve("token"), token);
            Files.write(
                    credentials.resolve("ca.pem"),
                    Files.readAllBytes(source.cluster.secrets().certificates().authority()));
        }
        apply(
                "{kind: Link, metadata: {name: %s}, spec: {url: '%s'%s}}"
                        .formatted(
                                source.name,
                                source.cluster.url(),
                                token == null ? "" : ", credentials: " + source.name));
        hadron(
                "link",
                "mirror",
                source.name,
                "shop/*",
                "--groups",
                "--pipelines",
                "--allow-data-loss",
                "--yes");
    }

    void awaitCopyOf(ShopSite source) throws IOException, InterruptedException {
        hadron("wait", "Link/" + source.name, "--for", "caught-up", "--timeout", "2m");
    }

    /** Returns the pipelines that were running already. */
    List<String> resumePipelines() throws InterruptedException {
        PipelineAdmin pipelines = client.admin().pipelines();
        List<String> running = new ArrayList<>();
        for (String name : Bookkeeping.PIPELINES) {
            if (!Stage.await(PATIENCE, () -> pipelines.describe(name).paused())) {
                running.add(name);
            }
            pipelines.resume(name);
        }
        return running;
    }

    void startClients(Services services) {
        staff = new JavaWorker(name, services).start(cluster.contact());
        Bookkeeping.work(staff, services.ledger());
        input =
                staff.publisher(
                        Shop.INPUT, PublisherOptions.defaults().withDeliveryTimeout(PATIENCE));
    }

    Publisher input() {
        return Objects.requireNonNull(input);
    }

    void stopClients() {
        if (staff != null) {
            staff.close();
            staff = null;
        }
    }

    ClusterView view() {
        return new ClusterView(cluster, client);
    }

    void awaitWhole() throws InterruptedException {
        if (!Stage.await(PATIENCE, view()::isWhole)) {
            throw new IllegalStateException("V1: " + name + " is not whole: " + view().troubles());
        }
    }

    /** Waits until each open instance waits for an event or is parked, and all outputs are read. */
    void awaitIdle() throws InterruptedException {
        for (String pipeline : Bookkeeping.PIPELINES) {
            new PipelineWatch(cluster, client, pipeline, PATIENCE)
                    .await(
                            "V1: " + pipeline + " does not come to rest",
                            now -> now.lag() + now.unplaced() + now.instances().running() == 0);
        }
    }

    @Override
    public void close() throws InterruptedException {
        stopClients();
        client.close();
        cluster.close();
    }
}
