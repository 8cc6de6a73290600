package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.TokenInfo;
import io.hadron.proto.WarningCause;
import io.hadron.proto.wire.AnonymousCredential;
import io.hadron.proto.wire.NodeSecurity;
import io.hadron.proto.wire.SecurityResponse;
import io.hadron.proto.wire.SettingWarning;
import io.hadron.proto.wire.ToleratedCaller;
import io.hadron.server.api.access.WouldRefuse;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.SchemaWireCodec;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.SecurityFit;
import io.hadron.server.config.SecurityWarning;
import io.hadron.server.config.ServerConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects the state of security from all nodes. On virtual threads. */
record SecureAnswers(
        ServerConfig config, Api.Node node, ControllerCommands commands, FreshMetadata metadata) {

    private static final Duration PATIENCE = Duration.ofSeconds(4);
    private static final Duration STALE = Duration.ofMinutes(1);
    private static final int MAX_CALLERS = 200;
    private static final int MAX_CREDENTIALS = 1_000;

    /** Needs no majority: an operator must also see a cluster whose modes do not fit. */
    SecurityResponse status(Api api, boolean detailed) throws InterruptedException {
        return describe(api, api.handlers.metadata.get(), detailed);
    }

    SecurityResponse undo(Api api) throws RequestFailure, InterruptedException {
        AccessView access = metadata.fresh().access();
        if (access.required()
                && commands.send(new AccessCommand.UndoRequired(access.requiredVersion()))
                        instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        // This node may not have applied the command yet.
        return status(api, true).toBuilder().setSecured(false).build();
    }

    private SecurityResponse describe(Api api, MetadataView view, boolean detailed)
            throws InterruptedException {
        SecurityResponse.Builder response =
                SecurityResponse.newBuilder()
                        .setAvailable(view.featureLevel() >= FeatureLevel.ACCESS)
                        .setSecured(view.access().required())
                        .setDetailed(detailed);
        for (NodeSecurity one : askAll(api, view)) {
            response.addNodes(
                    detailed ? one : one.toBuilder().clearCallers().clearCallersOmitted().build());
        }
        if (detailed) {
            List<AnonymousCredential> all = anonymous(view.access());
            int shown = Math.min(all.size(), MAX_CREDENTIALS);
            response.addAllAnonymous(all.subList(0, shown)).setAnonymousOmitted(all.size() - shown);
        }
        return response.build();
    }

    private List<NodeSecurity> askAll(Api api, MetadataView view) throws InterruptedException {
        List<NodeInfo> members =
                view.nodes().stream().filter(member -> member.session() > 0).toList();
        List<Callable<NodeSecurity>> questions = new ArrayList<>();
        members.forEach(member ->
                questions.add(() -> member.id().equals(node.self()) ? own(api) : ask(member)));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<NodeSecurity>> answers =
                    threads.invokeAll(questions, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            return IntStream.range(0, members.size())
                    .mapToObj(i -> read(answers.get(i), members.get(i), view))
                    .toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private NodeSecurity ask(NodeInfo member) throws IOException {
        if (member.profile().versions().level() < FeatureLevel.ACCESS) {
            throw new IOException("it runs an older version");
        }
        return node.cluster().security(member);
    }

    private static NodeSecurity read(
            Future<NodeSecurity> answer, NodeInfo member, MetadataView view) {
        if (answer.state() == Future.State.SUCCESS) {
            return answer.resultNow();
        }
        String silence =
                answer.isCancelled()
                        ? "no answer within " + PATIENCE.toSeconds() + " s"
                        : Objects.requireNonNullElse(
                                answer.exceptionNow().getMessage(), "the connection was closed");
        return NodeSecurity.newBuilder()
                .setNode(member.id().value())
                .setMode(SecurityFit.registered(view, member.id()).word())
                .setSilence(member.profile().address() + ": " + silence)
                .build();
    }

    NodeSecurity own(Api api) {
        NodeSecurity.Builder own =
                NodeSecurity.newBuilder()
                        .setNode(node.self().value())
                        .setMode(config.security().mode().word())
                        .setTls(config.listen().tls().isSet());
        for (SecurityWarning warning : warnings(api)) {
            own.addWarnings(
                    SettingWarning.newBuilder()
                            .setCause(warning.cause().name())
                            .setIssuer(warning.issuer())
                            .setText(warning.text())
                            .setAdvice(warning.advice()));
        }
        own.addAllRisks(
                SetupRisks.of(
                        config,
                        api.handlers.metadata.get(),
                        node.self(),
                        node.cluster().clockError()));
        List<ToleratedCaller> callers = tolerated(api);
        int shown = Math.min(callers.size(), MAX_CALLERS);
        return own.addAllCallers(callers.subList(0, shown))
                .setCallersOmitted(callers.size() - shown + api.wouldRefuse().dropped())
                .build();
    }

    private List<SecurityWarning> warnings(Api api) {
        List<SecurityWarning> all = new ArrayList<>(SecurityWarning.of(config));
        long ageMs = api.admissions().confirmations().ageMs();
        boolean suspended = api.suspension() != null;
        // Other modes confirm their metadata only on demand.
        if (suspended
                || (config.security().mode() == SecurityMode.REQUIRED
                        && ageMs >= STALE.toMillis())) {
            all.addFirst(
                    new SecurityWarning(
                            "its tokens and roles were last confirmed "
                                    + ageMs / 1_000
                                    + " s ago; "
                                    + (suspended
                                            ? "it serves only operators (security.maxStale)"
                                            : "it may accept revoked tokens"),
                            "start or reconnect a majority of the cluster controller's voters; hadron cluster status names them"));
        }
        for (String trouble : node.cluster().certificateTroubles()) {
            all.add(
                    new SecurityWarning(
                            WarningCause.CERTIFICATE,
                            "",
                            trouble,
                            "replace the node's certificate files"));
        }
        int overdue = api.audit().overdue();
        if (overdue > 0) {
            all.add(
                    new SecurityWarning(
                            WarningCause.AUDIT_UNWRITTEN,
                            "",
                            SystemStreams.AUDIT + " cannot be written; waiting records: " + overdue,
                            "free disk space or start missing nodes; the node's log names the cause"));
        }
        all.addAll(api.admissions().issuerWarnings());
        return all;
    }

    /**
     * A subscription is checked once, so an old entry still matters while its connection is open.
     */
    private static List<ToleratedCaller> tolerated(Api api) {
        Map<List<String>, Long> oldestConnection = new HashMap<>();
        for (ApiConnection connection : api.connections()) {
            Caller caller = connection.caller();
            oldestConnection.merge(
                    List.of(caller.identity().id(), caller.name(), caller.host()),
                    caller.connection(),
                    Math::min);
        }
        long now = System.currentTimeMillis();
        List<ToleratedCaller> callers = new ArrayList<>();
        for (WouldRefuse.Entry entry : api.wouldRefuse().list()) {
            if (entry.client().equals(ClusterSight.NODE_CLIENT)) {
                continue; // a node in open: it will use the node key in mixed
            }
            Long oldest =
                    oldestConnection.get(List.of(entry.caller(), entry.client(), entry.host()));
            callers.add(
                    ToleratedCaller.newBuilder()
                            .setCaller(entry.caller())
                            .setClient(entry.client())
                            .setHost(entry.host())
                            .setOperation(entry.operation())
                            .setReason(entry.reason())
                            .setCount(entry.count())
                            .setAgoMs(Math.max(0, now - entry.lastMs()))
                            .setConnected(oldest != null && oldest <= entry.connection())
                            .build());
        }
        callers.sort(Comparator.comparing(caller -> !caller.getConnected()));
        return callers;
    }

    private static List<AnonymousCredential> anonymous(AccessView access) {
        long now = System.currentTimeMillis();
        return Stream.concat(
                        access.users().stream()
                                .filter(user -> user.createdBy().equals(TokenInfo.ANONYMOUS))
                                .map(user ->
                                        credential(
                                                Identity.user(user.name(), user.roles()),
                                                user.createdMs())),
                        access.tokens().stream()
                                .filter(token -> token.madeAnonymously() && !token.isExpired(now))
                                .map(token ->
                                        credential(
                                                Identity.token(token.name(), token.roles()),
                                                token.createdMs())))
                .toList();
    }

    private static AnonymousCredential credential(Identity identity, long createdMs) {
        return AnonymousCredential.newBuilder()
                .setId(identity.id())
                .addAllRoles(identity.roles())
                .setCreatedMs(createdMs)
                .build();
    }
}
