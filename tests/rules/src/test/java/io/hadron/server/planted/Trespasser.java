package io.hadron.server.planted;

import io.hadron.client.admin.Admin;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.AdminCalls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Connection;
import io.hadron.server.api.Api;
import io.hadron.server.api.backup.BackupOperations;
import java.util.List;

/** Planted: uses the insides of the client and of the door. Only {@link #allowed} may. */
public final class Trespasser {
    Object cast(Admin admin) {
        return ((AdminCalls) admin).lane();
    }

    Object lane(Lane lane) {
        return lane;
    }

    Object connection(Connection connection) {
        return connection;
    }

    Object handlers(Api api) {
        return BackupOperations.TABLE.handlersOf(api);
    }

    Object admission(Api api) {
        return api.admissions().enter(null, "", null, null);
    }

    Object allowed(Admin admin, Api api) {
        return ClientTools.of(admin).links().source("", List.of()).roles().size()
                + api.admissions().refused();
    }
}
