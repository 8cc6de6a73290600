package io.hadron.system.durable;

import static io.hadron.system.durable.Scene.patiently;
import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.survival.Hazard;
import io.hadron.operations.schema.ObjectFacts;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.node.ControllerRecovery;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The ways in which a hazard comes, with the operator's steps from the guides. */
enum Play {
    RESTORE(Hazard.BACKUP),
    PLANNED_PROMOTION(Hazard.LINK),
    FORCED_PROMOTION(Hazard.LINK),
    FORCED_RECOVERY(Hazard.RECOVERY),
    RETENTION(Hazard.RETENTION),
    COMPACTION(Hazard.COMPACTION),
    TIER(Hazard.TIER);

    final Hazard hazard;

    Play(Hazard hazard) {
        this.hazard = hazard;
    }

    /** Makes the first copy. */
    void prepare(Scene scene) {
        if (hazard == Hazard.BACKUP) {
            save(scene);
        } else if (hazard == Hazard.LINK) {
            scene.standby().apply("Link", "east", "url: '" + scene.node.url() + "'");
            scene.node
                    .client()
                    .admin()
                    .get("Account", "", "")
                    .forEach(account ->
                            scene.standby()
                                    .client()
                                    .admin()
                                    .apply(ChangeSet.of("account", account.yaml())));
            scene.report =
                    Scene.run(
                            scene.standby(),
                            "link mirror east default/* --groups --pipelines --connectors -o table");
        }
    }

    private static Path save(Scene scene) {
        Path backup = scene.first.folder.resolve("backup");
        Scene.run(scene.node, "backup run " + backup + " --with-access");
        return backup;
    }

    void strike(Scene scene, Runnable lateWork) throws Exception {
        switch (this) {
            case RESTORE -> restore(scene, lateWork);
            case PLANNED_PROMOTION -> promote(scene);
            case FORCED_PROMOTION -> promoteByForce(scene, lateWork);
            case FORCED_RECOVERY -> recover(scene, lateWork);
            case RETENTION -> erase(scene, "retention: {time: 1s, unfinished: delete}", "");
            case COMPACTION -> {
                scene.exposed.keySet().forEach(name -> deleteKeys(new User(scene, name)));
                erase(scene, User.COMPACTED, "retention: {compact: true}");
            }
            case TIER -> {
                moveToTier(scene);
                // After a restart, no cache has the records.
                scene.stopWorker();
                scene.node.stop();
                scene.node.restart();
                scene.startWorker();
            }
        }
    }

    static void moveToTier(Scene scene) {
        retain(scene, "retention: {local: {time: 1s}}");
        scene.exposed.keySet().forEach(name -> new User(scene, name).awaitTiered());
    }

    private static void restore(Scene scene, Runnable lateWork) {
        Path backup = save(scene);
        List<ObjectRef> running = running(scene);
        lateWork.run();
        scene.stopWorker();
        scene.node.stop();
        takeOver(scene, scene.standby(), "backup restore " + backup + " --with-access");
        resume(scene, running);
    }

    /** Returns the pipelines and schedules that no operator has paused. */
    private static List<ObjectRef> running(Scene scene) {
        Admin admin = scene.node.client().admin();
        return Stream.concat(
                        admin.get("Pipeline", "default", "").stream()
                                .filter(each ->
                                        !admin.pipelines().describe(each.ref().name()).paused()),
                        admin.get("Schedule", "default", "").stream()
                                .filter(each -> !ObjectFacts.of(each).paused()))
                .map(ObjectInfo::ref)
                .toList();
    }

    /** Runs the commands that the report names. */
    private static void resume(Scene scene, List<ObjectRef> objects) {
        for (ObjectRef object : objects) {
            String command =
                    object.kind().toLowerCase(Locale.ROOT) + " resume default/" + object.name();
            assertThat(scene.report).contains("hadron " + command);
            Scene.run(scene.node, command);
        }
    }

    private static InProcessNode caughtUp(Scene scene) {
        InProcessNode standby = scene.standby();
        scene.stopWorker();
        // The dry run copies all progress, and fails while a promotion would lose anything.
        patiently().untilAsserted(() -> Scene.run(standby, "link promote east --dry-run"));
        scene.report = String.join("\n", scene.report, Scene.run(standby, "link status -o table"));
        return standby;
    }

    private static void promote(Scene scene) {
        InProcessNode standby = caughtUp(scene);
        takeOver(scene, standby, "link promote east --yes");
        scene.first.stop(1);
    }

    private static void promoteByForce(Scene scene, Runnable lateWork) {
        InProcessNode standby = caughtUp(scene);
        List<ObjectRef> running = running(scene);
        standby.stop();
        scene.startWorker();
        lateWork.run();
        scene.stopWorker();
        scene.node.stop();
        standby.restart();
        takeOver(scene, standby, "link promote east --accept-loss --yes");
        resume(scene, running);
    }

    private static void recover(Scene scene, Runnable lateWork) throws Exception {
        InProcessNode survivor = scene.first.node(3);
        until(() -> scene.node.client().admin().status().groups().underReplicated() == 0);
        List<ObjectRef> running =
                running(scene).stream().filter(each -> each.kind().equals("Pipeline")).toList();
        survivor.stop();
        lateWork.run();
        scene.stopWorker();
        scene.first.onEachNode(scene.first::stop);
        ControllerRecovery.run(survivor.config(), Set.of(1, 2), "fire");
        survivor.restart();
        takeOver(
                scene,
                survivor,
                "cluster recover --all-lost --leader 3 --accept-loss --yes --reason fire");
        resume(scene, running);
    }

    private static void takeOver(Scene scene, InProcessNode next, String command) {
        scene.report = String.join("\n", scene.report, Scene.run(next, command + " -o table"));
        scene.node = next;
        scene.startWorker();
    }

    private static void deleteKeys(User user) {
        Set<String> keys = new LinkedHashSet<>(user.records("$").findValuesAsText("key"));
        if (!keys.isEmpty()) {
            keys.add(User.LAST_KEY);
        }
        for (String key : keys) {
            user.post("/streams/default/$/records?delete=true&key=" + key, "");
        }
    }

    /** The streams get their old retention back, so that the users' next records stay. */
    private static void erase(Scene scene, String hasty, String usual) {
        retain(scene, hasty);
        for (String name : scene.exposed.keySet()) {
            patiently()
                    .untilAsserted(() -> assertThat(new User(scene, name).records("$")).isEmpty());
        }
        retain(scene, usual);
    }

    private static void retain(Scene scene, String retention) {
        if (scene.exposed.isEmpty()) {
            return;
        }
        StringBuilder command = new StringBuilder("apply -f -");
        StringJoiner documents = new StringJoiner("\n---\n");
        scene.exposed.forEach((name, spec) -> {
            command.append(" --allow-data-loss Stream/default/").append(name);
            documents.add(
                    "{kind: Stream, metadata: {name: %s}, spec: {%s}}"
                            .formatted(name, spec + retention));
        });
        CliRun run = Scene.attempt(scene.node, command.toString(), documents.toString());
        assertThat(run.code()).as(run.toString()).isZero();
    }
}
