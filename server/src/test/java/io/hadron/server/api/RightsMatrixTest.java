package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.rights.Holder;
import io.hadron.fixtures.rights.RightsMatrix;
import io.hadron.proto.frame.Method;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Policy;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.tables.AllOperations;
import io.hadron.server.auth.SecuredNode;
import io.hadron.server.session.RecordingFeed;
import java.lang.reflect.Field;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the matrix of rights against a node, and shows that it finds missing checks. */
@Tag("slow")
@Timeout(600)
class RightsMatrixTest {
    /** Their handlers ask the connection again, so the bug must give them one that allows all. */
    private static final List<String> CHECKED_TWICE = List.of("FETCH", "APPLY");

    private static final ApiConnection OPEN = Shop.api().connect(RecordingFeed.CALLER);
    private static SecuredNode node;
    private static RightsMatrix matrix;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        node = SecuredNode.start(data);
        matrix = RightsMatrix.prepare(Socket::new, "127.0.0.1:" + node.port(), node.adminToken());
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @Test
    void everyMethodKeepsToEveryRightInTwoNamespaces() throws Exception {
        assertThat(String.join("\n", matrix.run())).isEmpty();
        assertThat(matrix.requests()).isGreaterThan(4_000);
    }

    @Test
    void aMethodWithoutARowFails() throws Exception {
        assertThat(matrix.run(holder("none"), Set.of(Method.CLOSE)))
                .containsExactly("CLOSE has no row in matrix.txt");
    }

    @Test
    void aMissingCheckOfAnyMethodIsFound() throws Exception {
        List<String> unnoticed = new ArrayList<>();
        for (Operation<?> operation : AllOperations.ROWS) {
            Set<Method> method = Set.of(Method.valueOf(operation.name()));
            try (AutoCloseable _ = withoutCheck(operation)) {
                // Only a password lacks the rights of every caller.
                if (matrix.run(holder("none"), method).isEmpty()
                        && matrix.run(holder("password"), method).isEmpty()) {
                    unnoticed.add(operation.name());
                }
            }
        }

        assertThat(unnoticed).as("all callers may log in").containsExactly("LOGIN");
    }

    @ParameterizedTest
    @CsvSource({
        "METADATA, none, shows a hidden name",
        "GET, none, tells hidden from absent",
        "GROUP_LIST, none, shows a hidden name",
        "PIPELINE_FIND, none, shows a hidden name",
        "PLAN, manage, shows a hidden name",
        "DELETE, manage, shows a hidden name",
        "EXPLAIN, view, shows contents",
        "DESCRIBE, view, shows contents",
        "GROUP_DESCRIBE, view, shows contents",
        "PIPELINE_INSTANCES, view, shows contents"
    })
    void aMissingFilterIsFound(Method method, String holder, String violation) throws Exception {
        var operation =
                (Operation.Unary<?, ?>)
                        AllOperations.ROWS.stream()
                                .filter(row -> row.name().equals(method.name()))
                                .findAny()
                                .orElseThrow();

        try (AutoCloseable _ = plant(operation, "steps", unfiltered(operation.steps))) {
            assertThat(matrix.run(holder(holder), Set.of(method)))
                    .anyMatch(text -> text.contains(violation));
        }
    }

    private static Holder holder(String name) {
        return matrix.holders().stream()
                .filter(holder -> holder.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private static AutoCloseable withoutCheck(Operation<?> operation)
            throws ReflectiveOperationException {
        return switch (operation) {
            case Operation.Unary<?, ?> unary ->
                    plant(
                            unary,
                            "steps",
                            needingNothing(unary.steps, CHECKED_TWICE.contains(unary.name())));
            case Operation.Streaming<?, ?, ?> streaming ->
                    plant(streaming, "steps", needingNothing(streaming.steps));
        };
    }

    private static <Q, R, A> Operation.Steps<Q, R, A> needingNothing(
            Operation.Steps<Q, R, A> steps, boolean twice) {
        Operation.Handler<Api, R, A> unchecked =
                (api, call) ->
                        steps.handler()
                                .handle(
                                        api,
                                        new Call<>(
                                                OPEN,
                                                call.guard(),
                                                call.request(),
                                                call.input(),
                                                call.reply()));
        return new Operation.Steps<>(
                needingNothing(steps.check()), twice ? unchecked : steps.handler());
    }

    private static <Q, R, A, P> Operation.Opening<Q, R, A, P> needingNothing(
            Operation.Opening<Q, R, A, P> steps) {
        return new Operation.Opening<>(needingNothing(steps.check()), steps.opener());
    }

    private static <Q, R> Operation.Check<Q, R> needingNothing(Operation.Check<Q, R> check) {
        return new Operation.Check<>(
                check.reading(), _ -> Needs.cluster(Right.LOGIN), check.subject());
    }

    private static <Q, R, A> Operation.Steps<Q, R, A> unfiltered(Operation.Steps<Q, R, A> steps) {
        return new Operation.Steps<>(
                steps.check(),
                (api, call) -> {
                    Guard blind = call.guard().with(call.caller(), Policy.OPEN);
                    steps.handler()
                            .handle(
                                    api,
                                    new Call<>(
                                            call.connection(),
                                            blind,
                                            call.request(),
                                            call.input(),
                                            call.reply()));
                });
    }

    /** Changes a row of the node's own table, until the result is closed. */
    private static AutoCloseable plant(Operation<?> row, String name, Object bug)
            throws ReflectiveOperationException {
        Field field = row.getClass().getDeclaredField(name);
        field.setAccessible(true);
        Object sound = field.get(row);
        field.set(row, bug);
        return () -> field.set(row, sound);
    }
}
