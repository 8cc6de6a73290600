package io.hadron.server.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Payload;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.DescribeRequest;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.ObjectRef;
import io.hadron.proto.wire.ScheduleRequest;
import io.hadron.server.api.Api;
import io.hadron.server.api.DataOperations;
import io.hadron.server.api.Operation;
import io.hadron.server.api.Shop;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.node.NodeAdminOperations;
import io.hadron.server.api.tables.AllOperations;
import io.hadron.server.session.RecordingSession;
import io.hadron.server.session.Request;
import io.hadron.server.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DispatcherTest {
    private final Api api = Shop.api();
    private final Dispatcher dispatcher = new Dispatcher(api);
    private final RecordingSession session = new RecordingSession();

    @Test
    void takesExactlyOneRowForEachMethod() {
        List<Operation<?>> twice = new ArrayList<>(AllOperations.ROWS);
        twice.add(NodeAdminOperations.AUDIT);
        assertThatThrownBy(() -> Dispatcher.byMethod(twice)).hasMessageContaining("AUDIT");

        List<Operation<?>> lacking = new ArrayList<>(AllOperations.ROWS);
        lacking.remove(DataOperations.FETCH);
        assertThatThrownBy(() -> Dispatcher.byMethod(lacking)).hasMessageContaining("FETCH");
    }

    @ParameterizedTest
    @EnumSource(names = "CLOSE", mode = EnumSource.Mode.EXCLUDE)
    void everyMethodPassesTheCheck(Method method) throws Exception {
        List<Caller> asked = new CopyOnWriteArrayList<>();
        api.enforce((caller, _, _) -> {
            asked.add(caller);
            return false;
        });
        dispatcher.admit(session, Hello.getDefaultInstance()).join();
        BareRequest request = new BareRequest(session, method, new CompletableFuture<>());

        dispatcher.handle(request);

        assertThat(session.failed.get(1, TimeUnit.MINUTES).getMessage())
                .matches("anonymous (lacks|has|is) .*|this node has no (partition|Pipeline) .*");
        assertThat(asked)
                .containsOnly(
                        new Caller(session.id(), session.clientName(), session.remoteAddress()));
        assertThat(request.released.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void everyChannelButAWatchCountsTowardsTheLimit() {
        assertThat(Method.values())
                .filteredOn(dispatcher::opensChannel)
                .contains(
                        Method.READ_OPEN,
                        Method.COPY_OPEN,
                        Method.SUBSCRIBE,
                        Method.TX_OPEN,
                        Method.STAGE_OPEN,
                        Method.TOPIC_OPEN)
                .doesNotContain(Method.WATCH_METADATA, Method.FETCH, Method.CLOSE);
    }

    /** Clients pace themselves by the method, and do not see the rows. */
    @Test
    void rowsAndClientsAgreeOnThePublishQuota() {
        Dispatcher.byMethod(AllOperations.ROWS)
                .forEach((method, row) ->
                        assertThat(row.has(Operation.Trait.PUBLISHES))
                                .as(row.name())
                                .isEqualTo(method.waitsForQuota()));
    }

    @Test
    void aLargeBatchIsCheckedBeforeItTakesMemory() {
        long orders = Shop.partition("orders", 0);
        dispatcher.admit(session, Hello.getDefaultInstance()).join();
        assertThat(dispatcher.judgeLarge(session, orders, 1_000)).isNull();

        api.enforce((_, right, _) -> right != Right.PUBLISH);
        assertThat(dispatcher.judgeLarge(session, orders, 1_000)).isNotNull();
    }

    /** The smallest request that gets as far as the check. */
    private record BareRequest(Session session, Method method, CompletableFuture<Boolean> released)
            implements Request {
        private static final ScheduleRequest SCHEDULE =
                ScheduleRequest.newBuilder().setName("shop/nightly").build();
        private static final DescribeRequest DESCRIBE =
                DescribeRequest.newBuilder()
                        .setObject(ObjectRef.newBuilder().setKind("Namespace").setName("shop"))
                        .build();

        @Override
        public long correlation() {
            return 1;
        }

        @Override
        public int headerBytes() {
            return 0;
        }

        @Override
        public <M extends MessageLite> M header(Parser<M> parser) {
            try {
                return parser.parseFrom(
                        method == Method.DESCRIBE
                                ? DESCRIBE.toByteArray()
                                : parser.equals(ScheduleRequest.parser())
                                        ? SCHEDULE.toByteArray()
                                        : new byte[0]);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public Payload payload() {
            throw new IllegalStateException("the handler has run");
        }

        @Override
        public void release() {
            released.complete(true);
        }
    }
}
