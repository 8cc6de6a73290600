package io.hadron.spring;

import io.hadron.client.Codec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Chooses the application's JSON mapper for the values of a listener or a stage. */
final class Mappers {
    private static final Log LOG = LogFactory.getLog(Mappers.class);
    private static final String JACKSON_3 = "tools.jackson.databind.";
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    private final ApplicationContext context;
    private final String user;
    private final String advice;

    Mappers(ApplicationContext context, Class<?> annotation) {
        this.user = "@" + annotation.getSimpleName();
        this.advice = "name the bean in " + user + "(mapper = ...).";
        this.context = context;
    }

    /**
     * Returns the codec for a type.
     *
     * @param named the bean that the annotation names; empty = none
     */
    Codec<?> codec(Type type, String named) {
        if (!named.isEmpty()) {
            return Codec.json(type, context.getBean(named));
        }
        Class<?> json3 = load(JACKSON_3 + "json.JsonMapper");
        Class<?> three = names(json3).isEmpty() ? load(JACKSON_3 + "ObjectMapper") : json3;
        Class<?> two = load(JACKSON_2 + "ObjectMapper");
        if (two != null && !names(two).isEmpty() && names(json3).isEmpty()) {
            checkAnnotations(type, JACKSON_2, JACKSON_3);
            return Codec.json(type, choose(two));
        }
        if (three == null) {
            return Codec.json(type);
        }
        checkAnnotations(type, JACKSON_3, JACKSON_2);
        if (!names(two).isEmpty()) {
            LOG.warn(
                    "A "
                            + user
                            + " reads "
                            + type.getTypeName()
                            + " with the mapper of Jackson 3, not with "
                            + names(two)
                            + " of Jackson 2. To choose, "
                            + advice);
        }
        // The other subclasses read XML, YAML and the like.
        boolean readsJson =
                three == json3
                        || names(three).stream()
                                .map(name -> context.getBean(name).getClass())
                                .anyMatch(each -> each == three || each == json3);
        return readsJson ? Codec.json(type, choose(three)) : Codec.json(type);
    }

    private @Nullable Class<?> load(String name) {
        ClassLoader loader = context.getClassLoader();
        return ClassUtils.isPresent(name, loader)
                ? ClassUtils.resolveClassName(name, loader)
                : null;
    }

    private List<String> names(@Nullable Class<?> type) {
        return type == null
                ? List.of()
                : List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, type));
    }

    private Object choose(Class<?> type) {
        Object unique = context.getBeanProvider(type).getIfUnique();
        if (unique != null) {
            return unique;
        }
        for (String usual : List.of("objectMapper", "jsonMapper")) {
            if (names(type).contains(usual)) {
                return context.getBean(usual);
            }
        }
        throw new IllegalStateException(
                "a "
                        + user
                        + " cannot choose among the JSON mappers "
                        + names(type)
                        + ". Mark one as @Primary, or "
                        + advice);
    }

    /** Each version of Jackson ignores the other's naming strategy, and leaves the fields empty. */
    private void checkAnnotations(Type whole, String used, String other) {
        if (whole instanceof ParameterizedType generic) {
            for (Type argument : generic.getActualTypeArguments()) {
                checkAnnotations(argument, used, other);
            }
        }
        Class<?> type = ResolvableType.forType(whole).toClass();
        String naming = "annotation.JsonNaming";
        Class<?> element = type.isArray() ? type.getComponentType() : type;
        MergedAnnotations all =
                MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        if (all.isPresent(other + naming) && !all.isPresent(used + naming)) {
            throw new IllegalStateException(
                    "the mapper of a "
                            + user
                            + " would ignore the @JsonNaming of "
                            + element.getName()
                            + ". Use "
                            + used
                            + naming
                            + ", or "
                            + advice);
        }
    }
}
