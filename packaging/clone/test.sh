# shellcheck shell=sh
# The test lanes and the linters of ./hadron test.

# Containers are removed by the harness itself; inside of one, the engine's ports are on this host.
container_settings() {
    TESTCONTAINERS_RYUK_DISABLED=${TESTCONTAINERS_RYUK_DISABLED:-true}; export TESTCONTAINERS_RYUK_DISABLED
    [ -f /.dockerenv ] && TESTCONTAINERS_HOST_OVERRIDE=${TESTCONTAINERS_HOST_OVERRIDE:-localhost} && export TESTCONTAINERS_HOST_OVERRIDE
    return 0
}

# The last of what each class with a failed test wrote.
show_output_of_failed() {
    find_in_modules target -name 'TEST-*.xml' -path '*-reports*' -newer "$TARGET/test.started" 2>/dev/null |
        while read -r report; do
            grep -q '<failure[ >]\|<error[ >]' "$report" || continue
            written=$(dirname "$report")/$(basename "$report" .xml | sed 's/^TEST-//')-output.txt
            [ -s "$written" ] || continue
            printf '\n--- the end of %s\n' "$written"
            tail -n 80 "$written"
        done
}

# The head, up to the stacks, of what JVMs wrote when they crashed: those of the tests, and those that tests started.
show_crash_reports() {
    find_in_modules . -maxdepth 2 -name 'hs_err_pid*.log' -newer "$TARGET/test.started" 2>/dev/null |
        while read -r report; do
            printf '\n--- the head of %s\n' "$report"
            sed -e '/^siginfo:/q' -e '/^#* *$/d' "$report" | head -n 60
        done
}

