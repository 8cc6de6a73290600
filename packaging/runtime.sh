# Parts of every package and image. Needs $root, the top of the sources. The first argument is always a JDK.

# Removes the native libraries of other platforms from the jars in $2.
keep_own_natives() {
    "$1/bin/java" -XX:TieredStopAtLevel=1 "$root/packaging/OwnNatives.java" "$2"/*.jar
}

# Makes a Java runtime in $2.
link_runtime() {
    "$1/bin/jlink" -J-XX:TieredStopAtLevel=1 --output "$2" --strip-java-debug-attributes --no-header-files --no-man-pages \
        --add-modules java.base,java.compiler,java.instrument,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.crypto.ec,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs
}

# Copies this machine's C libraries for all programs below $2, to the places where the loader looks.
copy_c_libraries() {
    mkdir -p "$2/natives" "$2/etc"
    (cd "$2/natives" && "$1/bin/jar" xf "$2/opt/hadron/lib/rocksdbjni.jar")
    {
        find "$2" -type f \( -name '*.so' -o -perm -100 \) | while read -r file; do ldd "$file" 2>/dev/null || true; done |
            grep -vF "$2" | sed -n 's/.*=> \(\/[^ ]*\) .*/\1/p; s/^[[:space:]]*\(\/[^ ]*\) (.*/\1/p'
        # Names are looked up by plug-ins that no program is linked with.
        ls /lib/*-linux-gnu/libnss_dns.so.2 /lib/*-linux-gnu/libnss_files.so.2 /lib/*-linux-gnu/libresolv.so.2 2>/dev/null || true
    } | sort -u | while read -r file; do install -D "$file" "$2$file"; done
    rm -rf "$2/natives"
    echo 'hosts: files dns' > "$2/etc/nsswitch.conf"
}
