import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import io.hadron.bench.workflow.Starter;
import io.hadron.bench.workflow.WorkflowLoad;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;

/** Runs workflows with DBOS, whose engine is a library in this process. Takes a JDBC URL. */
public final class DbosStarter implements Starter {
    private static final String USER = "bench";

    public interface Steps {
        String run(String input);
    }

    public record ThreeSteps(DBOS dbos) implements Steps {
        @Override
        @Workflow
        public String run(String input) {
            String a = dbos.runStep(() -> input, "a");
            String b = dbos.runStep(() -> a, "b");
            return dbos.runStep(() -> b, "c");
        }
    }

    private final String url;
    private final Steps steps;
    private final long finishedEarlier;

    @SuppressWarnings("removal") // while the admin server exists, it must not listen
    private DbosStarter(String url) {
        this.url = url;
        DBOS dbos =
                new DBOS(
                        DBOSConfig.defaults("bench")
                                .withDatabaseUrl(url)
                                .withDbUser(USER)
                                .withDbPassword("unused")
                                .withAppVersion("1")
                                .disableAdminServer());
        steps = dbos.registerProxy(Steps.class, new ThreeSteps(dbos));
        dbos.launch();
        finishedEarlier = count();
    }

    public static void main(String[] args) throws Exception {
        WorkflowLoad.serve(new DbosStarter(args[0]));
    }

    /** A direct call is the fastest way: it needs no queue, and does not poll for the result. */
    @Override
    public CompletableFuture<String> start(String input) {
        return CompletableFuture.supplyAsync(() -> steps.run(input), Thread::startVirtualThread);
    }

    @Override
    public long finished() {
        return count() - finishedEarlier;
    }

    private long count() {
        String query = "select count(*) from dbos.workflow_status where status = 'SUCCESS'";
        try (Connection connection = DriverManager.getConnection(url, USER, "");
                ResultSet rows = connection.createStatement().executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
