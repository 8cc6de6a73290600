package io.hadron.server.api;

import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceName;
import io.hadron.proto.wire.Change;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.JoinAnswer;
import io.hadron.proto.wire.JoinBody;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.JoinResponse;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.SubscribeRequest;
import io.hadron.proto.wire.UpgradeRequest;
import io.hadron.server.api.access.Guard;
import io.hadron.server.audit.AuditEvent;
import io.hadron.server.audit.AuditSink;
import io.hadron.server.audit.Orders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Turns the requests of all protocols into audit events. Any thread; never blocks. */
final class DoorAudit {
    /** A change set with more objects is recorded without the fields of most. */
    private static final int MAX_DETAILED = 200;

    /**
     * Every open console reads these. A record a minute for each would push changes out of the
     * trail.
     */
    private static final List<String> FIGURES = List.of("Stream/" + SystemStreams.METRICS);

    private final AuditSink sink;
    private final Supplier<MetadataView> metadata;

    DoorAudit(AuditSink sink, Supplier<MetadataView> metadata) {
        this.sink = sink;
        this.metadata = metadata;
    }

    /** Notes an allowed request. Its answer or failure must go to the returned reply. */
    <A> Reply<A> watch(
            Caller caller,
            Operation<?> operation,
            Object request,
            AuditSubject.Source source,
            Reply<A> reply) {
        if (operation.audited() == Audited.NOT || operation.audited() == Audited.READ) {
            opened(caller, operation, request, source);
            return reply;
        }
        if (DataOrders.movesHold(request, metadata.get())) {
            return reply;
        }
        AuditSubject subject = source.in(metadata.get());
        String method = operation.name();
        return new Reply<>() {
            @Override
            public void answer(A value, List<Payload> batches) {
                if (operation.audited() == Audited.LOGIN) {
                    sink.record(AuditEvent.login(caller, method));
                } else if (value instanceof ChangeResponse response) {
                    applied(caller, method, subject, response);
                } else if (value instanceof JoinResponse response
                        && request instanceof JoinRequest join) {
                    joined(caller, method, join, response);
                } else if (!(request instanceof UpgradeRequest upgrade && upgrade.getDryRun())) {
                    changed(caller, method, subject, null);
                }
                reply.answer(value, batches);
            }

            @Override
            public void fail(Failure failure) {
                if (operation.audited() == Audited.LOGIN) {
                    sink.record(AuditEvent.failedLogin(caller, method, failure));
                } else {
                    changed(caller, method, subject, failure);
                }
                reply.fail(failure);
            }
        };
    }

    /**
     * Notes an allowed request whose records are an order. Its answer or failure must go to the
     * returned reply.
     */
    <A> Reply<A> watchRecords(Guard guard, Object request, Input<?> input, Reply<A> reply) {
        DataOrders.Order order = DataOrders.cancellation(guard, request, input, metadata.get());
        return order == null ? reply : watch(guard.caller(), order, reply);
    }

    /** Notes an order within a request that is no change in itself. */
    <A> Reply<A> watch(Caller caller, DataOrders.Order order, Reply<A> reply) {
        return new Reply<>() {
            @Override
            public void answer(A value, List<Payload> batches) {
                // All ends of a job have one id, so a late one is left out.
                boolean late =
                        value instanceof ProduceResponse stored && stored.getLeftOutCount() > 0;
                sink.record(
                        new AuditEvent(
                                AuditEvent.Type.CHANGE,
                                caller,
                                order.method(),
                                order.subject().objects(),
                                late ? AuditEvent.UNCHANGED : AuditEvent.OK,
                                order.subject().detail()));
                reply.answer(value, batches);
            }

            @Override
            public void fail(Failure failure) {
                changed(caller, order.method(), order.subject(), failure);
                reply.fail(failure);
            }
        };
    }

    /** Notes an allowed request for a channel. */
    void opened(Caller caller, Operation<?> operation, Object request, AuditSubject.Source source) {
        if (operation.audited() == Audited.NOT) {
            return;
        }
        List<String> objects = source.in(metadata.get()).objects();
        DataOrders.Order order =
                request instanceof SubscribeRequest joining
                        ? DataOrders.of(joining, metadata.get())
                        : null;
        if (order != null) {
            changed(caller, order.method(), order.subject(), null);
        }
        if (!objects.equals(FIGURES)) {
            sink.record(AuditEvent.read(caller, operation.name(), objects));
        }
    }

