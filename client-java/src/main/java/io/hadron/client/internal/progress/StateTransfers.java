package io.hadron.client.internal.progress;

import com.google.protobuf.ByteString;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.StateExportRequest;
import io.hadron.proto.wire.StateExportResponse;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstallRequest;
import io.hadron.proto.wire.StateInstallResponse;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Exports and installs the state of pipelines. All calls block. */
public final class StateTransfers {
    /** The pages of one request must fit into a frame's header. */
    private static final int READS_PER_REQUEST = 6;

    private static final int STEPS_PER_REQUEST = 2_000;

    /** A frozen node must not use up the whole request timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** One session of installs, whose number is random. */
    public record Target(String stream, int partition, String pipeline, long session) {}

    private final Lane lane;

    public StateTransfers(Lane lane) {
        this.lane = lane;
    }

    /**
     * Takes one step in all sessions side by side, with one attempt. Each read may take 1 MiB of
     * the heap.
     */
    public Map<StateSession, StateAnswer> step(
            Collection<StateSession> sessions, StateSession.Step step) {
        int most = step == StateSession.Step.READ ? READS_PER_REQUEST : STEPS_PER_REQUEST;
        Map<StateSession, StateAnswer> answers = new LinkedHashMap<>();
        return await(() -> {
            List<CompletableFuture<?>> asked = new ArrayList<>();
            for (List<StateSession> led :
                    sessions.stream()
                            .collect(Collectors.groupingBy(session -> session.leader))
                            .values()) {
                for (int from = 0; from < led.size(); from += most) {
                    asked.add(
                            ask(
                                    led.subList(from, Math.min(led.size(), from + most)),
                                    step,
                                    answers));
                }
            }
            return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> answers);
        });
    }

    private CompletableFuture<?> ask(
            List<StateSession> sessions,
            StateSession.Step step,
            Map<StateSession, StateAnswer> answers) {
        List<StateQuestion> questions =
                sessions.stream().map(session -> session.next(step)).toList();
        return send(sessions.get(0).leader, questions)
                .handle((pages, failure) -> {
                    for (int i = 0; i < sessions.size(); i++) {
                        answers.put(
                                sessions.get(i),
                                failure == null
                                        ? StateAnswer.of(questions.get(i).getGroup(), pages.get(i))
                                        : StateAnswer.failed(Calls.errorOf(failure)));
                    }
                    return answers;
                });
    }

    private CompletableFuture<List<StatePage>> send(String node, List<StateQuestion> questions) {
        StateExportRequest request =
                StateExportRequest.newBuilder().addAllQuestions(questions).build();
        return lane.node(node)
                .thenCompose(connection ->
                        Calls.send(
                                connection,
                                Method.STATE_EXPORT,
                                request,
                                StateExportResponse.parser(),
                                TIMEOUT))
                .thenApply(StateExportResponse::getPagesList);
    }

    /**
     * Installs one page, with retries. A new leader does not know the session, and answers
     * UNKNOWN_CHANNEL.
     *
     * @return the number of open instances, if the page has ended a round
     */
    public OptionalLong install(Target target, long page, ByteBuffer data) {
        StateInstall install =
                StateInstall.newBuilder()
                        .setName(target.pipeline())
                        .setSession(target.session())
                        .setCall(page)
                        .setData(ByteString.copyFrom(data.duplicate()))
                        .build();
        var call =
                new Lane.LeaderCall<>(
                        Method.STATE_INSTALL,
                        StreamName.parse(target.stream()),
                        target.partition(),
                        StateInstallResponse.parser());
        StateInstalled result =
                await(() ->
                                lane.callLeader(
                                        call,
                                        group ->
                                                StateInstallRequest.newBuilder()
                                                        .addInstalls(
                                                                install.toBuilder().setGroup(group))
                                                        .build()))
                        .getResults(0);
        if (result.hasFailure()) {
            throw Failures.of(result.getFailure());
        }
        return result.getComplete() ? OptionalLong.of(result.getOpen()) : OptionalLong.empty();
    }

    private <T> T await(Supplier<CompletableFuture<T>> action) {
        lane.refuseOnClientThread("a call for the state of a pipeline");
        return Calls.await(
                CompletableFuture.supplyAsync(action, lane.loop()).thenCompose(done -> done));
    }
}
