# shellcheck shell=bash
# Runs the steps of the continuous build, and measures them.

step_times=()

minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Prints the seconds that the whole machine has computed. The times of the shell's children would lack containers.
processor_seconds() {
    awk -v hz="$(getconf CLK_TCK)" '$1 == "cpu" { printf "%d\n", ($2 + $3 + $4 + $7 + $8) / hz }' /proc/stat
}

# time_row TITLE WALL USED: the last two are the counters at the beginning.
time_row() {
    printf '%8s %10s  %s' "$(minutes $((SECONDS - $2)))" "$(minutes $(($(processor_seconds) - $3)))" "$1"
}

used_at_start=$(processor_seconds)

print_times() {
    printf '\n%8s %10s  %s\n' wall processor step
    printf '%s\n' "${step_times[@]}" "$(time_row "the whole build" 0 "$used_at_start")"
    echo "on $(nproc) processors: $(awk -F '\t*: ' '/^model name/ { name = $2 } /^cpu MHz/ { printf "%s, %d MHz", name, $2; exit }' /proc/cpuinfo)"
    echo
}

# Sums both lanes. A class is charged with the processes that it has started and ended.
print_dearest_classes() {
    echo "The ten classes that need the most processor time:"
    awk '!/^#/ { used[$1 " " $2] += $4 } END { for (class in used) printf "%6d s  %s\n", used[class], class }' \
        target/{quick,all}-times.txt | sort -rn | sed -n 1,10p
}

# step TITLE COMMAND...: ends the build if the command fails.
step() {
    local step_begun=$SECONDS step_used step_status=0
    step_used=$(processor_seconds)
    echo "== $1 (at $(minutes $SECONDS))"
    "${@:2}" || step_status=1
    step_times+=("$(time_row "$1" $step_begun "$step_used")")
    [ $step_status = 0 ] && return
    print_times
    echo "The continuous build failed in this step: $1" >&2
    exit 1
}
