package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.StartAt;
import io.hadron.client.TlsOptions;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.PromoteCalls;
import io.hadron.operations.Json;
import io.hadron.operations.link.Mirroring;
import io.hadron.operations.link.Promotion;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FollowingSinkTest {
    private static final String READER =
            "allow: [{namespace: default, consume: [%s], view: ['*']}]";

    @TempDir Path folder;

    /**
     * Unless it may read all streams, the link gets the sink's progress, but not its parked
     * records.
     */
    @Test
    void theProgressWaitsForTheParkedRecords() throws IOException {
        CertificateFolder certs = new CertificateFolder(folder);
        certs.create(List.of("127.0.0.1"), List.of());
        try (Site source =
                        new Site(
                                1,
                                "security.mode=required",
                                "listen.tls.certificate=" + certs.nodeCertificate("127.0.0.1"),
                                "listen.tls.key=" + certs.nodeKey("127.0.0.1"));
                Site target = new Site(1)) {
            link(source, target, certs);
            source.apply("Stream", "orders", "");
            source.apply("Stream", "receipts", "");
            source.apply("Connector", "charge", "sink: bank, input: orders, output: receipts");
            source.publish("orders", "a");
            source.admin().seek(sink(source).group(), StartAt.latest(), SeekOptions.defaults());
            Mirroring.apply(
                    target,
                    new Mirroring.Order("eu", List.of("orders"), "default", false, false, false),
                    false,
                    _ -> {});

            Site.eventually(() -> dryRun(target).contains("it waits for the mirror"));
            assertThat(target.admin().group(sink(target).group()).lag()).isOne();
            source.apply("Role", "link", READER.formatted("'*'"));
            Site.eventually(() -> dryRun(target).contains("\"mayLose\":false"));
            assertThat(target.admin().group(sink(target).group()).lag()).isZero();

            assertThatThrownBy(() -> dryRun(target, "default/orders"))
                    .hasMessageContaining("separated from default/receipts");
            var input =
                    new PromoteCalls.Checked(
                            target.admin().get("Stream", "default", "orders").getFirst().id(),
                            0,
                            List.of());
            assertThatThrownBy(() ->
                            ClientTools.of(target.admin())
                                    .promotions()
                                    .promote(List.of(input), true))
                    .hasMessageContaining("separated from default/receipts");
            assertThatThrownBy(() ->
                            target.apply(
                                    "Connector",
                                    "other",
                                    "sink: bank, input: orders, mirror: {link: us, id: 1}"))
                    .hasMessageContaining("no mirror of the link us");
        }
    }

    private static void link(Site source, Site target, CertificateFolder certs) throws IOException {
        Path token = source.data(1).resolve("admin-token");
        Site.until(() -> Files.exists(token));
        source.connect(
                HadronClient.builder(source.url())
                        .tokenFile(token)
                        .tls(TlsOptions.defaults().withAuthorities(certs.authority())));
        source.apply("Role", "link", READER.formatted("orders, receipts"));
        Path own = Files.createDirectories(target.folder.resolve("links/eu"));
        Files.writeString(
                own.resolve("token"),
                source.admin().access().createToken("us", List.of("link")).secret());
        Files.copy(certs.authority(), own.resolve("ca.pem"));
        target.apply(
                "Link",
                "eu",
                "url: 'hadron+tls://127.0.0.1:" + source.port(1) + "', credentials: eu");
    }

    private static String dryRun(Site site, String... streams) {
        return Json.compact(
                Promotion.run(
                                site,
                                new Promotion.Order("eu", List.of(streams), false, true),
                                _ -> {})
                        .json());
    }

    private static Document sink(Site site) {
        return Documents.of(site.admin().get("Connector", "default", "charge").getFirst());
    }
}
