package io.hadron.rules.walls;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.HashMap;
import java.util.Map;

/**
 * No dependency on a forbidden class. ArchUnit's own condition judges a class anew for each
 * dependency on it, which is too slow for dozens of rules over all modules.
 */
final class DependencyCondition extends ArchCondition<JavaClass> {
    private final DescribedPredicate<JavaClass> forbidden;
    private final Map<JavaClass, Boolean> verdicts = new HashMap<>();

    private DependencyCondition(DescribedPredicate<JavaClass> forbidden) {
        super("not depend on classes that %s", forbidden.getDescription());
        this.forbidden = forbidden;
    }

    static DependencyCondition notDependOn(DescribedPredicate<JavaClass> forbidden) {
        return new DependencyCondition(forbidden);
    }

    @Override
    public void check(JavaClass item, ConditionEvents events) {
        for (var dependency : item.getDirectDependenciesFromSelf()) {
            if (verdicts.computeIfAbsent(dependency.getTargetClass(), forbidden::test)) {
                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
            }
        }
    }
}
