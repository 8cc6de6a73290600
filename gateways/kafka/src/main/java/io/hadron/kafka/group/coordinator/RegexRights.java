package io.hadron.kafka.group.coordinator;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/** Limits a subscription by pattern to the topics that its member may read. */
public final class RegexRights implements Authorizer {

    /** Carries the member's rights through the library. */
    public static final class Context extends RequestContext {
        private final Predicate<String> mayRead;

        public Context(RequestContext of, Predicate<String> mayRead) {
            super(
                    of.header,
                    of.connectionId,
                    of.clientAddress,
                    of.principal,
                    of.listenerName,
                    of.securityProtocol,
                    of.clientInformation,
                    false);
            this.mayRead = mayRead;
        }
    }

    RegexRights() {}

    @Override
    public List<AuthorizationResult> authorize(
            AuthorizableRequestContext context, List<Action> actions) {
        Predicate<String> mayRead = context instanceof Context member ? member.mayRead : _ -> false;
        return actions.stream()
                .map(action ->
                        mayRead.test(action.resourcePattern().name())
                                ? AuthorizationResult.ALLOWED
                                : AuthorizationResult.DENIED)
                .toList();
    }

    @Override
    public Map<Endpoint, CompletionStage<Void>> start(AuthorizerServerInfo server) {
        return Map.of();
    }

    @Override
    public List<CompletionStage<AclCreateResult>> createAcls(
            AuthorizableRequestContext context, List<AclBinding> acls) {
        throw new UnsupportedOperationException("rights come from roles");
    }

    @Override
    public List<CompletionStage<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext context, List<AclBindingFilter> filters) {
        throw new UnsupportedOperationException("rights come from roles");
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
        return List.of();
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
