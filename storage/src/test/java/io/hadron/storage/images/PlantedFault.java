package io.hadron.storage.images;

import io.hadron.storage.rocksdb.ImagedStore;

/** Bugs of a store, made by leaving calls out of its trace. The images must show each of them. */
enum PlantedFault {
    NONE,
    JOURNAL_NOT_SYNCED,
    JOURNAL_FOLDER_NOT_SYNCED,
    TABLES_NOT_SYNCED,
    /** Journal files are then reused before their flush is durable. */
    MANIFEST_NOT_SYNCED,
    IDENTITY_NOT_SYNCED;

    boolean drops(DiskEvent event, String file) {
        return event.isSync()
                && switch (this) {
                    case NONE -> false;
                    case JOURNAL_NOT_SYNCED -> ImagedStore.isJournal(file);
                    case JOURNAL_FOLDER_NOT_SYNCED -> file.equals(ImagedStore.JOURNAL_FOLDER);
                    case TABLES_NOT_SYNCED -> file.endsWith(".sst");
                    case MANIFEST_NOT_SYNCED -> file.contains("MANIFEST");
                    case IDENTITY_NOT_SYNCED -> file.startsWith("identity");
                };
    }
}
