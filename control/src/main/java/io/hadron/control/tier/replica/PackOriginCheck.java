package io.hadron.control.tier.replica;

import io.hadron.core.tier.Catalog;
import io.hadron.proto.batch.Origins;
import java.util.function.Predicate;

/** Tells whether a pack has the records of a log. Equal origins at its last offset prove that. */
record PackOriginCheck(Origins origins) implements Predicate<Catalog.Stored> {
    @Override
    public boolean test(Catalog.Stored pack) {
        long last = pack.ref().end() - 1;
        return origins.at(last) == Origins.decode(pack.catalog().origins()).at(last);
    }
}
