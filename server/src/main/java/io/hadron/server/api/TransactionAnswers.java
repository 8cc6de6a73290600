package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.transaction.TransactionController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxListRequest;
import io.hadron.proto.wire.TxListResponse;
import io.hadron.proto.wire.TxPrepareResponse;
import io.hadron.proto.wire.TxQuestion;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.function.BiConsumer;

/**
 * Answers the requests about transactions that need no channel. They block, so they run on virtual
 * threads.
 */
record TransactionAnswers(PartitionLookup lookup, SystemStreamCreator system) {
    /** Creates the system stream unless it exists, and waits a while for its leaders. */
    TxPrepareResponse prepare() throws RequestFailure, InterruptedException {
        system.createTransactions();
        return TxPrepareResponse.getDefaultInstance();
    }

    TxListResponse list(TxListRequest request) throws RequestFailure, InterruptedException {
        return ask(
                lookup.transactions(request.getGroup()),
                (desk, reply) -> reply.answer(desk.list()));
    }

    TxInfo describe(TxQuestion question) throws RequestFailure, InterruptedException {
        return ask(controllerOf(question), (desk, reply) -> desk.describe(question.getId(), reply));
    }

    /**
     * Asking for the outcome rolls an open transaction back, so it is for its owner and operators.
     */
    TxInfo status(TxQuestion question, Checkpoint checkpoint)
            throws RequestFailure, InterruptedException {
        long id = question.getId();
        Needs foreign = new Needs.On(Right.CLUSTER_OPERATE, new Target.Transaction(id));
        String asker = checkpoint.caller().identity().id();
        return ask(
                controllerOf(question),
                (desk, reply) -> {
                    Caller owner = desk.ownerOfOpen(id);
                    // The owner of one of Kafka's transactions ends it through that protocol.
                    boolean own =
                            !TransactionIds.isKafka(id)
                                    && (owner == null || owner.identity().id().equals(asker));
                    Failure refusal =
                            own
                                    ? null
                                    : checkpoint.refusal(
                                            DataOperations.TX_STATUS.name(),
                                            foreign,
                                            _ -> subject(question));
                    if (refusal == null) {
                        desk.settle(
                                id,
                                "its outcome was asked for while it was open",
                                own
                                        ? reply
                                        : checkpoint.asChange(
                                                DataOperations.TX_STATUS,
                                                subject(question),
                                                reply));
                    } else {
                        reply.fail(refusal);
                    }
                });
    }

    TxInfo abort(TxQuestion question) throws RequestFailure, InterruptedException {
        TxInfo info =
                ask(
                        controllerOf(question),
                        (desk, reply) ->
                                desk.settle(question.getId(), "an operator aborted it", reply));
        if (info.getState() != TxInfo.State.ROLLED_BACK) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.TRANSACTION_ENDED,
                                    "transaction "
                                            + TransactionIds.text(question.getId())
                                            + (info.getState() == TxInfo.State.FORGOTTEN
                                                    ? " ended long ago"
                                                    : " is committed")
                                            + ", so it cannot be aborted")
                            .setAdvice("List the open ones: hadron tx list")
                            .build());
        }
        return info;
    }

    private TransactionController controllerOf(TxQuestion question) throws RequestFailure {
        TransactionController controller = lookup.transactions(question.getGroup());
        long first = TransactionIds.first(controller.partition().place().index());
        if (question.getId() < first
                || TransactionIds.first(TransactionIds.controller(question.getId())) != first) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "the id does not belong to " + controller.partition().place());
        }
        return controller;
    }

    private static <T> T ask(
            TransactionController controller, BiConsumer<TransactionDesk, Reply<T>> question)
            throws RequestFailure, InterruptedException {
        return ShardCalls.await(ShardCalls.askDesk(controller, question));
    }

    static AuditSubject subject(TxQuestion question) {
        return AuditSubject.of("Transaction/" + TransactionIds.text(question.getId()), "");
    }
}
