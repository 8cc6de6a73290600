package io.hadron.worker.load;

import io.hadron.operations.plugin.Use;
import io.hadron.plugin.Factory;
import io.hadron.plugin.JobFactory;
import io.hadron.plugin.SinkFactory;
import io.hadron.plugin.StageFactory;
import java.util.List;
import java.util.Optional;

/** The factories of one origin, such as a jar. */
record Factories(List<Factory> all) {
    static Use useOf(Factory factory) {
        return switch (factory) {
            case SinkFactory _ -> Use.SINK;
            case JobFactory _ -> Use.JOB;
            case StageFactory _ -> Use.STAGE;
            default -> Use.SOURCE;
        };
    }

    Optional<Factory> named(Use use, String name) {
        return of(use).stream().filter(factory -> factory.name().equals(name)).findFirst();
    }

    /** The name of a plugin also stands for its only factory of a use. */
    Optional<Factory> only(Use use) {
        return Optional.of(of(use)).filter(found -> found.size() == 1).map(List::getFirst);
    }

    List<String> types() {
        return all.stream().map(factory -> useOf(factory).type(factory.name())).toList();
    }

    private List<Factory> of(Use use) {
        return all.stream().filter(factory -> useOf(factory) == use).toList();
    }
}
