package io.hadron.operations.backup.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.client.internal.admin.BackupSurvey.ChosenStream;
import io.hadron.client.internal.progress.StateAnswer;
import io.hadron.client.internal.progress.StateSession;
import io.hadron.client.internal.progress.StateSession.Step;
import io.hadron.client.internal.progress.StateTransfers;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Attachment;
import io.hadron.operations.backup.format.AttachmentWriter;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.inspect.StatusLines;
import io.hadron.proto.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Streams the state of pipelines into the point that is being written. The sessions outlast a cut
 * that is repeated, which then adds only the changes.
 */
final class PointStates implements AutoCloseable {
    /** Each read may bring 1 MiB. */
    private static final int READS_AT_ONCE = 24;

    private record Key(long pipeline, long group, long term) {}

    private static final class Copy {
        final ObjectRef pipeline;
        final StateSession session;
        final AttachmentWriter pages;
        StateAnswer.@Nullable Summary held;
        boolean hasMore;
        int largestBytes;

        Copy(ObjectRef pipeline, StateSession session, AttachmentWriter pages) {
            this.pipeline = pipeline;
            this.session = session;
            this.pages = pages;
        }

        StateAnswer.Summary summary() {
            return Objects.requireNonNull(held);
        }
    }

    private final StateTransfers source;
    private final PointWriter writer;
    private final StatusLines status;
    private final Map<Key, Copy> copies = new LinkedHashMap<>();
    private final Map<ObjectRef, String> forbidden = new LinkedHashMap<>();
    private boolean holding;

    PointStates(Call call, PointWriter writer, StatusLines status) {
        this.source = ClientTools.of(call.admin()).pipelineStates();
        this.writer = writer;
        this.status = status;
    }

    /** Reads the present state of the survey's pipelines, so that a hold has little to freeze. */
    void catchUp(BackupSurvey survey) {
        if (Coverage.formatAt(survey.featureLevel()) == 1) {
            return;
        }
        Map<Key, Copy> outdated = new HashMap<>(copies);
        for (ChosenStream stream : survey.streams()) {
            for (BackupSurvey.Pipeline pipeline : stream.pipelines()) {
                ObjectRef ref =
                        new ObjectRef(
                                "Pipeline",
                                stream.name().substring(0, stream.name().indexOf('/')),
                                pipeline.name());
                for (int index = 0;
                        index < stream.groups().size() && !forbidden.containsKey(ref);
                        index++) {
                    long group = stream.groups().get(index);
                    Key key = new Key(pipeline.id(), group, survey.leader(group).term());
                    if (outdated.remove(key) == null) {
                        copies.put(
                                key,
                                new Copy(
                                        ref,
                                        new StateSession(
                                                survey.leader(group).node(),
                                                group,
                                                pipeline.name()),
                                        writer.attach(
                                                new Attachment.Subject(
                                                        Attachment.Kind.PIPELINE,
                                                        new PartitionKey(stream.id(), index),
                                                        pipeline.name()))));
                    }
                }
            }
        }
        drop(outdated.values());
        read(true);
    }

    /**
     * Fixes the state, and stops the outputs. Reports the terms in which the leaders have answered.
     */
    void hold(BiConsumer<Long, Long> terms) {
        holding = true;
        step(
                copies.values(),
                Step.HOLD,
                false,
                (copy, answer) -> {
                    copy.held = answer.summary();
                    answer.terms().forEach(terms);
                });
    }

    /** Ends the hold, if there is one. Fails if it has expired. */
    void release() {
        if (holding) {
            holding = false;
            step(copies.values(), Step.RELEASE, false, (_, _) -> {});
        }
    }

    /** Reads the rest of the state that the hold has fixed. */
    void readRest() {
        read(false);
    }

    private void read(boolean mayLeaveOut) {
        if (copies.isEmpty()) {
            return;
        }
        LongConsumer shown = status.step("Copying the state of pipelines", -1);
        copies.values().forEach(copy -> copy.hasMore = true);
        while (true) {
            List<Copy> next =
                    copies.values().stream()
                            .filter(copy -> copy.hasMore)
                            .limit(READS_AT_ONCE)
                            .toList();
            if (next.isEmpty()) {
                return;
            }
            step(
                    next,
                    Step.READ,
                    mayLeaveOut,
                    (copy, answer) -> {
                        copy.hasMore = answer.more();
                        if (answer.data().hasRemaining()) {
                            copy.largestBytes =
                                    Math.max(copy.largestBytes, largeBytes(copy, answer));
                            copy.pages.add(answer.data());
                            shown.accept(answer.data().remaining());
                        }
                    });
        }
    }

