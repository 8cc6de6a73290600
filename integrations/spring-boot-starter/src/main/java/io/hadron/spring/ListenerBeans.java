package io.hadron.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the beans that have listeners, which here include the methods of stages. It sees each bean
 * as it is created, since a declared type, a factory or a proxy can hide its class. Thread-safe; it
 * holds no lock, as Spring holds its own.
 */
final class ListenerBeans implements BeanPostProcessor {
    static final List<Class<? extends Annotation>> ANNOTATIONS =
            List.of(HadronListener.class, HadronStage.class);

    /** Receives a bean as the application sees it, and the class that has its listeners. */
    interface Receiver {
        void accept(Object bean, Class<?> type);
    }

    /**
     * The scopes of Spring's web and batch modules that are never active on a listener's thread.
     */
    private static final Set<String> SCOPES_OF_CALLERS =
            Set.of("request", "session", "websocket", "job", "step");

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory factory;
    private final Map<Class<?>, Map<Method, List<Annotation>>> methods = new ConcurrentHashMap<>();

    /** The classes with listeners, by the names of their beans. */
    private final Map<String, Class<?>> types = new ConcurrentHashMap<>();

    private final Set<String> handedOut = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Receiver follower;

    ListenerBeans(ConfigurableApplicationContext context) {
        this.context = context;
        this.factory = context.getBeanFactory();
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        note(nameOf(bean, name), AopProxyUtils.ultimateTargetClass(bean));
        return bean;
    }

    /** Spring's own proxies are in place by now. The product of a factory passes only here. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        String name = nameOf(bean, beanName);
        note(name, AopProxyUtils.ultimateTargetClass(bean));
        Receiver receiver = follower;
        if (receiver != null) {
            handOut(exposed(name), ScopedProxyUtils.isScopedTarget(name) ? null : bean, receiver);
        }
        return bean;
    }

    private static String nameOf(Object bean, String name) {
        return bean instanceof FactoryBean<?> ? BeanFactory.FACTORY_BEAN_PREFIX + name : name;
    }

    /** The proxy of a scoped bean is a singleton, and listens for its target. */
    private static String exposed(String name) {
        return ScopedProxyUtils.isScopedTarget(name)
                ? ScopedProxyUtils.getOriginalBeanName(name)
                : name;
    }

    private void note(String name, Class<?> type) {
        // Objects that the application only has initialized, such as its tests, are no beans.
        if (!listenersOf(type).isEmpty() && factory.containsLocalBean(name)) {
            types.putIfAbsent(exposed(name), ClassUtils.getUserClass(type));
        }
    }

    /** Hands out the beans that have listeners, and creates the lazy ones among them. */
    void findAll(Receiver receiver) {
        handedOut.clear();
        Set<String> names =
                new TreeSet<>(List.of(factory.getBeanNamesForType(Object.class, true, false)));
        names.addAll(List.of(factory.getBeanNamesForType(FactoryBean.class, true, false)));
        for (String name : names) {
            Class<?> type = factory.getType(name, false);
            if (type == null || types.containsKey(exposed(name))) {
                continue;
            }
            // A bean may be lazy, or older than this post-processor.
            if (!listenersOf(type).isEmpty() && !factory.isSingleton(name)) {
                note(name, type);
            } else if (!listenersOf(type).isEmpty()
                    || (Proxy.isProxyClass(type) && factory.isSingleton(name))) {
                Object bean = factory.getBean(name);
                note(name, AopProxyUtils.ultimateTargetClass(bean));
            }
        }
        new HiddenListeners(context).reveal(List.copyOf(types.values()));
        handOutAll(receiver);
    }

    /** Hands out the beans that are created after {@link #findAll}; null ends that. */
    void follow(@Nullable Receiver receiver) {
        follower = receiver;
        if (receiver != null) {
            handOutAll(receiver);
        }
    }

    private void handOutAll(Receiver receiver) {
        new TreeSet<>(types.keySet()).forEach(name -> handOut(name, null, receiver));
    }

    private void handOut(String name, @Nullable Object inCreation, Receiver receiver) {
        Class<?> type = types.get(name);
        if (type == null || !handedOut.add(name)) {
            return;
        }
        try {
            checkScope(name);
            receiver.accept(inCreation == null ? factory.getBean(name) : inCreation, type);
        } catch (RuntimeException e) {
            // Spring discards the bean, and may create it again.
            handedOut.remove(name);
            throw e;
        }
    }

    private void checkScope(String name) {
        String problem = "the bean " + name + " has a @HadronListener or @HadronStage but ";
        String advice = ". Remove its scope, or move the method to a singleton.";
        if (!factory.isSingleton(name)) {
            throw new IllegalStateException(problem + "is not a singleton" + advice);
        }
        String target = ScopedProxyUtils.getTargetBeanName(name);
        if (factory.containsBeanDefinition(target)) {
            String scope = String.valueOf(factory.getMergedBeanDefinition(target).getScope());
            if (SCOPES_OF_CALLERS.contains(scope)) {
                throw new IllegalStateException(problem + "exists only within a " + scope + advice);
            }
        }
    }

    Map<Method, List<Annotation>> listenersOf(Class<?> type) {
        return methods.computeIfAbsent(type, ListenerBeans::inspect);
    }

    private static Map<Method, List<Annotation>> inspect(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(
                    type,
                    (MethodIntrospector.MetadataLookup<List<Annotation>>)
                            ListenerBeans::annotationsOf);
        } catch (IllegalStateException | LinkageError e) {
            // The beans of libraries may refer to optional classes that are missing.
            if (HiddenListeners.isInClassFile(type)) {
                throw e;
            }
            return Map.of();
        }
    }

    private static @Nullable List<Annotation> annotationsOf(Method method) {
        List<Annotation> found = new ArrayList<>();
        for (Class<? extends Annotation> type : ANNOTATIONS) {
            Annotation annotation = AnnotatedElementUtils.findMergedAnnotation(method, type);
            if (annotation != null) {
                found.add(annotation);
            }
        }
        return found.isEmpty() ? null : found;
    }
}
