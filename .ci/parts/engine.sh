# shellcheck shell=bash
# Starts and stops a container engine for the checks.

engine=
engine_folder=
# The reason why no engine runs; empty if one does.
no_engine=

engine_answers() { timeout 30 docker version > /dev/null 2>&1; }

# Uses the engine that runs, or starts Debian's. Fails only if the installation does.
start_engine() {
    engine_answers && return 0
    if ! is_root; then no_engine="only root can start one"; return 0; fi
    PATH=$PATH:/usr/sbin:/sbin
    command -v dockerd > /dev/null || from_debian docker.io || return 1
    # With systemd, the package has started it.
    engine_answers && return 0

    engine_folder=$(mktemp -d /var/tmp/hadron-engine.XXXXXX) || return 1
    export DOCKER_HOST=unix://$engine_folder/socket
    # The containers talk only to each other and to loopback, so the machine's firewall and routing stay as they are.
    dockerd --host "$DOCKER_HOST" --data-root "$engine_folder/data" --exec-root "$engine_folder/run" \
        --pidfile "$engine_folder/pid" --bridge none --iptables=false --ip-forward=false --ip-masq=false \
        > target/engine.log 2>&1 &
    engine=$!
    local deadline=$((SECONDS + 120))
    until engine_answers; do
        if ! kill -0 $engine 2> /dev/null || [ $SECONDS -ge $deadline ]; then
            no_engine="dockerd did not start: $(tail -n 1 target/engine.log)"
            stop_engine
            return 0
        fi
        sleep 0.5
    done
}

stop_engine() {
    [ -n "$engine" ] || return 0
    kill $engine 2> /dev/null
    wait $engine
    engine=
    rm -rf --one-file-system "$engine_folder"
}
