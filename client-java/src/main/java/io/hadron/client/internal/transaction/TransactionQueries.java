package io.hadron.client.internal.transaction;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.client.admin.TransactionList;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxListRequest;
import io.hadron.proto.wire.TxListResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Asks the controllers about transactions of any process. Thread-safe. */
public record TransactionQueries(Lane lane) {
    /** A list is needed most while nodes are down, so it does not wait long for any controller. */
    private static final Duration PARTIAL_AFTER = Duration.ofSeconds(3);

    public CompletableFuture<TransactionOutcome> outcomeOf(String id) {
        return ask(Method.TX_STATUS, id).thenApply(TransactionQueries::outcome);
    }

    public CompletableFuture<TransactionInfo> describe(String id) {
        return ask(Method.TX_DESCRIBE, id).thenApply(TransactionQueries::info);
    }

    public CompletableFuture<TransactionInfo> abort(String id) {
        return ask(Method.TX_ABORT, id).thenApply(TransactionQueries::info);
    }

    private CompletableFuture<TxInfo> ask(Method method, String id) {
        OptionalLong parsed = TransactionIds.parse(id);
        if (parsed.isEmpty()) {
            return CompletableFuture.failedFuture(
                    HadronException.of(
                            Fault.of(
                                            ErrorCode.INVALID_NAME,
                                            "\"" + id + "\" is not a transaction id")
                                    .withAdvice(
                                            "Ids look like 2-0000004f1c; see hadron tx list.")));
        }
        return Transactions.onLoop(
                lane, () -> new Controllers(lane).ask(method, parsed.getAsLong()));
    }

    public CompletableFuture<TransactionList> list() {
        MetadataRequest request =
                MetadataRequest.newBuilder().addStreams(TransactionIds.STREAM).build();
        return Transactions.onLoop(
                lane,
                () ->
                        lane.call(Method.METADATA, request, MetadataResponse.parser())
                                .thenCompose(this::listAll));
    }

    private CompletableFuture<TransactionList> listAll(MetadataResponse metadata) {
        int controllers =
                metadata.getStreamsCount() == 0 ? 0 : metadata.getStreams(0).getPartitionsCount();
        List<TxListResponse> answers = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        CompletableFuture<?>[] all = new CompletableFuture<?>[controllers];
        for (int i = 0; i < controllers; i++) {
            int index = i;
            all[i] =
                    lane.retrying(
                                    "asking transaction controller " + i,
                                    PARTIAL_AFTER,
                                    () -> listOne(index))
                            .thenApply(answers::add)
                            .exceptionally(
                                    failure -> unanswered.add(reasonOf(Calls.errorOf(failure))));
        }
        return CompletableFuture.allOf(all).thenApply(done -> joined(answers, unanswered));
    }

    /** A refusal fails the whole list. */
    private static String reasonOf(HadronException error) {
        if (error instanceof HadronException.Unauthorized) {
            throw error;
        }
        return error.fault().message();
    }

    private static TransactionList joined(List<TxListResponse> answers, List<String> unanswered) {
        return new TransactionList(
                answers.stream()
                        .flatMap(answer -> answer.getTransactionsList().stream())
                        .map(TransactionQueries::info)
                        .sorted(Comparator.comparing(TransactionInfo::age).reversed())
                        .toList(),
                answers.stream().mapToLong(TxListResponse::getOmitted).sum(),
                unanswered);
    }

    private CompletableFuture<TxListResponse> listOne(int index) {
        return lane.route(Controllers.STREAM, index)
                .thenCompose(to ->
                        Calls.send(
                                to.connection(),
                                Method.TX_LIST,
                                TxListRequest.newBuilder().setGroup(to.group()).build(),
                                TxListResponse.parser(),
                                PARTIAL_AFTER))
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        lane.doubt(Controllers.STREAM, index, Calls.errorOf(failure));
                    }
                });
    }

    /**
     * Returns the outcome in an answer to TX_STATUS. An unexpected state claims neither a commit
     * nor a rollback.
     */
    static TransactionOutcome outcome(TxInfo info) {
        return switch (info.getState()) {
            case COMMITTING, COMMITTED -> TransactionOutcome.COMMITTED;
            case ROLLED_BACK -> TransactionOutcome.ROLLED_BACK;
            case FORGOTTEN, OPEN, DECIDING, UNRECOGNIZED -> TransactionOutcome.FORGOTTEN;
        };
    }

    private static TransactionInfo info(TxInfo info) {
        return new TransactionInfo(
                TransactionIds.text(info.getId()),
                TransactionInfo.Phase.valueOf(info.getState().name()),
                Duration.ofMillis(info.getAgeMs()),
                info.getClient(),
                info.getRecords(),
                info.getAcks(),
                info.getParticipantsList(),
                info.getWaitsFor());
    }
}
