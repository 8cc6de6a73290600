------------------------------ MODULE TermMarks ------------------------------
(* Mirrors and dense streams: the rules of ControlGroup.tla, with terms that start with a mark.        *)
(* A mark takes no offset. A log has at most one, at its end, and the next entry or mark replaces it.  *)
(* Each step of a replica is one durable write. Replicas compare terms and offsets, never contents.    *)
(* No batch of a dense log names an origin or the clean end. This lineage travels beside the entries.  *)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS Replicas, SetSize, MaxTerm, MaxLog, MaxWipes, Dense, Bug

VARIABLES term, established, base, learners,  \* the controller; base is the last established set
          promoted,     \* new terms write a start batch, or an own mark if Dense
          log,          \* per replica: its entries, the term of its mark or 0, and its lineage
          seen,         \* per replica: the fence
          lead,         \* per replica: its state as a leader
          chosen,       \* history: the longest committed prefix
          wipes
controller == <<term, established, base, learners, promoted, wipes>>
vars == <<controller, log, seen, lead, chosen>>

Symmetry == Permutations(Replicas)
Sets == {S \in SUBSET Replicas : Cardinality(S) = SetSize}
Majority(S, Q) == 2 * Cardinality(Q \cap S) > Cardinality(S)
Meets(S, Q) == 2 * Cardinality(Q \cap S) >= Cardinality(S)
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = SubSeq(b, 1, Len(a))

\* runs holds <<position, origin>>. An entry has its true origin (o), which no follower reads.
Empty == [entries |-> <<>>, mark |-> 0, runs |-> {}, clean |-> 0]
OriginAt(l, i) == LET at == Max({0} \cup {r[1] : r \in {s \in l.runs : s[1] <= i}})
                  IN Max({0} \cup {r[2] : r \in {s \in l.runs : s[1] = at}})
WithRun(l, i, o) == [l EXCEPT !.runs = {r \in @ : r[1] < i} \cup {<<i, o>>}]
\* stands for a random id
OwnOrigin(t) == MaxTerm + t
End(l) == Len(l.entries)
LastTerm(l) == IF l.mark > 0 \/ End(l) = 0 THEN l.mark ELSE l.entries[End(l)].t
UpToDate(a, b) == LastTerm(a) > LastTerm(b) \/ (LastTerm(a) = LastTerm(b) /\ End(a) >= End(b))
Best(Q) == {d \in Q : \A q \in Q : UpToDate(log[d], log[q])}
\* the term by which two entries are compared; a source repeats its terms after a restore
Label(e) == IF Bug = "SourceTerms" /\ e.v > 0 THEN 0 ELSE e.t
Shared(a, b) == Max({0} \cup {i \in 1..End(a) : i <= End(b) /\ Label(a.entries[i]) = Label(b.entries[i])})
Cut(l, n) == [entries |-> SubSeq(l.entries, 1, n), mark |-> 0,
              runs |-> IF Bug = "CutKeepsOrigins" /\ n < End(l) THEN l.runs
                       ELSE IF Bug = "IdleOriginStays" /\ n = End(l) THEN l.runs ELSE {r \in l.runs : r[1] <= n},
              clean |-> IF n = 0 /\ Bug # "CleanEndStays" THEN 0 ELSE l.clean]
\* a cut and its replacement are one write
Put(l, n, e) == [Cut(l, n) EXCEPT !.entries = Append(@, e), !.mark = IF Bug = "MarkStays" THEN l.mark ELSE 0]
Mark(l, n, t) == [Cut(l, n) EXCEPT !.mark = t]
\* the entry comes with the run that begins at it, and the first entry with the clean end
TakeNext(l, from) ==
  LET i == Shared(l, from) + 1
      put == [Put(l, i - 1, from.entries[i]) EXCEPT !.clean = IF i = 1 /\ @ = 0 THEN from.clean ELSE @]
      sent == /\ \E r \in from.runs : r[1] = i
              /\ Bug = "OneOriginPerTerm" /\ i > 1 => from.entries[i - 1].t # from.entries[i].t
  IN IF sent THEN WithRun(put, i, OriginAt(from, i)) ELSE put

\* held[r] is 0 until r has acknowledged the start of the term, then its acknowledged end plus 1
Idle == [phase |-> "idle", set |-> {}, base |-> {}, learners |-> {}, own |-> FALSE, best |-> Empty,
         held |-> [r \in Replicas |-> 0]]
Begun(l) == lead[l].phase \in {"starting", "serving"}
Holders(l, n) == {r \in Replicas \ lead[l].learners : lead[l].held[r] > n}
Fenced(Q, t) == [r \in Replicas |-> IF r \in Q THEN t ELSE seen[r]]
Deposed(Q) == [r \in Replicas |-> IF r \in Q THEN Idle ELSE lead[r]]

Init == /\ term = 0 /\ established = 0 /\ base \in Sets /\ learners = {} /\ promoted = FALSE /\ wipes = 0
        /\ log = [r \in Replicas |-> Empty] /\ seen = [r \in Replicas |-> 0] /\ lead = [r \in Replicas |-> Idle]
        /\ chosen = <<>>

\* R1, R7: a new term, which may promote the mirror, and may follow the loss of the disks in W.
\* Only the leader learns the kind of the term.
Designate(l, S, W) ==
  /\ term < MaxTerm /\ term' = term + 1
  /\ wipes' = wipes + Cardinality(W) /\ wipes' <= MaxWipes
  /\ learners' = learners \cup W /\ l \in S \ learners' /\ Meets(base, base \ learners')
  /\ promoted' \in {promoted, term > 0 \/ Dense}
  /\ log' = [r \in Replicas |-> IF r \in W THEN Empty ELSE log[r]]
  /\ seen' = Fenced(W \cup {l}, term')
  /\ lead' = [Deposed(W) EXCEPT ![l] = [Idle EXCEPT !.phase = "collecting", !.set = S, !.base = base,
                                                    !.learners = learners', !.own = promoted']]
  /\ UNCHANGED <<established, base, chosen>>

