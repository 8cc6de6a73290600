package io.hadron.gateway.caller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.gateway.TestNode;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.Grant;
import io.hadron.server.gateway.Refusal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClientPoolTest {
    private final AtomicLong now = new AtomicLong();
    @AutoClose private final ClientPool pool = new ClientPool(now::get);
    private final List<String> opened = new ArrayList<>();
    private final List<String> closed = new CopyOnWriteArrayList<>();
    private final AtomicBoolean revoked = new AtomicBoolean();

    private record FakeGrant(String caller, AtomicBoolean revoked) implements Grant {
        @Override
        public boolean isAnonymous() {
            return false;
        }

        @Override
        public @Nullable Refusal lapse() {
            return revoked.get() ? new Refusal(ErrorCode.UNAUTHORIZED, "revoked", "") : null;
        }
    }

    private Caller lease(String caller, String token, String host) {
        return pool.lease(
                new ClientPool.Key(token, host, false),
                host,
                new FakeGrant(caller, revoked),
                address -> {
                    opened.add(address);
                    // The pool calls nothing but close.
                    return (HadronClient)
                            Proxy.newProxyInstance(
                                    getClass().getClassLoader(),
                                    new Class<?>[] {HadronClient.class},
                                    (_, _, _) -> closed.add(token));
                });
    }

    private void pass(long seconds) {
        now.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        pool.sweep();
    }

    @Test
    void aClientClosesAfterItsPartsAndSixtyIdleSeconds() {
        Caller request = lease("ann", "t", "a");
        request.part(AutoCloseable.class, _ -> () -> closed.add("part"));
        Caller ticket = request.retain();
        request.close();
        request.close();
        pass(600);
        ticket.close();
        pass(59);
        lease("ann", "t", "a").close();
        assertThat(opened).hasSize(1);
        pass(60);
        TestNode.until(() -> closed.equals(List.of("part", "t")));
    }

    @Test
    void aRevocationReachesOpenLeasesAtTheNextSweep() {
        CompletableFuture<HadronException> told = new CompletableFuture<>();
        try (Caller stream = lease("ann", "t", "a")) {
            stream.onEnd(told::complete);
            revoked.set(true);
            assertThatThrownBy(stream::check).isInstanceOf(HadronException.Unauthorized.class);
            pool.sweep();
            assertThat(told).succeedsWithin(TestNode.PATIENCE);
            assertThat(pool.find(new ClientPool.Key("t", "a", false))).isNull();
        }
        TestNode.until(() -> closed.contains("t"));
    }

    @Test
    void onlyIdleClientsMakeRoom() {
        List<Caller> busy =
                IntStream.range(0, 256).mapToObj(i -> lease("c" + i, "t" + i, "a")).toList();
        assertThatThrownBy(() -> lease("new", "new", "a")).hasMessageContaining("256 credentials");
        busy.get(7).close();
        pass(1);
        busy.get(3).close();
        lease("new", "new", "a").close();
        TestNode.until(() -> closed.equals(List.of("t7")));
        busy.forEach(Caller::close);
    }

    @Test
    void theSessionsOfOneUserLeaveRoomForOthers() {
        List<Caller> busy =
                IntStream.range(0, 64).mapToObj(i -> lease("ann", "s" + i, "a")).toList();
        assertThatThrownBy(() -> lease("ann", "more", "a")).hasMessageContaining("of this caller");
        lease("ci", "t", "a").close();
        busy.forEach(Caller::close);
    }

    @Test
    void aFleetWithOneTokenNeedsFewClients() {
        IntStream.range(0, 500).forEach(i -> lease("ci", "t", "host" + i).close());
        assertThat(opened)
                .hasSize(9)
                .startsWith("host0")
                .endsWith("host7", ClientPool.SEVERAL_ADDRESSES);
    }
}
