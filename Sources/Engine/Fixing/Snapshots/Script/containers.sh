# The containers that use the data

# Prints NAME|PROJECT|IS-WRITABLE|DESTINATION|SOURCE|IS-RUNNING for each mount. The source includes a volume's subpath.
# The engine fails for a container that has just been removed, and Podman has no HostConfig.Mounts.
mounts_of() {
  for _ in 1 2 3; do
    subpaths=$(engine container inspect "$@" 2> /dev/null -f '{{$c := .}}{{range index .HostConfig "Mounts"}}{{$m := .}}
      {{- with index . "VolumeOptions"}}{{with index . "Subpath"}}{{$c.Name}}|{{$m.Target}}|{{.}}{{println}}{{end}}{{end}}{{end}}') && break
  done
  engine container inspect "$@" 2> /dev/null -f '{{$c := .}}{{range .Mounts}}{{$c.Name}}|
    {{- index $c.Config.Labels "com.docker.compose.project"}}|{{.RW}}|{{.Destination}}|
    {{- if eq .Type "volume"}}{{.Name}}{{else}}{{.Source}}{{end}}|{{$c.State.Running}}{{println}}{{end}}' |
    subpaths=$subpaths awk -F '|' -v OFS='|' '
      function clean(path) { while (sub(/\/\.?\//, "/", path) || sub(/\/\.?$/, "", path)); return path }
      BEGIN { for (n = split(ENVIRON["subpaths"], rows, "\n"); n; n--) { split(rows[n], f); inner[f[1], clean(f[2])] = clean("/" f[3]) } }
      NF == 6 { $5 = $5 inner[$1, $4]; sub(/^\//, ""); print }'
}

read_mounts() { names=$(engine ps -aq) && mounts=$(mounts_of $names); }

# Prints NAME|RELATION|IS-WRITABLE|IS-RUNNING|DESTINATION for the lines of $mounts that reach a part. The relation is
# `same` for a mount of the part or of its storage, `inside`, or `above`. A folder above it counts only within the
# project, since editors and monitoring tools mount whole home folders.
users_of_part() {
  root=$(say "$mounts" | awk -F '|' -v name="$helper" -v at="/snapshot/$1" '$1 == name && $4 == at { print $5 }')
  [ -n "$root" ] && say "$mounts" | root=$root path=$root${4:+/$4} project=$project awk -F '|' -v OFS='|' '
    function within(inner, outer) { return index(inner "/", outer "/") == 1 }
    $1 ~ /^logtriage-snapshot-/ || $5 == "" { next }
    $5 == ENVIRON["root"] || $5 == ENVIRON["path"] { print $1, "same", $3, $6, $4; next }
    within($5, ENVIRON["path"]) { print $1, "inside", $3, $6, $4; next }
    within(ENVIRON["path"], $5) && ($2 == ENVIRON["project"] || $5 !~ /^\//) && $3 == "true" { print $1, "above", $3, $6, $4 }'
}

client_containers() {
  for name in $clients; do
    engine ps "$@" --filter "label=com.docker.compose.project=$project" --filter "label=com.docker.compose.service=$name" --format '{{.Names}}'
  done
}

# Sets $own to the members that run, $writers to the other running containers that may write the data, and $users to
# all running ones that use it.
find_users() {
  read_mounts && found=$(each_part users_of_part) && running_clients=$(client_containers) &&
    running=$(engine ps --format '{{.Names}}') || refuse "The engine does not say which containers use the data."
  own=$(say "$members" | grep -xF -e "$running" | grep .)
  users=$({ say "$found" | awk -F '|' '$4 == "true" { print $1 }'; say "$running_clients"; } | sort -u | grep -vxF -e "$members")
  writers=$(say "$found" | awk -F '|' '$3 $4 == "truetrue" { print $1 }' | sort -u | grep -vxF -e "$members")
}

# Prints a line for each container that could write the data, which changes if it starts, ends or is unpaused.
states_of_writers() {
  read_mounts && found=$(each_part users_of_part) || return
  set -- $(say "$found" | awk -F '|' '$3 == "true" { print $1 }' | sort -u)
  [ $# = 0 ] || engine container inspect -f '{{.Name}} {{.State.Status}} {{.State.StartedAt}}' "$@"
}

is_server_member() { [ -n "$is_server" ] && is_listed "$1" "$members"; }

# A server may have much to write. Other containers get the time that their settings give them.
end() { if is_server_member "$1"; then engine stop -t "$patience" "$@"; else engine stop "$@"; fi > /dev/null; }

# A container is written down first, so that it is started again however this run ends.
stop() { [ $# = 0 ] || { say "$*" >> stopped && end "$@"; }; }

# Lets the running members write to disk what they have only in memory.
flush() {
  [ -z "$flush_script" ] || for name in $own; do
    [ "$(inspect "$name" '{{.State.Status}}')" != running ] ||
      engine exec -e "LOGTRIAGE_COMMAND=$(inspect "$name" '{{range .Args}}{{println .}}{{end}}')" "$name" sh -c "$flush_script" > /dev/null ||
      refuse "$name cannot write to disk what it has in memory. If that may be lost, stop it first."
  done
}

# A container that waits for its restart has no process, so a stop loses nothing.
pause_one() {
  for _ in 1 2 3; do
    engine pause "$1" > /dev/null 2> errors && return
    case $(inspect "$1" '{{.State.Status}}') in
      restarting) stop "$1"; return ;;
      exited | paused) return 0 ;;
    esac
  done
  cat errors >&2
  false
}

pause() {
  for name in "$@"; do
    [ "$(inspect "$name" '{{.State.Paused}}')" = true ] || { say "$name" >> paused && pause_one "$name"; } || return
  done
}

unpause() {
  for name in $(lines paused); do
    [ "$(inspect "$name" '{{.State.Paused}}')" = false ] || engine unpause "$name" > /dev/null || ! exists "$name" || left="$left $name"
  done
}

# Unknown counts as yes.
exists() { ! names=$(engine ps -a --format '{{.Names}}') || is_listed "$1" "$names"; }

start_each() { for name in "$@"; do engine start "$name" > /dev/null || left="$left $name"; done; }

# Starts the members in their order, and then the others. A stop that was interrupted has to end first.
resume() {
  left='' first='' later=''
  unpause
  for name in $([ ! -s stopped ] || { say "$members" | grep -xFf stopped; lines stopped | grep -vxF -e "$members"; }); do
    end "$name" 2> /dev/null || exists "$name" || continue
    # A start would repeat the command of `docker compose run`.
    [ "$(inspect "$name" '{{index .Config.Labels "com.docker.compose.oneoff"}}')" != True ] || continue
    if is_listed "$name" "$members"; then first=$first$IFS$name; else later=$later$IFS$name; fi
  done
  if is_cluster && [ -n "$first" ]; then start_cluster $first; else start_each $first; fi
  start_each $later
  [ -n "$left" ] || rm -f paused stopped
  [ -z "$left" ]
}

# Prints the signs that a container handles requests. 127.0.0.11 is the engine's name server.
signs_of() {
  engine exec "$1" sh -c 'cat /proc/net/tcp /proc/net/tcp6' 2> /dev/null |
    awk -v name="$1" '$4 == "0A" && $2 !~ /^0B00007F:/ { found = 1 } END { if (found) print name " listens" }'
  [ -z "$ready" ] || ! engine exec "$1" sh -c "$ready" > /dev/null 2>&1 || say "$1 is ready"
  [ "$(inspect "$1" '{{.State.Health.Status}}')" != healthy ] || say "$1 is healthy"
}

# Waits for the signs from before the snapshot. An application may be broken anyway, so only a server has to show them.
await_signs() {
  began=$(date +%s)
  for name in $(lines signs | cut -d ' ' -f 1 | uniq); do
    if is_server_member "$name"; then seconds=$((2 * patience)); else seconds=45; fi
    while lines signs | awk -v name="$name" '$1 == name' | grep -qvxF -e "$(signs_of "$name"; say .)"; do
      if [ "$(date +%s)" -gt $((began + seconds)) ] || [ "$(inspect "$name" '{{.State.Status}}')" != running ]; then
        ! is_server_member "$name" || return
        break
      fi
      sleep 1
    done
  done
}