\* R2, R3: the leader fences Q and chooses a log. It may choose again while it copies.
Choose(l, Q) ==
  /\ lead[l].phase \in {"collecting", "copying"} /\ l \in Q
  /\ Q \ {l} \subseteq lead[l].base \ lead[l].learners /\ Meets(lead[l].base, Q)
  /\ \A q \in Q : seen[q] <= seen[l]
  /\ seen' = Fenced(Q, seen[l])
  /\ \E d \in Best(Q) : lead' = [Deposed(Q \ {l}) EXCEPT ![l].phase = "copying", ![l].best = log[d]]
  /\ UNCHANGED <<controller, log, chosen>>

Copy(l) ==
  LET n == Shared(log[l], lead[l].best)
  IN /\ lead[l].phase = "copying" /\ n < End(lead[l].best)
     /\ log' = [log EXCEPT ![l] = IF Bug = "LeaderCutsFirst" /\ n < End(@) THEN Cut(@, n) ELSE TakeNext(@, lead[l].best)]
     /\ UNCHANGED <<controller, seen, lead, chosen>>

Start(l) ==
  LET n == End(lead[l].best)
  IN /\ lead[l].phase = "copying" /\ Shared(log[l], lead[l].best) = n
     /\ log' = [log EXCEPT ![l] = IF ~lead[l].own THEN Mark(@, n, seen[l])
                                  ELSE IF ~Dense THEN Put(@, n, [t |-> seen[l], v |-> 0, o |-> 0])
                                  ELSE IF Bug = "MarkWithoutOrigin" THEN Mark(@, n, seen[l])
                                  ELSE WithRun(Mark(@, n, seen[l]), n + 1, OwnOrigin(seen[l]))]
     /\ lead' = [lead EXCEPT ![l].phase = "starting", ![l].best = Empty, ![l].base = {}, ![l].own = @ /\ Dense,
                             ![l].held[l] = End(log'[l]) + 1]
     /\ UNCHANGED <<controller, seen, chosen>>

\* the worst source: each term gets other records (v) for the offsets that it still lacks,
\* and another clean end. Any copied entry may begin an origin.
Write(l) ==
  /\ lead[l].phase = "serving" /\ End(log[l]) < MaxLog
  /\ LET i == End(log[l]) + 1
         now == OriginAt(log[l], i)
         copied == Dense /\ ~lead[l].own
     IN \E o \in IF copied THEN {now, i} \ {0} ELSE {now} :
          LET put == [log[l] EXCEPT !.entries = Append(@, [t |-> seen[l], v |-> seen[l], o |-> o]), !.mark = 0,
                                    !.clean = IF i > 1 THEN @ ELSE IF copied THEN seen[l] ELSE 0]
          IN log' = [log EXCEPT ![l] = IF o = now THEN put ELSE WithRun(put, i, o)]
  /\ lead' = [lead EXCEPT ![l].held[l] = @ + 1]
  /\ UNCHANGED <<controller, seen, chosen>>

\* R6: a follower takes the next entry, or the mark after the last one
Replicate(l, r) ==
  LET n == Shared(log[r], log[l])
      after == IF Bug = "FollowerCutsFirst" /\ n < End(log[r]) THEN Cut(log[r], n)
               ELSE IF n < End(log[l]) THEN TakeNext(log[r], log[l])
               ELSE Mark(log[r], IF Bug = "MarkKeepsTail" THEN End(log[r]) ELSE n, log[l].mark)
      proven == \/ LastTerm(after) = seen[l]
                \/ Bug = "AckWithoutMark" /\ End(after) = End(log[l])
  IN /\ Begun(l) /\ r \in lead[l].set \ {l} /\ seen[r] <= seen[l]
     /\ log' = [log EXCEPT ![r] = after]
     /\ seen' = Fenced({r}, seen[l])
     /\ lead' = [Deposed({r}) EXCEPT ![l].held[r] = IF proven THEN Shared(after, log[l]) + 1 ELSE @]
     /\ UNCHANGED <<controller, chosen>>

\* R4
Establish(l) ==
  /\ lead[l].phase = "starting" /\ seen[l] = term /\ Majority(lead[l].set, Holders(l, 0))
  /\ established' = term /\ base' = lead[l].set
  /\ lead' = [lead EXCEPT ![l].phase = "serving"]
  /\ UNCHANGED <<term, learners, promoted, wipes, log, seen, chosen>>

\* R5: the mark commits the entries before it
Commit(l, n) ==
  /\ lead[l].phase = "serving" /\ n > Len(chosen) /\ Majority(lead[l].set, Holders(l, n))
  /\ chosen' = chosen \o SubSeq(log[l].entries, Len(chosen) + 1, n)
  /\ UNCHANGED <<controller, log, seen, lead>>

\* R7: a learner counts again when it holds the start of the term and all committed entries
Admit(l, r) ==
  /\ Begun(l) /\ seen[l] = term /\ r \in learners
  /\ IF Bug = "AdmitsWithoutMark" THEN Shared(log[r], log[l]) = End(log[l]) ELSE lead[l].held[r] > Len(chosen)
  /\ learners' = learners \ {r}
  /\ lead' = [lead EXCEPT ![l].learners = @ \ {r}]
  /\ UNCHANGED <<term, established, base, promoted, wipes, log, seen, chosen>>

Next == \E l \in Replicas :
          \/ \E S \in Sets, W \in {{}} \cup {{r} : r \in Replicas} : Designate(l, S, W)
          \/ \E Q \in SUBSET Replicas : Choose(l, Q)
          \/ Copy(l) \/ Start(l) \/ Write(l) \/ Establish(l)
          \/ \E r \in Replicas : Replicate(l, r) \/ Admit(l, r)
          \/ \E n \in 1..End(log[l]) : Commit(l, n)
Spec == Init /\ [][Next]_vars

Quorums == {Q \in SUBSET (base \ learners) : Meets(base, Q)}
\* every recovery that could begin finds all committed entries, and the established leader has them
Durable == /\ \A Q \in Quorums : \A d \in Best(Q) : IsPrefix(chosen, log[d].entries)
           /\ \A l \in Replicas : Begun(l) /\ seen[l] >= established => IsPrefix(chosen, log[l].entries)
\* no recovery stops with LOG_LOST
TermIsFound == \A Q \in Quorums : \E q \in Q : LastTerm(log[q]) >= established
\* logs that look equal are equal
Matching == \A r, s \in Replicas : IsPrefix(Cut(log[r], Shared(log[r], log[s])).entries, log[s].entries)
\* logs that end in the same term are prefixes of one log, so the longer one is the better one
OneLogPerTerm == \A r, s \in Replicas :
                   LastTerm(log[r]) = LastTerm(log[s]) /\ End(log[r]) <= End(log[s]) => IsPrefix(log[r].entries, log[s].entries)
\* only records take offsets
NoGap == \A r \in Replicas : \A i \in 1..End(log[r]) : log[r].entries[i].v > 0
\* each replica knows the origin of each of its entries, and the clean end that came with the first one
RightLineage == \A r \in Replicas : \A i \in 1..End(log[r]) :
                  LET e == log[r].entries[i]
                  IN /\ e.o > 0 /\ OriginAt(log[r], i) = e.o
                     /\ i = 1 => log[r].clean = IF e.o > MaxTerm THEN 0 ELSE e.v
\* the proof of continuity: logs with the same own origin at an offset are equal up to there
OriginProves == \A r, s \in Replicas : \A i \in 1..End(log[r]) :
                  i <= End(log[s]) /\ OriginAt(log[r], i) > MaxTerm /\ OriginAt(log[r], i) = OriginAt(log[s], i)
                  => IsPrefix(Cut(log[r], i).entries, log[s].entries)
=============================================================================
