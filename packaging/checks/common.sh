set -euo pipefail

fail() { echo "FAILED: $*" >&2; exit 1; }
skip() { echo "SKIPPED ${0##*/}: $*"; exit 0; }

# expect TEXT COMMAND...: the output of the command contains the text.
expect() {
    local said
    said=$("${@:2}") || fail "${*:2}"
    [[ $said == *"$1"* ]] || fail "${*:2} printed '$said', not '$1'"
}

# eventually COMMAND...: the command succeeds within two minutes.
eventually() {
    local end=$((SECONDS + 120))
    until ("$@") > /dev/null 2>&1; do
        [ $SECONDS -lt $end ] || { "$@" || fail "$*"; }
        sleep 0.2
    done
}
