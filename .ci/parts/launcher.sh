# shellcheck shell=bash
# Loads the functions of ./hadron that find a JDK, call Maven and prepare the tests.

ROOT=$(pwd -P)
PARTS=$ROOT/packaging
TARGET=$ROOT/cli/target
DIST=$TARGET/dist
LIB=$DIST/lib
CACHES=$DIST/aot
. "$PARTS/launcher/run.sh"
. "$PARTS/launcher/caches.sh"
. "$PARTS/clone/jdk.sh"
. "$PARTS/clone/build.sh"
. "$PARTS/clone/test.sh"
