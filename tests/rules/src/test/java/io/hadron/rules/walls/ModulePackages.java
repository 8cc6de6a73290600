package io.hadron.rules.walls;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;

/** Makes a slice of each package of a module, the root package included. */
record ModulePackages(String root) implements SliceAssignment {
    /**
     * The released API has two packages that name each other: {@code HadronClient.admin()} returns
     * an {@code Admin}, which takes a {@code StartAt}. They count as one.
     */
    private static final String CLIENT_ADMIN = "io.hadron.client.admin";

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        String name = type.getPackageName();
        if (!name.equals(root) && !name.startsWith(root + ".")) {
            return SliceIdentifier.ignore();
        }
        return SliceIdentifier.of(name.equals(CLIENT_ADMIN) ? root : name);
    }

    @Override
    public String getDescription() {
        return "the packages of " + root;
    }
}
