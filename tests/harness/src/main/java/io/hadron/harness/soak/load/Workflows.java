package io.hadron.harness.soak.load;

import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.money.Audit;
import io.hadron.harness.money.Casualties;
import io.hadron.harness.money.Customers;
import io.hadron.harness.money.HttpApi;
import io.hadron.harness.money.Services;
import io.hadron.harness.money.Shop;
import io.hadron.harness.money.Staff;
import io.hadron.harness.scenario.PipelineWatch;
import io.hadron.harness.scenario.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The shop, with Java and HTTP workers. Each epoch has a ledger of its own, and all share one
 * pipeline.
 */
final class Workflows implements Load {
    private static final int WAVE = 4;
    private static final Duration WAVE_TIME = Duration.ofSeconds(4);

    private final Site site;
    private final HttpApi http;
    private final Repeater shopping;
    private Services services = new Services();
    private Casualties casualties = new Casualties();
    private @Nullable Customers customers;
    private @Nullable Staff staff;
    private int earlierOrders;

    Workflows(Site site) throws Exception {
        this.site = site;
        http = HttpApi.of(site.cluster());
        shopping = new Repeater(site, name());
        site.register(List.of(Shop.INPUT, "shop/payments", "shop/shipments", "shop/refunds"));
    }

    @Override
    public String name() {
        return "workflows";
    }

    @Override
    public void begin(Epoch epoch) throws Exception {
        // The first epoch begins on the old build, which is safe only with written options.
        String documents = epoch.number() == 1 ? Shop.carefulDocuments() : Shop.documents();
        // With the defaults, the history and the ids of triggers would grow for hours.
        site.apply(with(with(documents, "history: 100"), "dedupe: 10m"));
        services = new Services();
        casualties = new Casualties();
        var next = new Customers(site.client(), services.ledger(), epoch.seed(), earlierOrders);
        customers = next;
        staff = new Staff(site.cluster(), http, services, site.folder("shop"));
        staff.fill();
        shopping.start(
                Duration.ZERO,
                () -> {
                    next.begin(WAVE, WAVE_TIME);
                    next.await();
                });
    }

    private Staff staff() {
        return Objects.requireNonNull(staff);
    }

    private static String with(String documents, String field) {
        return documents.replaceFirst("( +)input: orders", "$0\n$1" + field);
    }

    @Override
    public long progress() {
        return services.ledger().totals().shipments();
    }

    @Override
    public List<Fault> faults() {
        return List.of(new Fault("kill -9 of a stage worker", this::killWorker));
    }

    private String killWorker(Random random) throws Exception {
        Staff.Kind kind = random.nextBoolean() ? Staff.Kind.JAVA : Staff.Kind.HTTP;
        Stage.await(Duration.ofSeconds(15), () -> staff().isCalling(kind));
        staff().kill(kind, casualties);
        staff().fill();
        return kind.name();
    }

    @Override
    public void beforeKill() {
        casualties.nodeKilled(Instant.now());
    }

    @Override
    public void stop() throws Exception {
        shopping.stop();
        try (Customers last = Objects.requireNonNull(customers)) {
            last.begin(0, Duration.ofMillis(1)); // sends the postponed events
            last.await();
        }
    }

    @Override
    public long judge() throws Exception {
        var watch = new PipelineWatch(site.cluster(), site.client(), Shop.PIPELINE, Site.PATIENCE);
        var audit = new Audit(site.client(), services, casualties);
        watch.awaitRest();
        site.report(name(), audit.breaches());
        site.log().throwIfFailed();
        audit.resolveParked(http);
        PipelineInfo.Instances end = watch.awaitRest();
        site.report(name(), audit.breaches());
        site.report(name(), audit.imbalances(end, earlierOrders));
        site.report(name(), staff().problems());
        staff().close();
        int orders = services.ledger().totals().orders();
        earlierOrders += orders;
        return orders;
    }

    @Override
    public void finish() {
        http.close();
    }
}
