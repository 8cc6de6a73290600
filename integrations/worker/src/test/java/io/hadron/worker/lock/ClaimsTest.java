package io.hadron.worker.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.lock.LockRecord;
import io.hadron.operations.lock.LockTable;
import java.util.*;
import org.junit.jupiter.api.Test;

/** Sessions on a log in memory, with a clock that the test moves. */
class ClaimsTest {

    private record Stored(LockRecord record, long timestamp) {}

    private final List<Stored> log = new ArrayList<>();
    private long nanos;
    private long clockMs = 1_800_000_000_000L;
    private int names;

    private final class Member {
        final Claims claims =
                new Claims(new LockRecord.Session("s" + ++names, "w", "Job", "j"), _ -> {});
        final List<Claim> own = new ArrayList<>();
        int position;

        /** The time that this member's clock has missed, as in a suspended machine. */
        long missed;

        Member(int start) {
            connect(start);
        }

        void connect(int start) {
            position = start;
            claims.open(start, now());
            read(log.size());
            claims.caughtUp(now());
        }

        long now() {
            return nanos - missed;
        }

        void read(int end) {
            for (; position < end; position++) {
                claims.read(
                        position, log.get(position).timestamp(), log.get(position).record(), now());
            }
        }

        Claim ask(String lock, int size) {
            Claim claim = claims.add(lock, size, now());
            sync();
            return claim;
        }

        void sync() {
            read(log.size());
            for (LockRecord due = claims.next(now()); due != null; due = claims.next(now())) {
                store(due);
                read(log.size());
            }
        }

        boolean holds(Claim claim) {
            return claims.holds(claim, now());
        }
    }

    private void store(LockRecord record) {
        log.add(new Stored(record, clockMs));
    }

    private void pass(int seconds, Member... awake) {
        for (int i = 0; i < seconds; i++) {
            nanos += 1_000_000_000L;
            clockMs += 1_000;
            List.of(awake).forEach(Member::sync);
        }
    }

    @Test
    void aSilentHolderKnowsOfItsLossBeforeTheNextOneHolds() {
        Member a = new Member(0);
        Member b = new Member(0);
        Claim first = a.ask("x", 1);
        Claim second = b.ask("x", 1);
        pass(30, a, b);
        assertThat(a.holds(first)).isTrue();
        pass(9, b);
        assertThat(b.holds(second)).isFalse();
        assertThat(a.holds(first)).isFalse();
        pass(3, b);
        assertThat(b.holds(second)).isTrue();
        assertThat(second.number()).isGreaterThan(first.number());
        pass(30, a, b);
        assertThat(a.holds(first)).isFalse();
        assertThat(b.holds(second)).isTrue();
    }

    @Test
    void aWaiterWhoseClockStoodStillQueuesAgain() {
        Member a = new Member(0);
        Member asleep = new Member(0);
        Member c = new Member(0);
        Claim first = a.ask("x", 1);
        Claim second = asleep.ask("x", 1);
        Claim third = c.ask("x", 1);
        pass(13, a, c);
        a.claims.release(first);
        pass(1, a, c);
        assertThat(c.holds(third)).isTrue();
        c.claims.release(third);
        asleep.missed = nanos;
        pass(1, c, asleep);
        assertThat(asleep.holds(second)).isTrue();
        assertThat(second.number()).isGreaterThan(third.number());
    }

    @Test
    void aReaderThatHasMissedAHoldersRecordWaits() {
        Member a = new Member(0);
        Claim first = a.ask("x", 1);
        Member late = new Member(log.size());
        Claim second = late.ask("x", 1);
        assertThat(late.holds(second)).isFalse();
        pass(20, a, late);
        assertThat(late.holds(second)).isFalse();
        a.claims.release(first);
        pass(1, a, late);
        assertThat(late.holds(second)).isTrue();
    }

    @Test
    void theSmallestSizeAppliesWhileItsCallerIsThere() {
        Member a = new Member(0);
        Claim wide = a.ask("x", 3);
        Claim narrow = a.ask("x", 2);
        Claim third = a.ask("x", 3);
        assertThat(List.of(wide, narrow, third)).map(a::holds).containsExactly(true, true, false);
        a.claims.release(narrow);
        Claim fourth = a.ask("x", 3);
        assertThat(List.of(wide, third, fourth)).allMatch(a::holds);
    }

