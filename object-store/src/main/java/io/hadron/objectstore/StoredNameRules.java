package io.hadron.objectstore;

import java.io.IOException;

/** The rules for names that all stores share. */
final class StoredNameRules {
    static final String LOCK = ".hadron-lock";

    private StoredNameRules() {}

    /** Refuses a name that could leave the store: names may come from a manifest. */
    static String checked(String name) throws IOException {
        for (String part : name.split("/", -1)) {
            if (part.isEmpty()
                    || part.equals(".")
                    || part.equals("..")
                    || part.chars().anyMatch(c -> c < ' ' || c == '\\')) {
                throw new IOException("'" + name + "' is not the name of a file in a backup");
            }
        }
        return name;
    }

    static void checkCount(int files, String location) throws IOException {
        if (files > ObjectStore.MAX_FILES) {
            throw new IOException(
                    location
                            + " has more than "
                            + ObjectStore.MAX_FILES
                            + " files; give each backup a folder of its own");
        }
    }

    static ObjectStore.Taken locked(String location) {
        return new ObjectStore.Taken("another backup run writes to " + location);
    }
}
