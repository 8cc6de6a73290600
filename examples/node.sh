# Sourced by the examples of pipelines: a node in a temporary directory, and workers that can be killed.
hadron=$here/../../hadron
port=${PORT:-7600}
export HADRON_URL=hadron://127.0.0.1:$port

work=$(mktemp -d)
declare -A pids
trap 'kill -9 "${pids[@]}" 2>/dev/null || true; wait 2>/dev/null; rm -rf "$work"' EXIT

"$hadron" --version # builds Hadron if necessary

start_node() {
    : > "$work/node.log"
    "$hadron" server dev --data "$work/data" --port "$port" --http-port 0 >> "$work/node.log" 2>&1 &
    pids[node]=$!
    until grep -q '^ready' "$work/node.log"; do
        kill -0 "${pids[node]}" 2>/dev/null || { cat "$work/node.log" >&2; exit 1; }
        sleep 0.1
    done
}

kill_hard() {
    echo "kill -9 of $1"
    { kill -9 "${pids[$1]}"; wait "${pids[$1]}"; } 2>/dev/null || true
}

# Waits until so many instances of a pipeline are done, and their outputs are in their streams.
await_done() {
    local deadline=$((SECONDS + 300)) figures
    while true; do
        figures=$("$hadron" pipeline list "$1" -o ndjson 2>/dev/null || true)
        [[ $figures =~ \"done\":([0-9]+).*\"unplaced\":([0-9]+) ]] && ((BASH_REMATCH[1] >= $2)) &&
            ((BASH_REMATCH[2] == 0 || BASH_REMATCH[1] > $2)) && return
        ((SECONDS < deadline)) || { "$hadron" pipeline list "$1" -o table >&2; exit 1; }
        sleep 0.3
    done
}

values() {
    "$hadron" peek "$1" --from first --count 1000000 --values 2>/dev/null
}
