package io.hadron.cli.backup;

import io.hadron.cli.session.Session;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.backup.format.StoreCalls;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name the place of a backup. */
final class Destination {
    @Parameters(
            index = "0",
            paramLabel = "DEST",
            description =
                    "A directory, or s3://bucket/prefix with AWS_ variables, a profile or a role.")
    private String place = "";

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "Address of an S3 service other than Amazon's.")
    private @Nullable String endpoint;

    ObjectStore open(Session session) {
        String expanded = place.startsWith("~/") ? session.env().path(place).toString() : place;
        return StoreCalls.get(() ->
                BackupStores.open(expanded, endpoint, session.env().variables(), session::say));
    }

    boolean contains(Session session, Path file) {
        return !place.isBlank()
                && file.toAbsolutePath()
                        .normalize()
                        .startsWith(session.env().path(place).toAbsolutePath().normalize());
    }
}
