# shellcheck shell=sh
# Finds a JDK for a clone of the sources.

MIN_JAVA=25

# Sets `major` to the feature version of the JDK in $1, or to 0 when there is none.
jdk_major() {
    major=0
    [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
    while IFS='=' read -r key value; do
        [ "$key" = JAVA_VERSION ] || continue
        value=${value#\"}; value=${value%%[!0-9]*}
        [ -n "$value" ] && major=$value
        break
    done < "$1/release"
    return 0
}

# The newest JDK of at least $1 in the usual folders, but version $1 itself before a newer one; sets `found`.
scan_jdks() {
    found=; best=0
    for dir in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/java/* /opt/jdk* /opt/*jdk* /usr/local/openjdk* \
        /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-/nonexistent}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
        /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
        "${SDKMAN_DIR:-${HOME:-/nonexistent}/.sdkman}"/candidates/java/* "${HOME:-/nonexistent}"/.jdks/*; do
        jdk_major "$dir"
        [ "$major" -ge "$1" ] || continue
        if [ "$major" -eq "$1" ]; then found=$dir; return 0; fi
        if [ "$major" -gt "$best" ]; then found=$dir; best=$major; fi
    done
    return 0
}

# Sets `found` to a JDK of exactly version 17, or fails.
find_jdk_17() {
    scan_jdks 17
    [ -n "$found" ] && jdk_major "$found" && [ "$major" -eq 17 ]
}

find_jdk() {
    if [ -n "${HADRON_JAVA_HOME:-}" ]; then
        jdk_major "$HADRON_JAVA_HOME"
        [ "$major" -ge $MIN_JAVA ] || die "HADRON_JAVA_HOME=$HADRON_JAVA_HOME is no JDK $MIN_JAVA or newer"
        JAVA_HOME=$HADRON_JAVA_HOME; export JAVA_HOME; return 0
    fi
    if [ -n "${JAVA_HOME:-}" ]; then
        jdk_major "$JAVA_HOME"
        if [ "$major" -ge $MIN_JAVA ]; then export JAVA_HOME; return 0; fi
    fi
    onpath=$(command -v java 2>/dev/null) && onpath=$(readlink -f "$onpath" 2>/dev/null) && {
        dir=${onpath%/bin/java}
        jdk_major "$dir"
        if [ "$major" -ge $MIN_JAVA ]; then JAVA_HOME=$dir; export JAVA_HOME; return 0; fi
    }
    scan_jdks $MIN_JAVA
    [ -n "$found" ] || {
        say "hadron: needs a JDK $MIN_JAVA or newer, and none was found in HADRON_JAVA_HOME, JAVA_HOME, PATH or the usual folders."
        say "Install one, for example:"
        say "    sdk install java 25-tem                 (https://sdkman.io)"
        say "    apt-get install temurin-25-jdk          (Debian, Ubuntu; from https://adoptium.net/installation/linux)"
        say "    brew install openjdk@25                 (macOS)"
        say "or point HADRON_JAVA_HOME at one."
        exit 1
    }
    JAVA_HOME=$found; export JAVA_HOME
    jdk_major "$JAVA_HOME"
}
