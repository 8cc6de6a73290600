package io.hadron.storage.rocksdb;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import org.rocksdb.ReadOptions;

/**
 * Keeps iterators from reading blob files. RocksDB's Java binding lacks this option, so its C
 * interface sets it. Both interfaces use the same native object.
 */
@SuppressWarnings("restricted")
final class KeysOnly {
    /** Empty if the library of this platform has no C interface. */
    private static final Optional<MethodHandle> SETTER = find();

    private KeysOnly() {}

    private static Optional<MethodHandle> find() {
        NativeLibrary.load();
        return SymbolLookup.loaderLookup()
                .find("rocksdb_readoptions_set_allow_unprepared_value")
                .map(function ->
                        Linker.nativeLinker()
                                .downcallHandle(
                                        function, FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_BYTE)));
    }

    /** Sets the option where possible. Iterators with these options must not read values. */
    static void set(ReadOptions options) {
        if (SETTER.isEmpty()) {
            return;
        }
        try {
            SETTER.get().invokeExact(options.getNativeHandle(), (byte) 1);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
