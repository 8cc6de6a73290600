# shellcheck shell=bash
# Installs the programs that the checks need. Each function fails if a program is missing afterwards.

is_root() { [ "$(id -u)" = 0 ]; }

as_root() {
    if is_root; then "$@"; else sudo -n "$@"; fi
}

from_debian() {
    [ $# -gt 0 ] || return 0
    say "installing $* ..."
    # The lists of an unrelated source may fail. The installation shows whether that matters.
    as_root apt-get update -qq
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
        -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3 "$@" > /dev/null || { say "could not install $*"; return 1; }
}

# from_conda NAME PROGRAM PACKAGE...: exports HADRON_TEST_<NAME> as the folder of the program, unless it is set.
from_conda() {
    local variable=HADRON_TEST_${1^^} prefix=${XDG_CACHE_HOME:-$HOME/.cache}/hadron/$1
    [ -z "${!variable:-}" ] || return 0
    # MySQL gives up root, and must still read its files.
    ! is_root || prefix=/opt/hadron-test-$1
    if [ ! -x "$prefix/bin/$2" ]; then
        say "installing ${*:3} ..."
        micromamba create -y -q -p "$prefix" -c conda-forge "${@:3}" > /dev/null ||
            { say "could not install $1: install micromamba, or set $variable to the folder of $2"; return 1; }
    fi
    export "$variable=$prefix/bin"
}

# The tests start a broker of their own. The package's services would listen on all addresses, so they are masked.
install_rabbitmq() {
    if [ -d /run/systemd/system ]; then
        as_root systemctl mask --quiet rabbitmq-server.service epmd.service epmd.socket || return 1
    fi
    from_debian rabbitmq-server
}

install_build_tools() {
    # Debian's Maven is too old.
    need_maven
    (find_jdk) 2> /dev/null || from_debian openjdk-25-jdk-headless || return 1
    find_jdk
}

install_system_programs() {
    local missing=()
    [ -x /usr/sbin/debootstrap ] || missing+=(debootstrap)
    command -v ip > /dev/null || missing+=(iproute2)
    command -v curl > /dev/null || missing+=(curl)
    command -v openssl > /dev/null || missing+=(openssl)
    [ -x /sbin/mkfs.ext4 ] || missing+=(e2fsprogs)
    compgen -G '/usr/lib/postgresql/*/bin/initdb' > /dev/null || missing+=(postgresql)
    [ -x /usr/sbin/pgbouncer ] || missing+=(pgbouncer)
    { command -v gcc > /dev/null && [ -f /usr/include/dlfcn.h ]; } || missing+=(gcc libc6-dev)
    command -v chromium-headless-shell > /dev/null || missing+=(chromium-headless-shell)
    python3 -m pip --version > /dev/null 2>&1 || missing+=(python3 python3-pip)
    /usr/bin/python3 -c 'import confluent_kafka' 2> /dev/null || missing+=(python3-confluent-kafka)
    /usr/bin/python3 -c 'import kafka' 2> /dev/null || missing+=(python3-kafka)
    command -v kcat > /dev/null || missing+=(kcat)
    command -v shellcheck > /dev/null || missing+=(shellcheck)
    [ -x /usr/sbin/mariadbd ] || missing+=(mariadb-server)
    from_debian "${missing[@]}" || return 1
    [ -x /usr/lib/rabbitmq/bin/rabbitmq-server ] || install_rabbitmq || return 1

    # No test may ask a cloud for credentials.
    export AWS_EC2_METADATA_DISABLED=true
    # Debian has no MySQL.
    from_conda mysql mysqld mysql-server mysql-client || return 1
    # A real issuer of signed tokens.
    from_conda vault vault vault=2.0.1 || return 1
    # The emulator of S3 and SQS.
    from_conda moto moto_server moto=5.1.22 flask flask-cors || return 1
    # The S3 server for backups. It checks signatures, which moto does not.
    from_conda minio minio 'minio-server>=2025' || return 1
    # Helm, and a control plane to install the chart on.
    from_conda kubernetes kube-apiserver kubernetes-helm=4.2.0 kubernetes-{server,client}=1.34.3 etcd=3.4.16 || return 1
    # Debian 12 has no Ruff.
    from_conda linters mypy ruff=0.16.9 mypy=2.3.0 python=3.11
}

# Debian's Node.js is too old.
install_node() {
    node -e 'process.exitCode = Number(parseInt(process.versions.node) < 26)' 2> /dev/null && return 0
    from_conda node node nodejs=26 && export PATH=$HADRON_TEST_NODE:$PATH
}

install_test_programs() {
    install_system_programs && install_node || return 1
    for folder in "${NPM_PROJECTS[@]}"; do
        [ "$folder/node_modules/.package-lock.json" -nt "$folder/package-lock.json" ] ||
            npm ci --prefix "$folder" --loglevel=error || return 1
    done
}

NPM_PROJECTS=(integrations/typescript tests/emulators tests/issuer tests/kafka-clients/programs/kafkajs tests/lint)
