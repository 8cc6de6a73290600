---------------------------- MODULE Transactions ----------------------------
(* Transactions of Hadron over stream partitions and one consumed message.                              *)
(*                                                                                                      *)
(* What ControlGroup.tla shows is taken for granted here: a log of a control group loses nothing that   *)
(* was committed, and who leads an old term commits nothing more. So the log of the transaction         *)
(* controller is the variable rec; a partition's log has a committed part (safe) and a tail that a      *)
(* change of leaders takes away.                                                                        *)
(*                                                                                                      *)
(* Messages are never lost for good, may be late by any time, and come any number of times, also to     *)
(* and from leaders that were deposed and do not know it. What a message says is either true for ever   *)
(* (held, committed, done), and then it is read from the state of its sender, or it is kept in a        *)
(* variable of its own (dropped).                                                                       *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Txs,           \* transactions; each has an id that is never used again
          Streams,       \* stream partitions
          Publishes,     \* Publishes[x]: partitions that x publishes one record to
          Acks,          \* transactions that ack the message
          EarlyIds,      \* whether clients are told offsets before anything is committed
          MaxTerm, MaxLog, MaxDeliveries,
          Bug            \* the rule that is broken, or "none"

VARIABLES term,          \* current term of the transaction controller
          issuer,        \* issuer[x]: the term whose leader gave out x's id; 0 = not begun
          mem,           \* mem[x]: what that leader has in memory: new, open, deciding, committed, aborted
          rec,           \* rec[x]: in the controller's log: none, committing, finished
          names,         \* names[x]: the records that the decision names, as <<partition, offset>>
          dropped,       \* a leader has said: drop what you have of x
          lost,          \* somebody was told that x was rolled back
          log, safe,     \* per partition: intents in order, and how many of them are committed
          message,       \* the consumed message: state, deliveries so far, who has locked it
          token,         \* token[x]: the delivery that x acks
          locked,        \* transactions that were told that their ack is held
          acked,         \* transactions whose ack was applied
          seen,          \* what readers have been shown: <<partition, offset, transaction>>
          admitted,      \* what leaders of partitions have ever said: <<partition, offset, transaction>>
          told           \* what of it was passed on to the client
ids == <<admitted, told>>
vars == <<term, issuer, mem, rec, names, dropped, lost, log, safe, message, token, locked, acked, seen, ids>>
txc == <<term, issuer, mem, rec, names, dropped, lost, token, told>>
consumer == <<message, locked, acked>>

Broken(rule) == Bug = rule
Offsets(p) == 1..Len(log[p])
Open(p, x) == {o \in Offsets(p) : log[p][o].x = x /\ log[p][o].f = "open"}
Committed(x) == rec[x] # "none"

Init == /\ term = 1
        /\ issuer = [x \in Txs |-> 0]
        /\ mem = [x \in Txs |-> "new"]
        /\ rec = [x \in Txs |-> "none"]
        /\ names = [x \in Txs |-> {}]
        /\ dropped = {} /\ lost = {}
        /\ log = [p \in Streams |-> <<>>]
        /\ safe = [p \in Streams |-> 0]
        /\ message = [s |-> "ready", d |-> 0, x |-> 0]
        /\ token = [x \in Txs |-> 0]
        /\ locked = {} /\ acked = {} /\ seen = {}
        /\ admitted = {} /\ told = {}

(* ------------------------------------------------------------------ the transaction controller *)

ElectController == /\ term < MaxTerm /\ term' = term + 1
                   /\ UNCHANGED <<issuer, mem, rec, names, dropped, lost, token, log, safe, consumer, seen, ids>>

\* Nothing is logged. A deposed leader that does not know it gives out ids as well, from the block that it has reserved.
\* The client acks a delivery that it has had, which may be over by now.
Begin(x, t, d) ==
  /\ issuer[x] = 0 /\ t \in 1..term
  /\ IF x \in Acks THEN d \in 1..message.d ELSE d = 0
  /\ issuer' = [issuer EXCEPT ![x] = t]
  /\ mem' = [mem EXCEPT ![x] = "open"]
  /\ token' = [token EXCEPT ![x] = d]
  /\ UNCHANGED <<term, rec, names, dropped, lost, log, safe, consumer, seen, ids>>

\* Rolled back by its client, or the connection is gone, or its time is over.
Abort(x) ==
  /\ mem[x] = "open" \/ (Broken("AbortsWhileDeciding") /\ mem[x] = "deciding")
  /\ mem' = [mem EXCEPT ![x] = "aborted"]
  /\ UNCHANGED <<term, issuer, rec, names, dropped, lost, token, log, safe, consumer, seen, ids>>

\* Its client wants to commit, and every participant has said that it holds its part: the record is appended.
Decide(x) ==
  /\ mem[x] = "open"
  /\ x \in Acks => x \in locked
  /\ \E held \in [Publishes[x] -> 1..MaxLog] :
       /\ \A p \in Publishes[x] :
            /\ held[p] <= (IF Broken("HeldBeforeCommitted") THEN Len(log[p]) ELSE safe[p])
            /\ log[p][held[p]].x = x
            /\ \A r \in told : r[1] = p /\ r[3] = x => r[2] = held[p] \/ Broken("ToldIdsMayMove")
       /\ names' = [names EXCEPT ![x] = {<<p, held[p]>> : p \in Publishes[x]}]
  /\ mem' = [mem EXCEPT ![x] = "deciding"]
  /\ UNCHANGED <<term, issuer, rec, dropped, lost, token, log, safe, consumer, seen, ids>>

\* The client is told an id as soon as the partition's leader has given it out. What it is told binds. It is told nothing
\* once the decision is being made: an old leader's word may still be on its way.
Tell(x) ==
  /\ mem[x] = "open" \/ (Broken("TellsTooLate") /\ mem[x] \in {"deciding", "committed"})
  /\ \E r \in admitted : /\ r[3] = x /\ \A q \in told : ~(q[1] = r[1] /\ q[3] = x)
                         /\ told' = told \cup {r}
  /\ UNCHANGED <<term, issuer, mem, rec, names, dropped, lost, token, log, safe, consumer, seen, admitted>>

\* The record is committed: this is the commit point. A deposed leader does not get here.
Record(x) ==
  /\ issuer[x] = term /\ rec[x] = "none"
  /\ mem[x] = "deciding" \/ (Broken("AbortsWhileDeciding") /\ mem[x] = "aborted" /\ names[x] # {})
  /\ rec' = [rec EXCEPT ![x] = "committing"]
  /\ UNCHANGED <<term, issuer, mem, names, dropped, lost, token, log, safe, consumer, seen, ids>>

\* The leader hears that it is committed, and tells the client.
Learn(x) ==
  /\ mem[x] = "deciding" /\ Committed(x)
  /\ mem' = [mem EXCEPT ![x] = "committed"]
  /\ UNCHANGED <<term, issuer, rec, names, dropped, lost, token, log, safe, consumer, seen, ids>>

\* All participants have it durably: what the decision named is forgotten, the outcome is not.
Finish(x) ==
  /\ rec[x] = "committing"
  /\ \A n \in names[x] : \/ log[n[1]][n[2]].f = "kept"
                         \/ Broken("DoneBeforeDurable") /\ <<n[1], n[2], x>> \in seen
  /\ x \in Acks => x \in acked
  /\ rec' = [rec EXCEPT ![x] = "finished"]
  /\ UNCHANGED <<term, issuer, mem, names, dropped, lost, token, log, safe, consumer, seen, ids>>

\* The leader of term t, deposed or not, is asked about x by a participant or by a client on another connection.
\* Of ids that others have given out after its time it knows nothing, and says so.
SaysAborted(t, x) ==
  /\ issuer[x] # 0 /\ t \in 1..term
  /\ \/ t = issuer[x] /\ mem[x] = "aborted"
     \/ t > issuer[x] /\ rec[x] = "none" /\ ~Broken("NobodyDrivesOldOnes")
     \/ t < issuer[x] /\ Broken("StaleLeaderGuesses")
  /\ x \notin lost
  /\ lost' = lost \cup {x} /\ dropped' = dropped \cup {x}
  /\ UNCHANGED <<term, issuer, mem, rec, names, token, log, safe, consumer, seen, ids>>

\* x is committed and finished everywhere: whatever else a participant holds of it came late.
SaysFinished(x) ==
  /\ rec[x] = "finished" /\ x \notin dropped
  /\ dropped' = dropped \cup {x}
  /\ UNCHANGED <<term, issuer, mem, rec, names, lost, token, log, safe, consumer, seen, ids>>

(* ------------------------------------------------------------------ a stream partition *)

\* A statement arrives, for the first time or again, in time or long after x is over. Every copy is appended.
Append1(p, x) ==
  /\ issuer[x] # 0 /\ p \in Publishes[x] /\ Len(log[p]) < MaxLog
  /\ log' = [log EXCEPT ![p] = Append(@, [x |-> x, f |-> "open"])]
  /\ admitted' = IF EarlyIds THEN admitted \cup {<<p, Len(log[p]) + 1, x>>} ELSE admitted
  /\ UNCHANGED <<txc, safe, consumer, seen>>

Save(p) ==
  /\ safe[p] < Len(log[p])
  /\ safe' = [safe EXCEPT ![p] = Len(log[p])]
  /\ UNCHANGED <<txc, log, consumer, seen, admitted>>

\* Another leader: what was not committed is gone, and its offsets are given out again.
ElectStream(p) ==
  /\ safe[p] < Len(log[p])
  /\ log' = [log EXCEPT ![p] = SubSeq(@, 1, safe[p])]
  /\ UNCHANGED <<txc, safe, consumer, seen, admitted>>

Named(p, o, x) == <<p, o>> \in names[x] \/ Broken("DecisionNamesNothing")

\* The leader hears of the commit and shows the records at once: no marker is durable yet.
Show(p, x) ==
  LET now == {<<p, o, x>> : o \in {q \in 1..safe[p] : log[p][q].x = x /\ log[p][q].f # "void" /\ Named(p, q, x)}}
  IN /\ Committed(x) /\ ~(now \subseteq seen)
     /\ seen' = seen \cup now
     /\ UNCHANGED <<txc, log, safe, consumer, admitted>>

\* The marker is committed, and with it all that lies before it.
Mark(p, x, fate(_)) ==
  /\ Open(p, x) # {}
  /\ log' = [log EXCEPT ![p] = [o \in Offsets(p) |-> IF o \in Open(p, x) THEN [x |-> x, f |-> fate(o)] ELSE @[o]]]
  /\ safe' = [safe EXCEPT ![p] = Len(log[p])]
  /\ UNCHANGED <<txc, consumer, seen, admitted>>
MarkCommitted(p, x) == Committed(x) /\ Mark(p, x, LAMBDA o : IF Named(p, o, x) THEN "kept" ELSE "void")
MarkDropped(p, x) == x \in dropped /\ Mark(p, x, LAMBDA o : "void")

(* ------------------------------------------------------------------ a consumer group, and one message of it *)

Deliver == /\ message.s = "ready" /\ message.d < MaxDeliveries
           /\ message' = [s |-> "out", d |-> message.d + 1, x |-> 0]
           /\ UNCHANGED <<txc, log, safe, locked, acked, seen, admitted>>

\* The ack timeout is over, the consumer is gone, or another node leads: never takes what a transaction has locked.
TakeBack == /\ message.s = "out" \/ (Broken("LeaseEndsLock") /\ message.s = "locked")
            /\ message' = [message EXCEPT !.s = "ready", !.x = 0]
            /\ UNCHANGED <<txc, log, safe, locked, acked, seen, admitted>>

Lock(x) == /\ issuer[x] # 0 /\ x \in Acks /\ message.s = "out" /\ message.d = token[x]
           /\ message' = [message EXCEPT !.s = "locked", !.x = x]
           /\ locked' = locked \cup {x}
           /\ UNCHANGED <<txc, log, safe, acked, seen, admitted>>

Settle(x) == /\ Committed(x) /\ message.s = "locked" /\ message.x = x
             /\ message' = [message EXCEPT !.s = "acked"]
             /\ acked' = acked \cup {x}
             /\ UNCHANGED <<txc, log, safe, locked, seen, admitted>>

\* After a rollback the message is due again, or its consumer holds it as before.
Release(x) == /\ x \in dropped /\ message.s = "locked" /\ message.x = x
              /\ \E s \in {"ready", "out"} : message' = [message EXCEPT !.s = s, !.x = 0]
              /\ UNCHANGED <<txc, log, safe, locked, acked, seen, admitted>>

(* ------------------------------------------------------------------ *)

\* What the present leaders do by themselves, without clients, crashes or late messages.
Driven ==
  \/ \E x \in Txs : \/ issuer[x] = term /\ (Abort(x) \/ Record(x) \/ Learn(x))
                    \/ Finish(x) \/ SaysAborted(term, x) \/ SaysFinished(x) \/ Settle(x) \/ Release(x)
  \/ \E p \in Streams : Save(p) \/ \E x \in Txs : Show(p, x) \/ MarkCommitted(p, x) \/ MarkDropped(p, x)

Next ==
  \/ Driven
  \/ ElectController \/ Deliver \/ TakeBack
  \/ \E x \in Txs : \/ Decide(x) \/ Tell(x) \/ Lock(x) \/ Abort(x) \/ Learn(x)
                    \/ \E t \in 1..MaxTerm : SaysAborted(t, x) \/ \E d \in 0..MaxDeliveries : Begin(x, t, d)
  \/ \E p \in Streams : ElectStream(p) \/ \E x \in Txs : Append1(p, x)
Spec == Init /\ [][Next]_vars

(* ------------------------------------------------------------------ what must hold *)

Kept(p, x) == {o \in Offsets(p) : log[p][o].x = x /\ log[p][o].f = "kept"}

\* T-A: what a committed transaction named is there and stays; of any other nothing is ever applied.
AllOrNothing ==
  \A x \in Txs :
    IF Committed(x)
    THEN /\ \A n \in names[x] : n[2] \in Offsets(n[1]) /\ log[n[1]][n[2]].x = x /\ log[n[1]][n[2]].f # "void"
         /\ x \in Acks => x \in acked \/ (message.s = "locked" /\ message.x = x)
    ELSE x \notin acked /\ \A p \in Streams : Kept(p, x) = {}
\* T-B: readers are shown what is committed, and never anything else at the same place afterwards.
NoAbortedRead ==
  \A r \in seen : /\ Committed(r[3]) /\ r[2] \in Offsets(r[1])
                  /\ log[r[1]][r[2]].x = r[3] /\ log[r[1]][r[2]].f # "void"
\* T-B: no reader skips a committed record. A deposed leader may have any intent open, and hear any answer of the
\* controller, so only a committed marker may hide a record.
Hidden(p, o) == log[p][o].f = "void" \/ (Broken("HidesBeforeMarker") /\ log[p][o].x \in dropped)
NoSkippedCommit == \A x \in Txs : Committed(x) => \A n \in names[x] : n[2] \in Offsets(n[1]) => ~Hidden(n[1], n[2])
\* A late or repeated statement never makes a second record.
NoResurrection ==
  \A x \in Txs, p \in Streams : /\ Cardinality(Kept(p, x)) <= 1
                                /\ Cardinality({r \in seen : r[1] = p /\ r[3] = x}) <= 1
\* T-E: of all transactions that ack the message one commits at most.
OneAck == Cardinality({x \in Acks : Committed(x)}) <= 1 /\ Cardinality(acked) <= 1
\* T-F: an id that was told is that of the record.
IdsAreTrue == \A r \in told : Committed(r[3]) => <<r[1], r[2]>> \in names[r[3]]
\* T5: who was told "rolled back" was told the truth, for ever.
Truth == \A x \in lost : ~Committed(x)
\* T-D: whenever the system has come to rest, nothing is open, locked or half done.
NothingLeft ==
  ~ENABLED Driven =>
    /\ \A p \in Streams, x \in Txs : Open(p, x) = {}
    /\ message.s # "locked"
    /\ \A x \in Txs : rec[x] # "committing"
=============================================================================
