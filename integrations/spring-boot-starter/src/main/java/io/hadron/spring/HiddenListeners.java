package io.hadron.spring;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.AbstractTypeHierarchyTraversingFilter;
import org.springframework.util.ClassUtils;

/**
 * Creates the lazy beans whose declared type may hide a listener. Only running a factory tells the
 * class of its bean, and running all would undo their laziness. So a factory runs only if the
 * application's packages have a class with a listener that fits its type, and has no bean yet.
 */
final class HiddenListeners {
    private static final Log LOG = LogFactory.getLog(HiddenListeners.class);

    /** Matches a class that has or inherits a listener, without loading it. */
    private static final class HasListener extends AbstractTypeHierarchyTraversingFilter {
        HasListener() {
            super(true, true);
        }

        @Override
        protected boolean matchSelf(MetadataReader file) {
            return ListenerBeans.ANNOTATIONS.stream()
                    .map(Class::getName)
                    .anyMatch(file.getAnnotationMetadata()::hasAnnotatedMethods);
        }

        @Override
        protected @Nullable Boolean matchSuperClass(String name) {
            return name.startsWith("java.") ? false : null;
        }

        @Override
        protected @Nullable Boolean matchInterface(String name) {
            return matchSuperClass(name);
        }
    }

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory factory;
    private final MetadataReaderFactory files;
    private final List<String> roots;
    private final List<String> factoryBeans;
    private final Map<String, List<Class<?>>> scanned = new HashMap<>();

    HiddenListeners(ConfigurableApplicationContext context) {
        this.context = context;
        this.factory = context.getBeanFactory();
        this.files = new CachingMetadataReaderFactory(context.getClassLoader());
        this.factoryBeans = List.of(factory.getBeanNamesForType(FactoryBean.class, true, false));
        this.roots =
                AutoConfigurationPackages.has(factory)
                        ? AutoConfigurationPackages.get(factory)
                        : List.of();
    }

    /** Returns whether a class that reflection cannot read has a listener. */
    static boolean isInClassFile(Class<?> type) {
        MetadataReaderFactory files = new CachingMetadataReaderFactory(type.getClassLoader());
        try {
            return new HasListener()
                    .match(files.getMetadataReader(ClassUtils.getUserClass(type).getName()), files);
        } catch (IOException generatedAtRuntime) {
            return false;
        }
    }

    /**
     * Creates the beans.
     *
     * @param known the classes with listeners that have a bean
     */
    void reveal(List<Class<?>> known) {
        for (String name : factory.getBeanDefinitionNames()) {
            String maker = maker(name);
            if (maker == null || isFramework(maker)) {
                continue;
            }
            Class<?> declared = factory.getType(name, false);
            Set<String> packages = new LinkedHashSet<>(roots);
            if (!isApplication(maker)) {
                packages.add(ClassUtils.getPackageName(maker));
            }
            packages.stream()
                    .flatMap(each -> scanned.computeIfAbsent(each, this::scan).stream())
                    .filter(type -> !known.contains(type))
                    .filter(type -> declared == null || declared.isAssignableFrom(type))
                    .findFirst()
                    .ifPresent(type -> create(name, type));
        }
    }

    /** Returns the class whose code chooses the class of a bean; null if that is known. */
    private @Nullable String maker(String name) {
        BeanDefinition definition = factory.getBeanDefinition(name);
        if (definition.isAbstract()) {
            return null;
        }
        boolean product = factoryBeans.contains(BeanFactory.FACTORY_BEAN_PREFIX + name);
        if (factory.containsSingleton(name) && !product) {
            return null;
        }
        MethodMetadata method =
                definition instanceof AnnotatedBeanDefinition annotated
                        ? annotated.getFactoryMethodMetadata()
                        : null;
        if (method != null) {
            return method.getDeclaringClassName();
        }
        boolean supplied =
                definition instanceof AbstractBeanDefinition plain
                        && plain.getInstanceSupplier() != null;
        return product || supplied || definition.getFactoryMethodName() != null
                ? definition.getBeanClassName()
                : null;
    }

    private boolean isFramework(String className) {
        return className.startsWith("org.springframework.") && !isApplication(className);
    }

    private boolean isApplication(String className) {
        return roots.stream().anyMatch(root -> className.startsWith(root + "."));
    }

    private List<Class<?>> scan(String packageName) {
        // Below the unnamed package lies the whole class path.
        String folders = packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/**/";
        List<Class<?>> found = new ArrayList<>();
        try {
            for (Resource resource : context.getResources("classpath*:" + folders + "*.class")) {
                addIfListener(resource, found);
            }
        } catch (IOException e) {
            LOG.warn(
                    "Cannot search " + packageName + " for the listeners and stages of lazy beans",
                    e);
        }
        return found;
    }

    private void addIfListener(Resource resource, List<Class<?>> found) throws IOException {
        try {
            MetadataReader file = files.getMetadataReader(resource);
            if (file.getClassMetadata().isConcrete() && new HasListener().match(file, files)) {
                found.add(
                        ClassUtils.forName(
                                file.getClassMetadata().getClassName(), context.getClassLoader()));
            }
        } catch (ClassNotFoundException | LinkageError e) {
            LOG.debug(resource + " cannot be loaded, so it has no bean", e);
        }
    }

    private void create(String name, Class<?> suspect) {
        try {
            factory.getBean(name);
        } catch (BeansException e) {
            // The bean may be of another class, and lazy because it cannot be created yet.
            LOG.warn(
                    "The bean "
                            + name
                            + " cannot be created. If it is a "
                            + suspect.getName()
                            + ", its listeners and stages do not run. Declare the bean with its own class.",
                    e);
        }
    }
}
