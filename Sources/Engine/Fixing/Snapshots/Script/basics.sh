# shellcheck shell=sh disable=SC2015,SC2016,SC2046,SC2086,SC2094,SC2097,SC2098,SC2317,SC2329
# Lists are split at line ends only, and the functions for one part or file are called through each_part and each_file.
cd "$(dirname "$0")" || exit
umask 077
set -f
IFS='
'
trap '' PIPE
# A trap may run while a function's output goes to a file, so it needs the terminal as descriptor 3.
exec 3>&2
label=logtriage.snapshot=$identity
marker=running-$identity manifest=manifest
patience=120 helper='' helpers=0 helper_image='' sees_attributes='' ticker='' draft='' present='' interrupted=''

say() { printf '%s\n' "$*"; }
fail() { say "$*" >&2; exit 1; }
inspect() { engine container inspect -f "$2" "$1" 2> /dev/null; }
lines() { [ ! -e "$1" ] || awk '!seen[$0]++' "$1"; }
# A killed process exists until its parent has waited for it.
is_alive() { kill -0 "$1" 2> /dev/null && ! grep -qs '^State:.Z' "/proc/$1/status"; }
megabytes() { echo "$((($1 + 1023) / 1024)) MB"; }
refuse() { fail "$* Nothing was changed."; }
is_cluster() { [ -n "$project_options" ]; }
is_listed() { say "$2" | grep -qxF -e "$1"; }

# Repeats a step that a signal has ended.
persist() { until interrupted= && "$@"; do [ -n "$interrupted" ] || return 1; done; }
