package io.hadron.raft.controller;

import io.hadron.core.cluster.AccessCommand.CreateToken;
import io.hadron.core.cluster.AccessCommand.CreateUser;
import io.hadron.core.cluster.AccessCommand.DeleteUser;
import io.hadron.core.cluster.AccessCommand.EndSession;
import io.hadron.core.cluster.AccessCommand.NoteTokenUse;
import io.hadron.core.cluster.AccessCommand.ReplaceAdminToken;
import io.hadron.core.cluster.AccessCommand.ReportSecurityMode;
import io.hadron.core.cluster.AccessCommand.RevokeToken;
import io.hadron.core.cluster.AccessCommand.SetPassword;
import io.hadron.core.cluster.AccessCommand.StartSession;
import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.AccessCommand.UndoRequired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A history with every command on access, which leaves every kind of entry. None is refused. */
public final class AccessWishes {
    private AccessWishes() {}

    public static MetadataCommand nodeStarted() {
        var profile =
                new NodeProfile(
                        "localhost:7400",
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("", FeatureLevel.ACCESS, 1));
        return new MetadataCommand.NodeStarted(
                Wishes.CLUSTER, Wishes.NODE, profile, Wishes.STORE, 1, 1, 1);
    }

    public static MetadataCommand raise(int level) {
        return new MetadataCommand.RaiseLevel(Wishes.CLUSTER, level, 1);
    }

    /** The commands, for a cluster that has only the default namespace. */
    public static List<MetadataCommand> history() {
        var rule =
                new RoleSpec.Rule(
                        "n",
                        new TreeMap<>(
                                Map.of(
                                        RoleSpec.Verb.CONSUME,
                                        List.of("a", "b*"),
                                        RoleSpec.Verb.TOPICS_SEND,
                                        List.of(">"))));
        var role =
                new RoleSpec(
                        List.of(rule), RoleSpec.ClusterRight.VIEW, new RoleSpec.Quota(1, 2, 3));
        var issuer =
                new IssuerSpec(
                        "https://i.test",
                        "a",
                        List.of(new IssuerSpec.RoleMapping("c", "v", "r")),
                        "https://k.test",
                        "pem",
                        true);
        List<String> roles = List.of("r");
        return List.of(
                Wishes.apply(
                        "a",
                        new DesiredObject(
                                NamespaceName.DEFAULT.value(),
                                Labels.NONE,
                                new NamespaceSpec(0, null),
                                Origin.NONE)),
                Wishes.apply(
                        "b",
                        new DesiredObject("r", Labels.NONE, role, Origin.NONE),
                        new DesiredObject("i", Labels.NONE, issuer, Origin.NONE)),
                new CreateToken("t", hash(1), roles, "anonymous", 99, 10, ScramVerifier.NONE),
                new ReplaceAdminToken(hash(2), "node", 11),
                new RevokeToken("c", "admin", 5, 12),
                new NoteTokenUse(List.of(hash(1)), 13),
                new CreateUser("d", "u", new PasswordHash("p"), roles, "token:t", 14),
                new SetPassword("e", "u", 6, 1, new PasswordHash("q"), 15),
                new CreateUser("f", "v", new PasswordHash("p"), roles, "user:u", 16),
                new DeleteUser("g", "v", 7, 17),
                new StartSession(
                        hash(3), new SessionOwner(Kind.ISSUER, "i", 3, 1, "s"), roles, 98, 18),
                new StartSession(
                        hash(4), new SessionOwner(Kind.USER, "u", 6, 2, ""), List.of(), 97, 19),
                new EndSession(hash(4)),
                new SweepExpired(20),
                new UndoRequired(21),
                new ReportSecurityMode(Wishes.NODE, 1, SecurityMode.REQUIRED));
    }

    private static TokenHash hash(int number) {
        return new TokenHash(number, 5, 6, -7);
    }
}
