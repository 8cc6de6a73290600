package io.hadron.core.cluster.machine;

import static io.hadron.core.cluster.machine.AccessScene.HOUR;
import static io.hadron.core.cluster.machine.AccessScene.NOW;
import static io.hadron.core.cluster.machine.AccessScene.hash;
import static io.hadron.core.cluster.machine.AccessScene.issuer;
import static io.hadron.core.cluster.machine.AccessScene.role;
import static io.hadron.core.cluster.machine.AccessScene.token;
import static io.hadron.core.cluster.machine.AccessScene.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand.CreateToken;
import io.hadron.core.cluster.AccessCommand.CreateUser;
import io.hadron.core.cluster.AccessCommand.EndSession;
import io.hadron.core.cluster.AccessCommand.NoteTokenUse;
import io.hadron.core.cluster.AccessCommand.ReplaceAdminToken;
import io.hadron.core.cluster.AccessCommand.StartSession;
import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.state.AccessState;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Random commands on a few names. Some arrive late, and many arrive again. */
class AccessPropertiesTest {
    private static final int WORLDS = 10;

    @Test
    void nothingComesBackAndNothingDangles() {
        long first = Long.getLong("hadron.seed", new Random().nextLong());
        int ended = 0;
        for (long seed = first; seed != first + WORLDS; seed++) {
            try {
                ended += runWorld(new Random(seed));
            } catch (Throwable failed) {
                throw new AssertionError("replay with -Dhadron.seed=" + seed, failed);
            }
        }
        assertThat(ended).as("the worlds are lively").isGreaterThan(10 * WORLDS);
    }

    private static int runWorld(Random random) {
        AccessScene cluster = new AccessScene(1);
        List<MetadataCommand> sent = new ArrayList<>();
        Set<String> ended = new TreeSet<>();
        for (int step = 0; step < 400; step++) {
            long now = NOW + step * HOUR / 4;
            sent.add(next(random, cluster, step, now));
            AccessState before = cluster.access();
            cluster.scene.run(
                    random.nextInt(3) == 0
                            ? sent.get(random.nextInt(sent.size()))
                            : sent.getLast());
            AccessState after = cluster.access();
            Set<String> valid = credentials(after, now);
            Set<String> lost = credentials(before, now);
            lost.removeAll(valid);
            assertThat(lost.isEmpty() || before.version() != after.version())
                    .as("nodes learn of %s", lost)
                    .isTrue();
            ended.addAll(lost);
            assertThat(valid).noneMatch(ended::contains);
            checkReferences(after);
        }
        MetadataState stored = cluster.scene.reloaded();
        assertThat(stored.entries()).isEqualTo(cluster.scene.state.entries());
        assertThat(stored.access().credentialBytes()).isEqualTo(cluster.access().credentialBytes());
        return ended.size();
    }

    private static MetadataCommand next(Random random, AccessScene cluster, int step, long now) {
        String id = "request-" + step;
        String name = "n" + random.nextInt(2);
        String role = random.nextBoolean() ? "viewer" : "r" + random.nextInt(2);
        AccessState access = cluster.access();
        return switch (random.nextInt(12)) {
            case 0, 1 ->
                    access.token(name) == null || random.nextBoolean()
                            ? new CreateToken(
                                    name,
                                    hash(step),
                                    List.of(role),
                                    "node",
                                    random.nextBoolean() ? 0 : now + HOUR,
                                    now,
                                    ScramVerifier.NONE)
                            : cluster.revoke(id, name);
            case 2, 3 -> {
                if (access.user(name) == null) {
                    yield new CreateUser(
                            id, name, new PasswordHash(id), List.of(role), "node", now);
                }
                yield random.nextBoolean()
                        ? cluster.passwd(id, name, id)
                        : cluster.delete(id, name);
            }
            case 4 ->
                    Wishes.apply(
                            id,
                            random.nextBoolean()
                                    ? role(role, 1 + random.nextInt(2))
                                    : issuer(name, role));
            case 5 -> Wishes.delete(id, random.nextInt(4) == 0 ? "Issuer/corp" : "Role/" + role);
            case 6 -> new EndSession(hash(step - random.nextInt(10)));
            case 7 ->
                    random.nextBoolean()
                            ? new SweepExpired(now)
                            : new NoteTokenUse(
                                    access.tokens().stream().map(TokenInfo::hash).toList(), now);
            default -> {
                List<SessionOwner> owners = owners(access);
                int pick = random.nextInt(owners.size() + 1);
                yield pick == owners.size()
                        ? new ReplaceAdminToken(hash(step), "node", now)
                        : new StartSession(
                                hash(step), owners.get(pick), List.of(role), now + 3 * HOUR, now);
            }
        };
    }

    private static List<SessionOwner> owners(AccessState access) {
        List<SessionOwner> owners = new ArrayList<>();
        access.users().forEach(user -> owners.add(SessionOwner.of(user)));
        access.tokens().forEach(token -> owners.add(SessionOwner.of(token)));
        access.issuers().forEach(issuer -> owners.add(SessionOwner.of(issuer, "s")));
        return owners;
    }

    private static Set<String> credentials(AccessState access, long now) {
        Set<String> valid = new TreeSet<>();
        access.users().forEach(user -> valid.add(user.password().encoded()));
        access.tokens().stream()
                .filter(token -> !token.isExpired(now))
                .forEach(token -> valid.add(token.hash().hex()));
        access.sessions().stream()
                .filter(session -> !session.isExpired(now))
                .forEach(session -> valid.add(session.hash().hex()));
        return valid;
    }

    private static void checkReferences(AccessState access) {
        List<String> held = new ArrayList<>();
        access.users().forEach(user -> held.addAll(user.roles()));
        access.tokens().forEach(token -> held.addAll(token.roles()));
        access.sessions().forEach(session -> held.addAll(session.roles()));
        access.issuers().forEach(issuer -> held.add(issuer.spec().roles().getFirst().role()));
        assertThat(held).allMatch(role -> access.role(role) != null);
        assertThat(access.tokens()).allMatch(token -> token.equals(access.token(token.hash())));
        assertThat(
                        owners(access).stream()
                                .flatMap(owner ->
                                        access.sessionsOf(owner).stream()
                                                .filter(session -> session.owner().equals(owner))))
                .containsExactlyInAnyOrderElementsOf(access.sessions());
    }
}
