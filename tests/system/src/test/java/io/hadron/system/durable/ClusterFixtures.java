package io.hadron.system.durable;

import static io.hadron.system.durable.Scene.patiently;
import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.client.HadronClient;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls.Probe;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** The metadata, and the state of copies. */
final class ClusterFixtures {

    private ClusterFixtures() {}

    private static Fate keptIf(boolean present) {
        return present ? Fate.KEPT : Fate.LOCAL;
    }

    static Callable<Fate> roles(User user) {
        user.apply("Role", "$", "allow: [{namespace: default, consume: [orders]}]");
        return () -> keptIf(user.has("role") && user.run("get role $").contains("orders"));
    }

    static Callable<Fate> users(User user) {
        user.admin().access().createUser(user.name, "a long password", List.of("viewer"));
        String token = user.admin().access().createToken(user.name, List.of("viewer")).secret();
        return () -> {
            if (user.admin().access().users().isEmpty()) {
                return Fate.LOCAL;
            }
            user.admin().access().login(user.name, "a long password");
            try (HadronClient holder = user.scene.node.connect(token)) {
                assertThat(holder.admin().access().whoAmI().toString()).contains(user.name);
            }
            return Fate.KEPT;
        };
    }

    static Callable<Fate> settings(User user) {
        user.apply("Stream", "$", "retention: {time: 1d}");
        user.laterChange = () -> user.apply("Stream", "$", "partitions: 2, retention: {time: 9d}");
        return () -> {
            assertThat(user.admin().offsets(user.name, StartAt.first())).hasSize(2);
            return user.run("get stream $").contains("9d")
                    ? Fate.KEPT
                    : user.named("default/$.*retention|retention.*default/$");
        };
    }

    static Callable<Fate> branches(User user) {
        CliRun run =
                Scene.attempt(
                        user.scene.node,
                        "apply -f - --branch main --revision 7 --keep",
                        user.own("{kind: Stream, metadata: {name: $}}"));
        assertThat(run.code()).as(run.toString()).isZero();
        return () ->
                keptIf(
                        user.admin().get("Stream", "default", user.name).getFirst().branchRevision()
                                == 7);
    }

    /** The mirror copies a stream of its own cluster, and is cut off from it during the hazard. */
    static Callable<Fate> mirrors(User user) throws IOException {
        user.stream();
        user.publish("a");
        user.apply("Link", "$", "url: '" + user.scene.node.url() + "'");
        user.apply(
                "Stream",
                "$-copy",
                "mirror: {link: $, stream: default/$}"
                        + (user.scene.hazard == Hazard.COMPACTION
                                ? ", retention: {compact: true}"
                                : ""));
        until(() -> user.values("$-copy").contains("a"));
        ServerSocket silent =
                user.scene.closing(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
        user.apply("Link", "$", "url: 'hadron://127.0.0.1:" + silent.getLocalPort() + "'");
        until(() -> !row(user).state().equals("copying"));
        user.publish("b");
        return () -> {
            if (!user.has("link")) {
                return Fate.LOCAL;
            }
            if (!user.run("get stream $-copy").contains("\"link\"")) {
                return user.named("$-copy was a mirror");
            }
            user.apply("Link", "$", "url: '" + user.scene.node.url() + "'");
            user.publish("new");
            if (!user.values("$").contains("b")) {
                patiently()
                        .until(
                                () -> row(user),
                                row -> row.lostOffsets() > 0 || row.state().equals("stale"));
                return Fate.REPORTED;
            }
            until(() -> user.values("$-copy").equals(List.of("a", "b", "new")));
            return Fate.KEPT;
        };
    }

    private static MirrorRow row(User user) {
        return ClientTools.of(user.admin())
                .links()
                .status("", List.of(user.own("$-copy")), Probe.LAST_SEEN)
                .getFirst();
    }

    static Callable<Fate> backupChains(User user) {
        user.stream();
        user.publish("a");
        Path folder = user.scene.first.folder.resolve(user.name);
        String save = user.own("backup run --stream $ ") + folder;
        user.laterChange =
                () -> {
                    user.run(save);
                    user.publish("b");
                };
        return () -> {
            user.publish("new");
            CliRun next = Scene.attempt(user.scene.node, save, "");
            if (next.code() != 0) {
                assertThat(next.err()).contains("cluster");
                user.run(save + "-new");
                return Fate.AFRESH;
            }
            user.run("backup restore " + folder + " --stream $ --as $-back --replicas 1");
            assertThat(user.values("$-back")).isEqualTo(user.values("$"));
            if (next.err().contains("copied anew")) {
                return Fate.AFRESH;
            }
            return next.err().contains("lost to retention") ? Fate.REPORTED : Fate.KEPT;
        };
    }

    static Callable<Fate> cluster(User user) {
        String id = user.admin().status().clusterId();
        return () -> keptIf(user.admin().status().clusterId().equals(id));
    }
}
