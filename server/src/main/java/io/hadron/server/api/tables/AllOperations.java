package io.hadron.server.api.tables;

import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.DataOperations;
import io.hadron.server.api.Operation;
import io.hadron.server.api.SecureOperations;
import io.hadron.server.api.Table;
import io.hadron.server.api.backup.BackupOperations;
import io.hadron.server.api.credential.AccessOperations;
import io.hadron.server.api.kafkagroup.KafkaGroupOperations;
import io.hadron.server.api.link.LinkOperations;
import io.hadron.server.api.node.NodeAdminOperations;
import io.hadron.server.api.progress.ProgressOperations;
import io.hadron.server.api.registry.RegistryOperations;
import io.hadron.server.api.tier.TierOperations;
import java.util.List;
import java.util.stream.Stream;

/** The rows of all tables. A new feature adds its table here. */
public final class AllOperations {
    public static final List<Operation<?>> ROWS =
            Stream.<Table<?>>of(
                            DataOperations.TABLE,
                            AdminOperations.TABLE,
                            NodeAdminOperations.TABLE,
                            SecureOperations.TABLE,
                            AccessOperations.TABLE,
                            BackupOperations.TABLE,
                            KafkaGroupOperations.TABLE,
                            LinkOperations.TABLE,
                            ProgressOperations.TABLE,
                            RegistryOperations.TABLE,
                            TierOperations.TABLE)
                    .flatMap(Table::rows)
                    .toList();

    private AllOperations() {}
}