    /**
     * Notes a missing right.
     *
     * @param enforced false if the request runs nevertheless
     */
    void refused(
            Caller caller,
            String method,
            AuditSubject.Source source,
            Failure failure,
            boolean enforced) {
        List<String> objects = source.in(metadata.get()).objects();
        sink.record(
                enforced
                        ? AuditEvent.refusal(caller, method, objects, failure)
                        : AuditEvent.wouldRefuse(caller, method, objects, failure));
    }

    private void changed(
            Caller caller, String method, AuditSubject subject, @Nullable Failure failure) {
        sink.record(
                AuditEvent.change(caller, method, subject.objects(), failure)
                        .withDetail(subject.detail())
                        .withOrder(subject.order()));
    }

    private void applied(
            Caller caller, String method, AuditSubject asked, ChangeResponse response) {
        List<Change> changes =
                response.getChangesList().stream()
                        .filter(change -> !change.getAction().equals("none"))
                        .toList();
        if (changes.isEmpty()) {
            sink.record(
                    new AuditEvent(
                            AuditEvent.Type.CHANGE,
                            caller,
                            method,
                            asked.objects(),
                            AuditEvent.UNCHANGED,
                            ""));
        } else {
            Map<String, List<String>> byAction = new TreeMap<>();
            for (Change change : changes) {
                if (changes.size() <= MAX_DETAILED || concernsSecurity(change)) {
                    detailed(caller, method, change);
                } else {
                    byAction.computeIfAbsent(change.getAction(), _ -> new ArrayList<>())
                            .add(name(change));
                }
            }
            byAction.forEach((action, names) ->
                    names.stream()
                            .gather(Gatherers.windowFixed(AuditEvent.MAX_OBJECTS))
                            .forEach(part -> summed(caller, method, action, part)));
        }
    }

    private void summed(Caller caller, String method, String action, List<String> objects) {
        String order = Orders.applied(objects.getFirst(), action, List.of());
        changed(caller, method, new AuditSubject(objects, action, order), null);
    }

    private static boolean concernsSecurity(Change change) {
        return Kind.of(change.getObject().getKind())
                        .filter(kind ->
                                kind.isClusterWide() || kind == Kind.PLUGIN || kind == Kind.ACCOUNT)
                        .isPresent()
                || change.getObject().getNamespace().equals(NamespaceName.SYSTEM.value());
    }

    /**
     * A long list must not push a grant out of the trail, so its text continues in further records.
     */
    private void detailed(Caller caller, String method, Change change) {
        String text = fields(change);
        String order = Orders.applied(name(change), change.getAction(), change.getFieldsList());
        int step = concernsSecurity(change) ? AuditEvent.MAX_DETAIL : text.length();
        for (int from = 0; from < text.length(); from += step) {
            String part = text.substring(from, Math.min(text.length(), from + step));
            changed(caller, method, new AuditSubject(List.of(name(change)), part, order), null);
        }
    }

    /** Most calls of JOIN only fetch a cookie, or ask for addresses. */
    private void joined(Caller caller, String method, JoinRequest request, JoinResponse response) {
        try {
            if (!response.getAnswer().isEmpty()
                    && !JoinBody.parseFrom(request.getBody()).getAsksSession()) {
                JoinAnswer answer = JoinAnswer.parseFrom(response.getAnswer());
                String step =
                        answer.getAdmitted() ? "admitted to the cluster controller" : "registered";
                changed(
                        caller,
                        method,
                        new AuditSubject(List.of("Node/" + answer.getNode()), step),
                        null);
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the handler has read the same bytes", e);
        }
    }

    private static String name(Change change) {
        var ref = change.getObject();
        return ref.getKind()
                + "/"
                + (ref.getNamespace().isEmpty() ? "" : ref.getNamespace() + "/")
                + ref.getName();
    }

    private static String fields(Change change) {
        StringBuilder text = new StringBuilder(change.getAction());
        for (var field : change.getFieldsList()) {
            text.append("; ").append(field.getField()).append(": ");
            text.append(field.getFrom().isEmpty() ? "" : field.getFrom() + " -> ")
                    .append(field.getTo().isEmpty() ? "(removed)" : field.getTo());
        }
        return text.toString();
    }
}
