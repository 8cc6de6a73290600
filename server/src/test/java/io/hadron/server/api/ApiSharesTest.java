package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Caller;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Identity;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.wire.WhoAmIRequest;
import io.hadron.server.api.credential.AccessOperations;
import io.hadron.server.fixture.InProcessBroker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ApiSharesTest {
    private final Api api = Shop.api();
    private final CompletableFuture<WhoAmIRequest> decoded = new CompletableFuture<>();

    @Test
    @DisplayName("requests about objects and status")
    void slowRequestsOfOneTeamLeaveThreadsForOthers() {
        List<CompletableFuture<String>> lab = new ArrayList<>();
        for (int token = 0; token < Api.MAX_WAITING; token++) {
            lab.add(ask("lab" + token, "lab"));
        }
        var others = List.of(ask("shop", "shop"), ask("root", "admin"));
        List<String> refusals =
                lab.stream()
                        .filter(CompletableFuture::isDone)
                        .map(CompletableFuture::join)
                        .toList();
        decoded.complete(WhoAmIRequest.getDefaultInstance());
        assertThat(refusals)
                .hasSize(32)
                .allMatch(text -> text.startsWith("role lab holds its fair share"));
        others.forEach(answer ->
                assertThat(answer).succeedsWithin(InProcessBroker.PATIENCE).isEqualTo("served"));
        InProcessBroker.until(() -> api.waiting.used() == 0);
    }

    private CompletableFuture<String> ask(String token, String role) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        Input<WhoAmIRequest> slow =
                new Input<>() {
                    @Override
                    public WhoAmIRequest message() {
                        return decoded.join();
                    }

                    @Override
                    public Payload payload() {
                        return new HeapPayload(ByteBuffer.allocate(0));
                    }

                    @Override
                    public void release() {}
                };
        api.connect(new Caller(1, "test", "127.0.0.1:1", Identity.token(token, List.of(role))))
                .call(
                        AccessOperations.WHO_AM_I,
                        slow,
                        Reply.of(
                                _ -> answer.complete("served"),
                                failure -> answer.complete(failure.getMessage())));
        return answer;
    }
}
