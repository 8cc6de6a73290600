package io.hadron.control.tier;

import io.hadron.control.share.Team;

/** For whom a download is made, and in which partition's folder. */
record Lane(Team team, String folder) {
    /** The node's own requests take turns with readers, so that these cannot hold up uploads. */
    static final Team UPKEEP = new Team("the tier's upkeep");

    String stream() {
        return folder.substring(0, folder.lastIndexOf('/', folder.length() - 2) + 1);
    }
}
