package io.hadron.server.api.access;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.TopicNames;
import io.hadron.proto.TransactionIds;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rights that the roles grant at one version of the schema. A role is compiled at its first
 * use. Thread-safe.
 */
public final class RolePolicy implements Policy {
    /** Clients find their transaction controllers by this stream. */
    private static final Target TRANSACTIONS =
            Target.stream(QualifiedName.parse(TransactionIds.STREAM));

    private final MetadataView view;
    private final Map<String, CompiledRole> roles = new ConcurrentHashMap<>();

    public RolePolicy(MetadataView view) {
        this.view = view;
    }

    /** Returns the policy of the current metadata. It stays one object until the schema changes. */
    public static Supplier<Policy> following(Supplier<MetadataView> metadata) {
        AtomicReference<@Nullable RolePolicy> latest = new AtomicReference<>();
        return () -> {
            RolePolicy known = latest.get();
            MetadataView now = metadata.get();
            if (known != null && known.view.schemaVersion() == now.schemaVersion()) {
                return known;
            }
            RolePolicy next = new RolePolicy(now);
            latest.compareAndSet(known, next);
            return next;
        };
    }

    @Override
    public boolean allows(Caller caller, Right right, Target target) {
        Needs ofOwner = OwnedNeeds.of(view, right, target);
        if (ofOwner != null) {
            return meets(caller, ofOwner);
        }
        Needs ofPurger = LetterNeeds.ofPurges(view, right, target);
        if (ofPurger != null && meets(caller, ofPurger)) {
            return true;
        }
        Identity who = caller.identity();
        return switch (who.kind()) {
            case ANONYMOUS -> false;
            case PASSWORD -> right == Right.LOGIN;
            case NODE ->
                    right == Right.NODE
                            || (target instanceof Target.Topic(String pattern)
                                    && TopicNames.isSystem(pattern));
            case TOKEN, USER, SUBJECT ->
                    right == Right.EVERY_CALLER
                            || right == Right.LOGIN
                            || (right == Right.VIEW && target.equals(TRANSACTIONS))
                            || byRoles(who.roles(), right, target)
                            || (right == Right.VIEW && seesAsMember(who.roles(), target));
        };
    }

    /** The parts may come from different roles. */
    private boolean meets(Caller caller, Needs needs) {
        return switch (needs) {
            case Needs.On(Right right, Target target) -> allows(caller, right, target);
            case Needs.All(List<Needs> parts) ->
                    parts.stream().allMatch(part -> meets(caller, part));
            case Needs.Either(Needs first, Needs second) ->
                    meets(caller, first) || meets(caller, second);
            case Needs _ -> false;
        };
    }

    /** The right {@code groups: ["*"]} must not show the groups of hidden streams. */
    private boolean seesAsMember(List<String> names, Target target) {
        if (!(target instanceof Target.Named named)
                || named.kind() != Kind.GROUP
                || !byRoles(names, Right.GROUPS, target)) {
            return false;
        }
        SchemaObject.GroupInfo group;
        try {
            group = view.group(QualifiedName.of(named.namespace(), named.name()));
        } catch (IllegalArgumentException e) {
            return true; // no group has this name, and the handler says why
        }
        return group == null
                || byRoles(
                        names,
                        Right.VIEW,
                        Target.stream(group.name().sibling(group.spec().stream())));
    }

    private boolean byRoles(List<String> names, Right right, Target asked) {
        Target target = ShareGroupNeeds.named(view, asked);
        for (int i = 0; i < names.size(); i++) {
            CompiledRole role = role(names.get(i));
            if (role != null && role.allows(right, target)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable CompiledRole role(String name) {
        CompiledRole role = roles.get(name);
        SchemaObject.RoleInfo stored = role == null ? view.access().role(name) : null;
        if (stored != null) {
            role = new CompiledRole(stored.spec(), view);
            roles.put(name, role);
        }
        return role;
    }
}
