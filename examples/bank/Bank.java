import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.GroupInfo;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A bank on two streams. Its tellers turn each transfer into two bookings, exactly once. */
public final class Bank {
    private static final int ACCOUNTS = 20;
    private static final long OPENING_BALANCE = 10_000;
    private static final String SCHEMA =
            """
            {kind: Stream, metadata: {name: transfers}, spec: {partitions: 3}}
            ---
            {kind: Stream, metadata: {name: bookings}, spec: {partitions: 3}}
            ---
            {kind: Group, metadata: {name: tellers}, spec: {stream: transfers}}
            """;

    public static void main(String[] args) throws InterruptedException {
        try (HadronClient hadron = HadronClient.connect(args[1])) {
            switch (args[0]) {
                case "open" -> open(hadron, Integer.parseInt(args[2]));
                case "teller" -> serve(hadron);
                case "await" -> await(hadron, Integer.parseInt(args[2]));
                case "audit" -> audit(hadron);
                default -> throw new IllegalArgumentException("unknown command " + args[0]);
            }
        }
    }

    /** Either the transfer is acknowledged and both bookings exist, or none of that is true. */
    private static Outcome book(Delivery transfer) {
        String[] fromToAmount = transfer.valueText().split(" ");
        try (Transaction tx = transfer.begin()) {
            tx.publish("bookings", Event.record(fromToAmount[0], "-" + fromToAmount[2]));
            tx.publish("bookings", Event.record(fromToAmount[1], fromToAmount[2]));
            tx.commit();
            return Outcome.ack();
        } catch (HadronException e) {
            // Also right if the outcome is unknown: a committed transfer does not come again.
            return Outcome.retryLater(Duration.ofMillis(100));
        }
    }

    private static void serve(HadronClient hadron) throws InterruptedException {
        hadron.subscription("transfers").group("tellers").maxInFlight(3).handle(Bank::book).await();
    }

    private static void open(HadronClient hadron, int transfers) {
        hadron.admin().apply(ChangeSet.of("bank.yaml", SCHEMA));
        Random random = new Random();
        try (Publisher publisher = hadron.publisher("transfers")) {
            for (int i = 0; i < transfers; i++) {
                String from = "account" + random.nextInt(ACCOUNTS);
                String to = "account" + random.nextInt(ACCOUNTS);
                int amount = 1 + random.nextInt(100);
                publisher.publishAsync(Event.record(from, from + " " + to + " " + amount));
            }
        }
    }

    /** Waits until at most this many transfers are left. */
    private static void await(HadronClient hadron, int left) throws InterruptedException {
        GroupInfo tellers = hadron.admin().group("tellers");
        while (!tellers.isComplete() || tellers.lag() > left) {
            Thread.sleep(100);
            tellers = hadron.admin().group("tellers");
        }
        System.out.println(tellers.lag() + " transfers are left");
    }

    /** Computes all balances twice: from the transfers, and from the bookings. */
    private static void audit(HadronClient hadron) {
        Map<String, Long> expected = new TreeMap<>();
        long transfers = read(hadron, "transfers", transfer -> {
            String[] fromToAmount = transfer.valueText().split(" ");
            expected.merge(fromToAmount[0], -Long.parseLong(fromToAmount[2]), Long::sum);
            expected.merge(fromToAmount[1], Long.parseLong(fromToAmount[2]), Long::sum);
        });
        Map<String, Long> booked = new TreeMap<>();
        long bookings = read(hadron, "bookings", booking ->
                booked.merge(booking.keyText(), Long.parseLong(booking.valueText()), Long::sum));
        long before = ACCOUNTS * OPENING_BALANCE;
        long after = booked.values().stream().reduce(before, Long::sum);
        System.out.printf(
                "%d transfers, %d bookings; the sum was %d and is %d%n",
                transfers, bookings, before, after);
        if (bookings != 2 * transfers || !booked.equals(expected)) {
            throw new IllegalStateException("expected " + expected + ", booked " + booked);
        }
        System.out.println("every balance is right");
    }

    private static long read(
            HadronClient hadron, String stream, java.util.function.Consumer<Message> action) {
        long count = 0;
        try (Reader reader = hadron.reader(stream).open()) {
            while (!reader.caughtUp()) {
                Message message = reader.poll(Duration.ofMillis(100));
                if (message != null) {
                    action.accept(message);
                    count++;
                }
            }
        }
        return count;
    }
}
