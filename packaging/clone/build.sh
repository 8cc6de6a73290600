# shellcheck shell=sh
# Builds a clone with Maven when its sources have changed.

need_maven() {
    command -v mvn >/dev/null 2>&1 && return 0
    say "hadron: needs Maven 3.10 or newer to build, and there is no mvn on the PATH. Install it, for example:"
    say "    brew install maven        (macOS)"
    say "    sdk install maven         (Linux, with https://sdkman.io)"
    exit 1
}

# HADRON_LINTER_FLAGS comes from use_linters.
maven() {
    jvm_flags
    MAVEN_OPTS="$jvm -Xms1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" \
        env ${HADRON_LINTER_FLAGS:+"_JAVA_OPTIONS=$HADRON_LINTER_FLAGS"} mvn -B -Dstyle.color=never -f "$ROOT/pom.xml" "$@"
}

# find_in_modules PATH EXPRESSION...: runs find on PATH of every module of the build, at any depth.
find_in_modules() {
    below=$1; shift
    modules=$(sed -n 's|.*<module>\(.*\)</module>.*|\1|p' "$ROOT/pom.xml")
    for module in $modules; do set -- "$ROOT/$module/$below" "$@"; done
    find "$@" 2>/dev/null
}

# Directories count too: their time changes when a file in them is removed.
is_stale() {
    [ -f "$DIST/.built" ] || return 0
    newer=$(find_in_modules pom.xml "$ROOT/pom.xml" "$PARTS/jvm" -newer "$DIST/.built"; find_in_modules src/main -newer "$DIST/.built")
    [ -n "$newer" ]
}

# One build at a time; the lock of a launcher that died is taken over.
lock_build() {
    lock=$TARGET/build.lock
    mkdir -p "$TARGET" || exit 1
    waited=0
    until mkdir "$lock" 2>/dev/null; do
        owner=$(cat "$lock/pid" 2>/dev/null)
        # A lock without an owner for long belongs to one that died between two lines.
        if [ -n "$owner" ]; then kill -0 "$owner" 2>/dev/null || rm -rf "$lock"
        elif [ $waited -ge 5 ]; then rm -rf "$lock"; fi
        waited=$((waited + 1))
        sleep 1
    done
    echo $$ > "$lock/pid"
    trap 'rm -rf "$lock"' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM HUP
}

unlock_build() {
    rm -rf "$lock"
    trap - EXIT INT TERM HUP
}

# Runs Maven with a line for each module. The log is in build.log.
maven_with_progress() {
    {
        maven -T 1C "$@" < /dev/null 2>&1
        echo $? > "$TARGET/build.status"
    } | tee "$TARGET/build.log" | while read -r _ verb project rest; do
        case "$verb $project $rest" in "Building Hadron "[!0-9]*"]") say "  ${rest##* } ${rest%% [0-9]*}" ;; esac
    done
    [ "$(cat "$TARGET/build.status")" = 0 ]
}

# compile MODULES: builds the modules of a list with commas, and those that they need.
compile() { maven_with_progress -Dmaven.test.skip=true -Denforcer.skipRules=dependencyConvergence -pl "$1" -am package; }

# Fails when there was nothing to clear.
clear_classes() {
    [ -d "$ROOT/proto/target/classes" ] || return 1
    for made in classes generated-sources protobuf-maven-plugin; do find_in_modules "target/$made" -prune -exec rm -rf {} +; done
    return 0
}

compile_or_die() {
    # What an older version left behind can break a build: a failed one gets a second chance from scratch.
    compile "$1" || { clear_classes && compile "$1"; } || {
        tail -n 40 "$TARGET/build.log" >&2
        die "the build failed; the whole log is in $TARGET/build.log"
    }
}

build_product() {
    if [ -f "$DIST/.built" ]; then say "building Hadron (sources changed) ..."
    else say "building Hadron (first use, one to three minutes) ..."; fi
    touch "$TARGET/build.started"
    rm -f "$DIST"/.built-*
    compile_or_die "cli${tool:+,$tool}"
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$ROOT/packaging/StackMaps.java" "$LIB/picocli.jar" >> "$TARGET/build.log" 2>&1 ||
        say "hadron: commands will start more slowly; see $TARGET/build.log"
    rm -rf "$CACHES"
    mv "$TARGET/build.started" "$DIST/.built"
    train_later cli server > "$TARGET/training.pid"
}

lacks_tool() { [ -n "$tool" ] && [ ! -f "$DIST/.built-${tool##*/}" ]; }

# build [MODULE]: builds the product, and the module of a developer's tool if the command runs one.
build() {
    tool=${1:-}
    if [ "${HADRON_NO_BUILD:-}" = 1 ]; then
        [ -d "$LIB" ] || die "nothing is built yet; run again without HADRON_NO_BUILD"
        [ -z "$tool" ] || [ -d "$ROOT/$tool/target/dist/lib" ] || die "$tool is not built yet; run again without HADRON_NO_BUILD"
        return 0
    fi
    is_stale || lacks_tool || return 0
    need_maven
    lock_build
    if is_stale; then
        build_product
    elif lacks_tool; then
        say "building $tool ..."
        compile_or_die "$tool"
    fi
    [ -z "$tool" ] || touch "$DIST/.built-${tool##*/}"
    unlock_build
}

# The tests hold the lock of the build and need the whole machine, so a training waits for their end.
# Fails if a new build has removed the folder of this training meanwhile.
await_quiet() {
    while kill -0 "$(cat "$TARGET/build.lock/pid")"; do
        touch "$TARGET/training.pid"
        sleep 2
    done
    [ -d "$MAKING" ]
}

# The id of an old training may belong to another process by now.
is_training() {
    [ -n "$(find "$TARGET/training.pid" -mmin -15)" ] && ps -o stat= -p "$(cat "$TARGET/training.pid")" | grep -qv Z
}

# The training takes half of a small machine, and nodes that start before its end have no cache.
await_training() {
    is_training 2> /dev/null || return 0
    say "waiting for the build's start caches, whose training would disturb the measurement (about three minutes) ..."
    while is_training 2> /dev/null; do sleep 1; done
}
