package io.hadron.client;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;

/** Calls Jackson by reflection: versions 2 and 3 have the same methods in different packages. */
final class JacksonCodec<T> implements Codec<T> {
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    private final Type type;
    private final Object mapper;

    /** A class, or Jackson's form of a generic type. */
    private final Object target;

    private final Object writer;
    private final Method write;
    private final Method read;

    JacksonCodec(Type type, Object mapper) {
        this.type = type;
        this.mapper = mapper;
        try {
            Class<?> api = mapper.getClass();
            Class<?> form = Class.class;
            if (type instanceof Class) {
                target = type;
            } else {
                Method construct = api.getMethod("constructType", Type.class);
                form = construct.getReturnType();
                target = call(construct, mapper, type);
            }
            writer =
                    isWrittenAsDeclared(type)
                            ? call(api.getMethod("writerFor", form), mapper, target)
                            : mapper;
            write = writer.getClass().getMethod("writeValueAsBytes", Object.class);
            read = api.getMethod("readValue", byte[].class, form);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(
                    mapper.getClass() + " is not an ObjectMapper of Jackson", e);
        }
    }

    /**
     * Elements get their type ids only from the declared type, but a subclass would lose its
     * fields.
     */
    private static boolean isWrittenAsDeclared(Type type) {
        return type instanceof ParameterizedType generic
                && generic.getRawType() instanceof Class<?> raw
                && (Modifier.isFinal(raw.getModifiers())
                        || Map.class.isAssignableFrom(raw)
                        || Collection.class.isAssignableFrom(raw));
    }

    static Object newMapper() {
        try {
            try {
                return Class.forName("tools.jackson.databind.json.JsonMapper")
                        .getConstructor()
                        .newInstance();
            } catch (ClassNotFoundException e) {
                return newMapper2();
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Codec.json needs Jackson: add the dependency com.fasterxml.jackson.core:jackson-databind",
                    e);
        }
    }

    /** Gives version 2 the defaults of version 3 for unknown fields, trailing text and dates. */
    private static Object newMapper2() throws ReflectiveOperationException {
        Object mapper = Class.forName(JACKSON_2 + "ObjectMapper").getConstructor().newInstance();
        mapper.getClass().getMethod("findAndRegisterModules").invoke(mapper);
        configure(mapper, "DeserializationFeature", "FAIL_ON_UNKNOWN_PROPERTIES", false);
        configure(mapper, "DeserializationFeature", "FAIL_ON_TRAILING_TOKENS", true);
        configure(mapper, "SerializationFeature", "WRITE_DATES_AS_TIMESTAMPS", false);
        return mapper;
    }

    private static void configure(Object mapper, String kind, String feature, boolean on)
            throws ReflectiveOperationException {
        Class<?> features = Class.forName(JACKSON_2 + kind);
        mapper.getClass()
                .getMethod("configure", features, boolean.class)
                .invoke(mapper, features.getField(feature).get(null), on);
    }

    @Override
    public byte[] encode(T value) {
        return (byte[]) call(write, writer, value);
    }

    @Override
    @SuppressWarnings("unchecked") // Class.cast refuses the boxes of primitive types
    public T decode(byte[] bytes) {
        return (T) call(read, mapper, bytes, target);
    }

    private Object call(Method method, Object receiver, Object... arguments) {
        try {
            Object result = method.invoke(receiver, arguments);
            if (result == null) {
                throw new IllegalArgumentException("the value is the JSON null");
            }
            return result;
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw new IllegalArgumentException(
                    "cannot convert between JSON and " + type.getTypeName() + ": " + e.getCause(),
                    e);
        }
    }
}