    @Test
    void numbersGrowWhenTheClockGoesBackAndInAnotherLog() {
        Member a = new Member(0);
        Claim first = a.ask("x", 1);
        a.claims.release(first);
        clockMs -= 3_600_000;
        pass(1, a);
        Claim second = new Member(log.size() - 1).ask("x", 1);
        assertThat(second.number()).isGreaterThan(first.number());

        clockMs += 3_600_000;
        log.clear();
        assertThat(new Member(0).ask("x", 1).number()).isGreaterThan(second.number());
    }

    @Test
    void moreClaimsThanOneRecordNumbersGetNumbersOfTheirOwn() {
        Member a = new Member(0);
        List<Claim> all = new ArrayList<>();
        for (int i = 0; i < 3 * LockTable.NEW_CLAIMS; i++) {
            all.add(a.claims.add("x", 1_000, 0));
        }
        a.sync();
        assertThat(all).allMatch(a::holds).map(Claim::number).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aCallerThatDoesNotWaitOutlastsADeadHolder() {
        Member a = new Member(0);
        Member b = new Member(0);
        a.ask("x", 1);
        Claim early = b.ask("x", 1);
        assertThat(b.claims.waitsForLiving(early, nanos)).isTrue();
        b.claims.release(early);
        pass(1, b);
        pass(60);
        Member c = new Member(0);
        Claim late = c.ask("x", 1);
        assertThat(c.claims.waitsForLiving(late, nanos)).isFalse();
        pass(12, c);
        assertThat(c.holds(late)).isTrue();
    }

    @Test
    void randomDelaysFreezesAndRestartsNeverGiveTooManyHolders() {
        for (int seed = 0; seed < 20; seed++) {
            log.clear();
            assertThat(run(seed)).as("the holders of seed %d", seed).isGreaterThan(10);
        }
    }

    private int run(int seed) {
        Random random = new Random(seed);
        int size = 1 + seed % 2;
        List<Member> members =
                new ArrayList<>(List.of(new Member(0), new Member(0), new Member(0)));
        long[] thaws = new long[members.size()];
        List<LockRecord> travelling = new ArrayList<>();
        Map<Long, Claim> holders = new HashMap<>();
        for (int step = 0; step < 6_000; step++) {
            nanos += 50_000_000;
            clockMs += random.nextInt(1_000) == 0 ? random.nextInt(-60_000, 60_000) : 50;
            if (!travelling.isEmpty() && random.nextInt(3) == 0) {
                store(travelling.remove(random.nextInt(travelling.size())));
            }
            int index = random.nextInt(members.size());
            Member member = members.get(index);
            int fault = random.nextInt(600);
            if (fault == 0) {
                thaws[index] = nanos + random.nextLong(2 * LockTable.LEASE.toNanos());
            } else if (fault == 1) {
                members.set(index, new Member(random.nextInt(log.size() + 1)));
            } else if (thaws[index] <= nanos) {
                if (fault == 2) {
                    member.connect(Math.max(0, log.size() - random.nextInt(4)));
                }
                act(member, random, size, travelling);
            }
            List<Claim> holding =
                    members.stream()
                            .flatMap(each -> each.own.stream().filter(each::holds))
                            .toList();
            assertThat(holding.size()).as("seed %d", seed).isLessThanOrEqualTo(size);
            for (Claim claim : holding) {
                if (size == 1 && !holders.containsValue(claim)) {
                    assertThat(holders.keySet())
                            .as("seed %d", seed)
                            .allMatch(earlier -> earlier < claim.number());
                }
                assertThat(holders.computeIfAbsent(claim.number(), _ -> claim))
                        .as("seed %d", seed)
                        .isSameAs(claim);
            }
        }
        return holders.size();
    }

    private void act(Member member, Random random, int size, List<LockRecord> travelling) {
        member.own.removeIf(claim -> claim.is(Claim.State.ENDED));
        if (member.own.size() < 2 && random.nextInt(5) == 0) {
            member.own.add(member.claims.add("x", size, member.now()));
        }
        for (Claim claim : member.own) {
            if (random.nextInt(member.holds(claim) ? 8 : 200) == 0) {
                member.claims.release(claim);
            }
        }
        member.read(random.nextInt(member.position, log.size() + 1));
        Optional.ofNullable(member.claims.next(member.now())).ifPresent(travelling::add);
    }
}
