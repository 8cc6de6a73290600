package io.hadron.operations.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.SecurityStatus;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.util.function.Supplier;

/** Shows the way of a cluster from open to secured. */
public final class Securing {
    private Securing() {}

    public static ObjectNode status(Call call) {
        SecurityStatus status = ask(call.admin()::security);
        return json(status).put("next", SecuringStep.next(status));
    }

    /** Lets nodes start in weaker modes again. */
    public static ObjectNode undo(Call call) {
        return json(ask(call.admin()::undoSecured)).put("next", SecuringStep.AFTER_UNDO);
    }

    private static SecurityStatus ask(Supplier<SecurityStatus> question) {
        try {
            return question.get();
        } catch (HadronException.Defect e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw OperationFailure.failed(
                    "the answering node is too old for security modes", SecuringStep.UPGRADE);
        }
    }

    private static ObjectNode json(SecurityStatus status) {
        ObjectNode result =
                Json.object().put("secured", status.secured()).put("detailed", status.detailed());
        ArrayNode nodes = result.putArray("nodes");
        ArrayNode warnings = result.putArray("warnings");
        ArrayNode callers = result.putArray("wouldRefuse");
        for (SecurityStatus.Node node : status.nodes()) {
            nodes.addObject()
                    .put("node", node.id())
                    .put("mode", node.mode())
                    .put("tls", node.tls())
                    .put("silence", node.silence());
            node.warnings()
                    .forEach(warning ->
                            warnings.addObject()
                                    .put("node", node.id())
                                    .put("text", warning.text())
                                    .put("advice", warning.advice()));
            node.callers().forEach(caller -> callers.add(json(node, caller)));
        }
        result.put(
                "wouldRefuseOmitted",
                status.nodes().stream().mapToLong(SecurityStatus.Node::callersOmitted).sum());
        ArrayNode anonymous = result.putArray("madeAnonymously");
        for (SecurityStatus.Credential made : status.anonymous()) {
            ObjectNode row =
                    anonymous
                            .addObject()
                            .put("id", made.id())
                            .put("created", made.created().toString());
            ClusterJson.texts(row.putArray("roles"), made.roles());
        }
        return result.put("madeAnonymouslyOmitted", status.anonymousOmitted());
    }

    private static ObjectNode json(SecurityStatus.Node node, SecurityStatus.Caller caller) {
        return Json.object()
                .put("node", node.id())
                .put("caller", caller.id())
                .put("client", caller.client())
                .put("host", caller.host())
                .put("operation", caller.operation())
                .put("reason", caller.reason())
                .put("count", caller.count())
                .put("agoMs", caller.ago().toMillis())
                .put("connected", caller.connected());
    }
}