# What a test process printed last, as native code does before it aborts: what tests print goes to files.
show_last_output() {
    printf '\n--- the last output of test processes that died\n'
    awk '/^\[INFO\] Running / { said = "" }
        /^[^\[]/ { said = said $0 "\n" }
        /The forked VM terminated/ { printf "%s", said; said = "" }' "$TARGET/test.log" | tail -n 40
    find_in_modules target -name '*.dumpstream' -newer "$TARGET/test.started" 2>/dev/null |
        while read -r printed; do
            printf '\n--- the end of %s\n' "$printed"
            sed -e '/^# Created at/d' -e '/^$/d' -e "s/^Corrupted channel by .* Stream '\(.*\)'\.\$/\1/" "$printed" | tail -n 40
        done
}

# Makes each later Maven of this shell and its children run the formatter, Error Prone and NullAway.
use_linters() {
    # Error Prone finds its options from here.
    cd "$ROOT" || return
    # From the compiler's own path, Error Prone would be loaded and warmed up twice for each module.
    linter_jars=$ROOT/target/linters.path
    maven -q -N -Plinters dependency:build-classpath -DincludeScope=runtime "-Dmdep.outputFile=$linter_jars" < /dev/null || return
    maven_home=$(maven --version < /dev/null | sed -n 's/^Maven home: //p')
    class_path "$maven_home/boot"
    # The optimizing compiler repays its work only if it inlines little.
    MAVEN_OPTS="-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=80 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=1000 ${MAVEN_OPTS:-}"
    # Only _JAVA_OPTIONS overrides the class path that mvn sets. The JVM reads the quotes.
    HADRON_LINTER_FLAGS=$(printf "'-Djava.class.path=%s:%s' %s" "$(cat "$linter_jars")" "$CP" "${_JAVA_OPTIONS:-}")
    MAVEN_ARGS="-Plint ${MAVEN_ARGS:-}"
    export HADRON_LINTER_FLAGS MAVEN_OPTS MAVEN_ARGS
}

run_linters() {
    say "formatting and checking the modules that changed (all of them take several minutes) ..."
    use_linters || return
    { maven -q -T 2 -fae test-compile "$@" < /dev/null 2>&1; echo $? > "$ROOT/target/lint.status"; } |
        grep -v '^Picked up _JAVA_OPTIONS'
    return "$(cat "$ROOT/target/lint.status")"
}

# build_tests [options of Maven]: compiles and packages the modules with their tests, and runs none.
build_tests() {
    say "building the modules and their tests ..."
    rm -f "$ROOT/target/queue-modules"
    [ "$lane" != quick ] || set -- -Dmaven.javadoc.skip=true -Dmaven.source.skip=true -Denforcer.skip=true "$@"
    maven_with_progress -P'queue,!quick' -DskipTests -DskipITs verify "$@" &&
        # The options may have left out the runner.
        { grep -q 'tests/runner$' "$ROOT/target/queue-modules" 2> /dev/null || compile tests/runner; } && return 0
    awk '/^\[ERROR\]|COMPILATION WARNING/ { failed = 1 } failed && !/^\[INFO\]/' "$TARGET/build.log" >&2
    die "the build failed; the whole log is in $TARGET/build.log"
}

# Only the slow tests of tests/system start enough processes to repay the archive.
archive_classes() {
    grep -q 'tests/system$' "$ROOT/target/queue-modules" || return 0
    "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(cat "$ROOT/tests/fixtures/target/queue/class-path")" \
        io.hadron.fixtures.archive.ClassArchive "$ROOT" < /dev/null
}

run_queue() {
    runner=$ROOT/tests/runner/target
    [ "$lane" = quick ] || set -- --all "$@"
    if [ -t 1 ] && [ "${TERM:-dumb}" != dumb ]; then terminal=true; else terminal=false; fi
    "$JAVA_HOME/bin/java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dterminal=$terminal \
        -cp "$runner/classes:$runner/junit-platform-launcher.jar" io.hadron.runner.TestRunner "$ROOT" "$@" < /dev/null
}

# Surefire knows the patterns of -Dtest. Maven goes on after a failure, and the reports decide.
run_named_tests() {
    {
        maven -T 2 -fae -Dmaven.test.failure.ignore=true -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
            -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire=info \
            -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.failsafe=info \
            -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugins.dependency=error \
            -Dorg.slf4j.simpleLogger.log.org.apache.maven.lifecycle.internal.builder.BuilderCommon=error \
            verify "$@" 2>&1 < /dev/null
        echo $? > "$TARGET/test.status"
    } | tee "$TARGET/test.log"
    # A test process that died is no failed test: it is missing from the reports and must not pass.
    if grep -q 'The forked VM terminated\|error in the forked process\|There was a timeout\|Error occurred in starting fork' \
        "$TARGET/test.log"; then
        show_last_output
        return 1
    fi
    return "$(cat "$TARGET/test.status")"
}

# run_tests [--all] [--no-build] [options of Maven]
run_tests() {
    lane=quick named='' building=1 testing=1
    for word in "$@"; do
        shift
        case $word in
            -h | --help)
                echo "usage: hadron test [--all | --lint] [--no-build] [options of Maven]; see CONTRIBUTING.md"
                exit 0 ;;
            --all) lane=all; continue ;;
            --no-build) building=; continue ;;
            # A test that is named runs even if it is slow.
            -Dtest=* | -Dit.test=*) named=1 lane=all ;;
            -DskipTests | -DskipTests=true | -Dmaven.test.skip | -Dmaven.test.skip=true) testing= ;;
        esac
        set -- "$@" "$word"
    done
    begun=$(date +%s)
    container_settings
    lock_build
    touch "$TARGET/test.started"
    if [ "${HADRON_TEST_JAVA17:-}" = 1 ]; then
        if find_jdk_17; then set -- -Pjava17 "-Djava17.home=$found" "$@"; else echo "SKIPPED java17: there is no JDK 17"; fi
    fi
    if [ -n "$named" ]; then
        run_named_tests -P'!quick' "$@"
    else
        if [ -n "$building" ]; then build_tests "$@"
        elif [ ! -f "$ROOT/target/queue-modules" ]; then die "no tests are built yet; run again without --no-build"; fi
        [ -n "$testing" ] || exit 0
        [ "$lane" = quick ] || archive_classes || die "the class archive could not be made"
        run_queue "$@"
    fi
    status=$?
    show_crash_reports
    show_output_of_failed
    find_in_modules target -name '*SimulationTest-output.txt' -newer "$TARGET/test.started" -exec grep -h '^Simulated ' {} + | sort
    find_in_modules target -name 'TEST-*.xml' -path '*-reports*' -newer "$TARGET/test.started" -exec cat {} + 2>/dev/null |
        LC_ALL=C awk -v status="$status" -v lane="$lane" -v seconds=$(($(date +%s) - begun)) -f "$PARTS/clone/summary.awk"
    status=$?
    unlock_build
    exit $status
}

# run_kafka_clients [NAME...]: runs the trials of tests/kafka-clients whose names start so, and exits.
run_kafka_clients() {
    case " $*" in *" -"*) die "usage: hadron compat kafka [NAME...]; docs/guide/kafka.md lists the names" ;; esac
    need_maven
    "$ROOT/tests/kafka-clients/install" "$@"
    run_tests -pl tests/kafka-clients -am -Dtest=AllClientsTest "-Dhadron.kafka.clients=$*" -Dtest.quiet=false \
        -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.javadoc.skip=true -Dmaven.source.skip=true
}