    private static int largeBytes(Copy copy, StateAnswer answer) {
        try {
            return CopyPage.decode(answer.data()).largeBytes();
        } catch (MalformedConsumerDataException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "the state of " + copy.pipeline + " cannot be saved: " + e.getMessage(),
                    "repeat the command with the cluster's version of Hadron",
                    e);
        }
    }

    /** Takes all good answers before it throws, since no page comes twice. */
    private void step(
            Collection<Copy> asked,
            Step step,
            boolean mayLeaveOut,
            BiConsumer<Copy, StateAnswer> then) {
        Map<StateSession, StateAnswer> answers = source.step(sessions(asked), step);
        Set<Copy> broken = new HashSet<>();
        HadronException first = null;
        for (Copy copy : asked) {
            StateAnswer answer = Objects.requireNonNull(answers.get(copy.session));
            HadronException failure = answer.failure();
            if (failure == null) {
                then.accept(copy, answer);
            } else if (mayLeaveOut
                    && (failure.code() == ErrorCode.FORBIDDEN
                            || failure.code() == ErrorCode.STORAGE_DAMAGED)) {
                forbidden.put(copy.pipeline, failure.fault().message());
            } else {
                first = first == null ? failure : first;
                // A hold that was refused or has expired leaves its session whole.
                if (step == Step.READ
                        || !answer.fromLeader()
                        || failure.code() == ErrorCode.UNKNOWN_CHANNEL) {
                    broken.add(copy);
                }
            }
        }
        if (first != null || !forbidden.isEmpty()) {
            drop(
                    copies.values().stream()
                            .filter(copy ->
                                    broken.contains(copy) || forbidden.containsKey(copy.pipeline))
                            .toList());
        }
        if (first != null) {
            throw first;
        }
    }

    /** A session that misses its end expires by itself. */
    private void drop(Collection<Copy> unwanted) {
        if (!unwanted.isEmpty()) {
            List<StateSession> sessions = sessions(unwanted);
            copies.values().removeAll(Set.copyOf(unwanted));
            var _ = source.step(sessions, Step.CLOSE);
        }
    }

    private static List<StateSession> sessions(Collection<Copy> copies) {
        return copies.stream().map(copy -> copy.session).toList();
    }

    /** Returns the pipelines whose state is damaged or forbidden, each with its refusal. */
    Map<ObjectRef, String> forbidden() {
        return forbidden;
    }

    /** Returns the pipelines whose instances the point lacks, each with the reason. */
    Map<ObjectRef, String> lacking() {
        Map<ObjectRef, String> all = new LinkedHashMap<>(forbidden);
        copies.values().stream()
                .filter(copy -> copy.summary().uncopied())
                .forEach(copy -> all.put(copy.pipeline, "its link has not copied it yet"));
        return all;
    }

    /** Returns the pipelines that a saved revision calls. */
    Set<ObjectRef> callees() {
        Set<ObjectRef> callees = new LinkedHashSet<>();
        for (Copy copy : copies.values()) {
            copy.summary()
                    .callees()
                    .forEach(name ->
                            callees.add(
                                    new ObjectRef("Pipeline", copy.pipeline.namespace(), name)));
        }
        return callees;
    }

    Set<ObjectRef> paused() {
        return copies.values().stream()
                .filter(copy -> copy.summary().paused())
                .map(copy -> copy.pipeline)
                .collect(Collectors.toSet());
    }

    long openInstances() {
        return copies.values().stream().mapToLong(copy -> copy.summary().open()).sum();
    }

    List<Attachment> saved() {
        return copies.values().stream()
                .map(copy ->
                        copy.pages.describe(
                                facts(copy.summary()).put("largestBytes", copy.largestBytes)))
                .toList();
    }

    private static ObjectNode facts(StateAnswer.Summary summary) {
        ObjectNode facts =
                Json.object()
                        .put("open", summary.open())
                        .put("unplaced", summary.unplaced())
                        .put("heapBytes", summary.heapBytes());
        summary.streams().forEach(facts.putArray("streams")::add);
        if (!summary.callees().isEmpty()) {
            summary.callees().forEach(facts.putArray("callees")::add);
        }
        return facts;
    }

    @Override
    public void close() {
        drop(copies.values());
    }
}
