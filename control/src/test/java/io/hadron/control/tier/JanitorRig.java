package io.hadron.control.tier;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierToken;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A bucket, the real metadata machine with one tiered stream, and requests that run on demand. */
final class JanitorRig {
    static final UUID CLUSTER = new UUID(1, 1);
    static final String IDENTITY = CLUSTER + "/identity";
    private static final ObjectRef STREAM = ObjectRef.parse("Stream/default/clicks");

    final Queue<Runnable> requests = new ArrayDeque<>();
    final List<Runnable> timers = new ArrayList<>();
    final MemoryBucket bucket = new MemoryBucket(requests::add);
    final TierIdentity identity = identityOn(bucket);
    final ControlGroup group;
    final String folder;
    MetadataState state = MetadataState.genesis();
    boolean controllerAway;
    long nowMs = 1_000;
    private long drawn;

    JanitorRig() {
        var profile =
                new NodeProfile(
                        "host:1",
                        "",
                        "",
                        new TreeMap<>(Map.of(NodeProfile.TIER, "true")),
                        new NodeVersions("", FeatureLevel.NEWEST, 1));
        apply(new MetadataCommand.NodeStarted(CLUSTER, new NodeId(1), profile, CLUSTER, 1, 1, 1));
        apply(new MetadataCommand.RaiseLevel(CLUSTER, FeatureLevel.NEWEST, 1));
        var spec =
                StreamSpec.standard()
                        .withRetention(
                                Retention.UNLIMITED.withLocal(
                                        new LocalRetention(Duration.ofHours(1), null)));
        var document = new DesiredObject(STREAM.qualified(), Labels.NONE, spec, Origin.NONE);
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", List.of(document), ChangeSet.Options.NONE), 1));
        group = state.controlGroups().iterator().next();
        folder = TierUse.folder(state, group);
        for (int round = 1; !state.tierToken().allowsDeletions(); round++) {
            apply(new TierCommand.SetToken(round, round));
        }
    }

    void deleteStream() {
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.deletion(
                                "",
                                List.of(STREAM),
                                ChangeSet.Options.NONE.allowing(List.of(STREAM))),
                        2));
    }

    private MetadataOutcome apply(MetadataCommand command) {
        var step = MetadataMachine.apply(state, state.version() + 1, command);
        state = step.state();
        return step.outcome();
    }

    CompletionStage<SubmitResult> submit(MetadataCommand command) {
        return CompletableFuture.supplyAsync(
                () ->
                        controllerAway
                                ? new SubmitResult.Unknown("no answer")
                                : new SubmitResult.Done(apply(command)),
                requests::add);
    }

    NodeTier.Host host() {
        return new NodeTier.Host(
                () -> state,
                this::submit,
                (_, action) -> timers.add(action),
                () -> Instant.ofEpochMilli(nowMs),
                () -> ++drawn,
                requests::add);
    }

    /** Does what {@code hadron tier claim} does, and ends the probation. */
    void takeOver() {
        long number = TierToken.claimAfter(state.tierToken().number());
        do {
            apply(new TierCommand.SetToken(number++, 1));
        } while (!state.tierToken().allowsDeletions());
    }

    TierOwner owner() {
        return new TierOwner(bucket, identity, host(), TierSettings.Times.DEFAULT);
    }

    TierIdentity identityOn(TierBucket files) {
        return new TierIdentity(files, () -> state, this::submit, () -> new UUID(9, ++drawn));
    }

    /** Returns the problem, or null. */
    String claim() {
        List<String> answers = new ArrayList<>();
        identity.claim(answers::add);
        run();
        return answers.getFirst();
    }

    String pack(long end) {
        return file(new PackName(end, 1, ++drawn).in(folder));
    }

    String file(String name) {
        bucket.files.put(name, new byte[1]);
        return name;
    }

    void run() {
        while (!requests.isEmpty()) {
            requests.remove().run();
        }
    }

    /** Ends the present pauses, and runs what follows. */
    void later() {
        run();
        requests.addAll(timers);
        timers.clear();
        run();
    }
}
