package io.hadron.raft.transport;

import io.hadron.raft.ControllerTls;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/**
 * Ratis's gRPC transport with {@link PromptAppender} and {@link MemberAnswers}. Ratis loads this
 * class by its name.
 */
public final class PromptRpcType implements RpcType {
    private static final int HANDLERS = 8;

    /**
     * The parameters of this transport, for a node's server and for the connections that it dials.
     */
    public static Parameters parameters(@Nullable ControllerTls tls) {
        Parameters parameters = new Parameters();
        RatisTls secured = tls == null ? null : new RatisTls(tls);
        if (secured != null && secured.mode().dialsTls()) {
            GrpcConfigKeys.TLS.setConf(parameters, secured.settings());
        }
        // gRPC's own TLS would refuse plain connections in every mode.
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (server, _) ->
                        SilentConnections.limit(server.sslContext(null), secured)
                                .executor(handlers()));
        return parameters;
    }

    /** gRPC's own pool has no limit. These threads end when idle, so nothing has to close them. */
    private static Executor handlers() {
        var pool =
                new ThreadPoolExecutor(
                        HANDLERS,
                        HANDLERS,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().daemon().name("crc-handler-", 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public String name() {
        return PromptRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new PromptFactory(parameters);
    }

    private static final class PromptFactory extends GrpcFactory {
        PromptFactory(Parameters parameters) {
            super(parameters);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            return super.newRaftServerRpc(MemberAnswers.of(server));
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            if (follower.getId().equals(server.getId())) {
                return new SelfAppender(server, state, follower);
            }
            LeaderParts.replace(state, follower.getId());
            LeaderParts.begin(server, state, follower);
            ConfirmedReads.require(state);
            return new PromptAppender(server, state, follower);
        }
    }
}
