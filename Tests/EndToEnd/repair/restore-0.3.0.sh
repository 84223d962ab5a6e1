#!/bin/sh
# Restores the snapshot in this folder. It stops the containers that use the data, saves the present
# data in a folder before-restore-TIME, replaces the files, and starts the containers again.
# If it was interrupted, run it again. Written by logtriage.
engine() { command 'docker' "$@"; }
title='api'
project='shop'
identity='0123abcd'
members='shop-api-1'
services='api'
clients=''
method='stop'
is_server=''
ready=''
helper_images='logtriage-lab/base:1
busybox
alpine
debian
ubuntu'
saved_options='-p
shop
--project-directory
/srv/shop'
saved_labels='{"logtriage.compose-files":"/srv/shop/compose.yaml"}'
project_options=''
# NUMBER KIND SOURCE SUBPATH CONTAINER DESTINATION
each_part() {
  "$1" '1' 'volume' 'shop_data' '' 'shop-api-1' '/data' &&
  true
}
each_member() {
  "$1" 'shop-api-1' 'api' &&
  true
}
each_file() {
  true
}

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
patience=120 helper='' helpers=0 ticker='' draft='' present='' interrupted=''

say() { printf '%s\n' "$*"; }
fail() { say "$*" >&2; exit 1; }
inspect() { engine container inspect -f "$2" "$1" 2> /dev/null; }
lines() { [ ! -e "$1" ] || awk '!seen[$0]++' "$1"; }
# A killed process exists until its parent has waited for it.
is_alive() { kill -0 "$1" 2> /dev/null && ! grep -qs '^State:.Z' "/proc/$1/status"; }
megabytes() { echo "$((($1 + 1023) / 1024)) MB"; }

# The helper is an idle container with the storage of part N at /snapshot/N. It reads and writes files of any owner.

in_helper() { script=$1; shift; engine exec "$helper" sh -c "$script" sh "$@"; }
# These kinds of parts are a folder of the only member, which then serves as the helper.
is_folder() { [ "$2" = container ] || [ "$2" = memory ] || [ "$2" = mounts ]; }
path_of() { if is_folder "$@"; then say "$6/."; else say "/snapshot/$1${4:+/$4}"; fi; }

mount_option() {
  source=$3
  # A new container may have another anonymous volume.
  [ "$2" != anonymous ] || source=$(inspect "$5" \
    '{{range .Mounts}}{{if eq .Type "volume"}}{{.Name}} {{.Destination}}{{println}}{{end}}{{end}}' |
    target=$6 awk 'substr($0, length($1) + 2) == ENVIRON["target"] { print $1 }')
  if [ "$2" = bind ]; then
    mkdir -p "$source" 2> /dev/null
    say "--mount=type=bind,source=$source,target=/snapshot/$1"
  else
    say "--mount=type=volume,source=${source:-$3},target=/snapshot/$1"
  fi
}

remove_helpers() {
  for name in $(engine ps -a --filter "label=$label" --format '{{.Names}}'); do
    [ "$name" = "$1" ] || engine rm -f -v "$name" > /dev/null || return
  done
}

# Removing the earlier helpers ends whatever an interrupted run has left running in them.
open_helper() {
  for image in $helper_images $(for name in $members; do inspect "$name" '{{.Image}}'; done); do
    helpers=$((helpers + 1))
    helper=logtriage-snapshot-$identity-$$-$helpers
    engine run -d -i --name "$helper" --label "$label" --pull never --network none --no-healthcheck --user 0:0 \
      --label com.docker.compose.project= --label com.docker.compose.service= --security-opt label=disable \
      --workdir / --entrypoint sh $(each_part mount_option) "$image" > /dev/null 2> errors &&
      in_helper 'command -v rm && command -v du && command -v df' > /dev/null 2>&1 || continue
    remove_helpers "$helper"
    return
  done
  say "No container with sh, rm, du and df can be started on the data: $(head -n 1 errors)" >&2
  false
}

# The containers that use the data

# Prints NAME|PROJECT|IS-WRITABLE|DESTINATION|SOURCE for each mount.
mounts_of() {
  engine container inspect "$@" 2> /dev/null -f '{{$c := .}}{{range .Mounts}}{{$c.Name}}|
    {{- index $c.Config.Labels "com.docker.compose.project"}}|{{.RW}}|{{.Destination}}|
    {{- if eq .Type "volume"}}{{.Name}}{{else}}{{.Source}}{{end}}{{println}}{{end}}' | sed 's|^/||'
}

# Prints NAME|IS-WRITABLE|DESTINATION for the lines of $mounts that reach a part. A folder above it counts only within
# the project, since editors and monitoring tools mount whole home folders.
users_of_part() {
  root=$(say "$mounts" | awk -F '|' -v name="$helper" -v at="/snapshot/$1" '$1 == name && $4 == at { print $5 }')
  [ -n "$root" ] && say "$mounts" | root=$root path=$root${4:+/$4} project=$project awk -F '|' '
    function within(inner, outer) { return index(inner "/", outer "/") == 1 }
    $1 ~ /^logtriage-snapshot-/ || $5 == "" { next }
    $5 == ENVIRON["root"] || within($5, ENVIRON["path"]) ||
      within(ENVIRON["path"], $5) && $2 == ENVIRON["project"] && $3 == "true" { print $1 "|" $3 "|" $4 }'
}

client_containers() {
  for name in $clients; do
    engine ps "$@" --filter "label=com.docker.compose.project=$project" --filter "label=com.docker.compose.service=$name" --format '{{.Names}}'
  done
}

# Sets $own to the members that run, $writers to the other containers that may write the data, and $users to all others.
find_users() {
  mounts=$(mounts_of $(engine ps -q))
  found=$(each_part users_of_part) || fail "The engine does not say which containers use the data. Nothing was changed."
  own=$(for name in $members; do [ "$(inspect "$name" '{{.State.Running}}')" != true ] || say "$name"; done)
  users=$({ say "$found" | cut -d '|' -f 1; client_containers; } | sort -u | grep -vxF -e "$members")
  writers=$(say "$found" | grep -F '|true|' | cut -d '|' -f 1 | sort -u | grep -vxF -e "$members")
}

is_server_member() { [ -n "$is_server" ] && say "$members" | grep -qxF -e "$1"; }

# A server may have much to write. Other containers get the time that their settings give them.
end() { if is_server_member "$1"; then engine stop -t "$patience" "$@"; else engine stop "$@"; fi > /dev/null; }

# A container is written down first, so that it is started again however this run ends.
stop() { [ $# = 0 ] || { say "$*" >> stopped && end "$@"; }; }

pause() {
  for name in "$@"; do
    [ "$(inspect "$name" '{{.State.Paused}}')" != true ] || continue
    say "$name" >> paused || return
    engine pause "$name" > /dev/null 2> errors && continue
    case $(inspect "$name" '{{.State.Status}}') in
      running) cat errors >&2; return 1 ;;
      restarting) stop "$name" || return ;;
    esac
  done
}

# Starts the members in their order, and then the others. A stop that was interrupted has to end first.
resume() {
  left=
  for name in $(lines paused); do
    [ "$(inspect "$name" '{{.State.Paused}}')" != true ] || engine unpause "$name" > /dev/null || left="$left $name"
  done
  for name in $([ ! -s stopped ] || { say "$members" | grep -xFf stopped; lines stopped | grep -vxF -e "$members"; }); do
    end "$name" 2> /dev/null || inspect "$name" '{{.Id}}' > /dev/null || continue
    # A start would repeat the command of `docker compose run`.
    [ "$(inspect "$name" '{{index .Config.Labels "com.docker.compose.oneoff"}}')" != True ] || continue
    engine start "$name" > /dev/null || left="$left $name"
  done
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

# Archives: N.tar has part N, and is empty if its file did not exist. The manifest is written last.

# Prints NUMBER USED FREE DISK in kilobytes.
measure_part() {
  used=$(in_helper '[ ! -e "$1" ] || du -sk "$1"' "$(path_of "$@")" 2> /dev/null | awk '{ print $1 }')
  in_helper 'df -Pk "$1"' "$(path_of "$1" "$2" "" "" "" "$6")" |
    awk -v part="$1 ${used:-0}" 'END { if (NR < 2) exit 1; print part, $(NF - 2), $(NF - 4) }'
}

require_space_for_archive() {
  sizes=$(each_part measure_part) || fail "The data cannot be measured. Nothing was changed."
  total=$(say "$sizes" | awk '{ sum += $2 } END { printf "%.0f", sum }')
  free=$(df -Pk . | awk 'END { print $(NF - 2) }')
  # The containers may use this disk too, so it must not become full.
  needed=$((total + total / 10 + 65536))
  [ "$free" -ge "$needed" ] ||
    fail "${PWD%/*} has $(megabytes "$free") free, and the copy needs $(megabytes "$needed"). Nothing was changed."
}

read_part() {
  case $2 in
    container) engine cp "$5:$6/." -; return ;;
    # The engine copies nothing from a tmpfs.
    memory) engine exec "$5" tar -C "$6" -cf - .; return ;;
  esac
  exists=$(in_helper 'if [ -e "$1" ]; then echo yes; else echo no; fi' "$(path_of "$@")") || return
  [ "$exists" = no ] || engine cp "$helper:$(path_of "$@")" -
}

save_part() {
  read_part "$@" > "$folder/$1.tar" 2> errors && return
  say "The data cannot be copied: $(tail -n 1 errors)" >&2
  false
}

save_file() { [ ! -e "$2" ] || [ -e "$folder/file-$1" ] || cp "$2" "$folder/file-$1"; }

copy_to() {
  folder=$1
  while sleep 5 > /dev/null 2>&1 && is_alive $$; do
    say "copied $(megabytes "$(du -sk "$folder" | cut -f 1)")$([ "$total" = 0 ] || say " of $(megabytes "$total")")"
  done 3>&- &
  ticker=$!
  each_part save_part && each_file save_file
  set -- $?
  kill "$ticker" 2> /dev/null
  return "$1"
}

# Prints NUMBER KILOBYTES CHECKSUM BYTES.
describe_part() {
  [ ! -s "$folder/$1.tar" ] || tar -tf "$folder/$1.tar" > /dev/null || return
  say "$(say "$sizes" | awk -v part="$1" '$1 == part { print $1, $2 }') $(cksum < "$folder/$1.tar")"
}

finish_archive() {
  for name in $members; do
    inspect "$name" "$name {{.Image}} {{.Config.Image}}" || true
  done > "$folder/images"
  each_part describe_part > "$folder/manifest.new" || { say "The archive cannot be read back." >&2; return 1; }
  sync $(find "$folder" -type f) 2> /dev/null || sync
  mv "$folder/manifest.new" "$folder/manifest"
}

recorded_sum() { awk -v part="$1" '$1 == part { print $3, $4 }' "$folder/manifest"; }
is_intact() { [ "$(cksum < "$folder/$1.tar")" = "$(recorded_sum "$1")" ]; }

empty_part() {
  # A mount point itself cannot be removed.
  in_helper 'rm -rf "$1" 2> /dev/null; [ ! -e "$1" ] || [ -z "$2" ] || exit
    for left in "$1"/* "$1"/.[!.]* "$1"/..?*; do [ ! -e "$left" ] && [ ! -L "$left" ] || exit; done' "$(path_of "$@")" "$4"
}

# Any tar may have written the archive of a folder, and the folder may have further files.
has_content() {
  [ $(read_part "$@" | tar -xOf - | wc -c) -ge $(tar -xOf "$folder/$1.tar" | wc -c) ] && return
  say "The files in $6 are smaller than those in the archive." >&2
  false
}

unpack_part() {
  [ -s "$folder/$1.tar" ] || return 0
  set -- "$(dirname "$(path_of "$@")")" "$@"
  in_helper '[ -d "$1" ] || mkdir -p "$1"' "$1" && engine cp --archive=false - "$helper:$1" < "$folder/$2.tar" || return
  shift
  ! is_folder "$@" || { has_content "$@"; return; }
  found=$(read_part "$@" | cksum) recorded=$(recorded_sum "$1")
  [ "${found#* }" = "${recorded#* }" ] || { say "The files in $6 differ from the archive." >&2; return 1; }
  [ "$found" = "$recorded" ] || say "The files in $6 have the size of the archive, but another checksum. Check their owners."
}

replace_from() {
  folder=$1
  open_helper && each_part empty_part && each_part unpack_part && { in_helper sync 2> /dev/null || true; }
}

# The image and the mounts of the members

has_part() { users_of_part "$@" | grep -qxF -e "$5|true|$6"; }

members_fit() {
  mounts=$(mounts_of "$helper" $members)
  each_part has_part || return
  for line in $pins; do [ "$(inspect "${line%% *}" "${line%% *} {{.Image}}")" = "$line" ] || return; done
}

# Sets $pins to NAME IMAGE-ID for the servers whose image of that time still exists.
find_pins() {
  pins=$([ -z "$is_server" ] || for line in $(lines images); do
    id=$(say "$line" | cut -d ' ' -f 2)
    if engine image inspect "$id" > /dev/null 2>&1; then say "${line% *}"
    elif [ "$(inspect "${line%% *}" '{{.Image}}')" != "$id" ]; then
      say "The image ${line##* } of the snapshot is gone, so ${line%% *} keeps its present one." >&2
    fi
  done)
}

pin_service() {
  id=$(say "$pins" | awk -v name="$1" '$1 == name { print $2 }')
  image=$(awk -v name="$1" '$1 == name { print $3 }' images)
  [ "$(engine image inspect -f '{{.Id}}' "$image" 2> /dev/null)" = "$id" ] || image=$id
  say "  \"$2\":"
  say "    labels: $saved_labels"
  [ -z "$image" ] || say "    image: \"$image\""
}

# A new container lacks the files that the old one has written outside of its mounts.
save_unmounted() {
  mkdir -p "$present/unmounted" && changes=$(engine diff "$1") || return
  number=0
  for path in $(say "$changes" | sed -n 's/^A //p' | LC_ALL=C sort | awk '!root || index($0, root "/") != 1 { root = $0; print }'); do
    number=$((number + 1))
    ! mounts_of "$1" | cut -d '|' -f 4 | grep -qxF -e "$path" || continue
    engine cp "$1:$path" - > "$present/unmounted/$1-$number.tar" || return
  done
}

restore_file() { [ ! -e "file-$1" ] || cmp -s "file-$1" "$2" || { cat "file-$1" > "$2" && say "Restored $2."; }; }
sum_of_variables() { for name in $members; do inspect "$name" '{{range .Config.Env}}{{println .}}{{end}}' | sort; done | cksum; }
create() { engine compose "$@" up --no-start --no-deps --no-build --pull never $services; }

# Gives the members the settings and the image of the snapshot, without starting them.
recreate_members() {
  for name in $members; do ! inspect "$name" '{{.Id}}' > /dev/null || save_unmounted "$name" || return; done
  if [ -n "$project_options" ]; then
    each_file restore_file && create $project_options || return
    # The files may have had an edit that the containers had not got yet.
    ! members_fit || { [ -e variables ] && [ "$(sum_of_variables)" != "$(cat variables)" ]; } || return 0
  fi
  { say services:; each_member pin_service; } > pins.yaml
  create $saved_options -f "$PWD/settings.yaml" -f "$PWD/pins.yaml" || return
  say "$title has the image and the settings of the snapshot again. If your compose file has others, change it before the next up."
}

# The commands

# Repeats a step that a signal has ended.
persist() { until interrupted= && "$@"; do [ -n "$interrupted" ] || return 1; done; }

clean_up() {
  trap 'interrupted=1' HUP INT TERM
  [ -z "$ticker" ] || kill "$ticker" 2> /dev/null
  [ -z "$draft" ] || rm -rf "$draft"
  if [ -e restoring ]; then
    say "The restore is unfinished, so $title stays stopped. Run this script again to continue." >&2
  elif ! persist resume; then
    say "These containers did not start again:$left" >&2
    set -- 1
  fi
  persist remove_helpers ''
  rm -f lock errors
  exit "$1"
}

begin() {
  if ! ln -s $$ lock 2> /dev/null; then
    ! is_alive "$(readlink lock)" || fail "This script is running already. If it is not, delete $PWD/lock."
    rm -f lock && ln -s $$ lock || exit
  fi
  trap 'clean_up $?' EXIT
  trap 'exec >&3 2>&3; fail "Interrupted."' HUP INT TERM
}

start_guard() {
  ! command -v setsid > /dev/null || setsid sh "$PWD/${0##*/}" guard $$ < /dev/null > /dev/null 2>&1 3>&- &
}

take() {
  [ ! -e manifest ] || fail "This snapshot has been taken already."
  begin
  start_guard
  engine info -f '{{.ID}}' > engine 2> /dev/null
  open_helper || exit
  require_space_for_archive
  find_users
  for name in $own $writers; do signs_of "$name"; done > signs
  [ -z "$project_options" ] || sum_of_variables > variables
  if [ "$method" = pause ]; then pause $own; else stop $own; fi || exit
  for name in $own; do
    [ "$method.$is_server.$(inspect "$name" '{{.State.ExitCode}}')" != stop.yes.137 ] ||
      fail "$name did not stop within $patience seconds and was killed, so its files may be incomplete."
  done
  pause $writers && copy_to . || exit
  persist resume && finish_archive || exit
  await_signs || fail "$title is not ready again after its snapshot."
}

# Cleans up if the script is killed.
guard() {
  while is_alive "$1" && [ "$(readlink lock)" = "$1" ]; do sleep 1; done
  [ "$(readlink lock)" != "$1" ] || clean_up 1
}

starts() { for name in $members $(lines stopped); do inspect "$name" '{{.State.StartedAt}}'; done | grep -v '^0001' | sort -u; }

require_space_on_volumes() {
  short=$(say "$sizes" | awk 'NR == FNR { wanted[$1] = $2 > $4 / 1024 ? $2 : $4 / 1024; next }
    { growth[$4] += wanted[$1] - $2; free[$4] = $3 }
    END { for (disk in growth) if (growth[disk] > free[disk]) sum += growth[disk] - free[disk]; printf "%.0f", sum }' manifest -)
  [ "$short" = 0 ] || fail "The disk of $title needs $(megabytes "$short") more free space. Nothing was changed."
}

# The folder becomes a snapshot of its own, so that the restore can be undone.
keep_present_data() {
  draft=incomplete-copy
  rm -rf $draft && mkdir $draft && copy_to $draft && finish_archive || return
  for name in restore.sh engine signs settings.yaml; do [ ! -e $name ] || cp $name $draft || return; done
  until present=before-restore-$(date -u +%Y%m%d-%H%M%S) && [ ! -e "$present" ]; do sleep 1; done
  mv $draft "$present"
}

restore() {
  folder=.
  [ -s manifest ] && each_part is_intact || fail "The snapshot in $PWD is incomplete or damaged. Nothing was changed."
  engine version > /dev/null || exit
  [ "$(engine info -f '{{.ID}}' 2> /dev/null)" = "$(lines engine)" ] || [ ! -e engine ] ||
    fail "This snapshot is from another Docker engine. To restore it here anyway, delete $PWD/engine."
  begin
  find_pins
  # After `docker compose down`, Compose has to make the volumes before anything else mounts them.
  if [ -e settings.yaml ] && [ -z "$(for name in $members; do inspect "$name" '{{.Id}}'; done)" ]; then
    { say services:; each_member pin_service; } > pins.yaml
    create $saved_options -f "$PWD/settings.yaml" -f "$PWD/pins.yaml" || exit
  fi
  open_helper || exit
  members_fit || [ -e settings.yaml ] ||
    fail "$title has another image or other mounts than at the snapshot. Create it with those, without starting it, and run this script again."
  find_users
  for name in $own $users; do
    [ "$(inspect "$name" '{{.HostConfig.AutoRemove}}')" != true ] ||
      fail "$name uses the data, and a stop would delete that container. End it, and run this script again."
  done
  # Half-restored files are worth no archive, unless a container has run on them since.
  if [ -e restoring ] && [ -z "$own$users" ] && ! starts | grep -qvxFf restoring; then
    present=$(head -n 1 restoring)
    say "Continuing the restore that was interrupted."
  else
    require_space_for_archive
    require_space_on_volumes
    [ -z "$own$users" ] || say "Stopping $(printf '%s\n' $own $users | paste -s -d ' ' -)."
    stop $users && stop $own || exit
    say "Saving the present data ($(megabytes "$total"))."
    keep_present_data || fail "The present data cannot be saved. Nothing was changed."
    find_users
    [ -z "$own$users" ] || fail "Something has started a container that uses the data. Nothing was changed."
    { say "$present"; starts; } > restoring.new && mv restoring.new restoring || exit
    sync restoring 2> /dev/null
  fi

  trap 'interrupted=1; say "A restore cannot stop halfway, so it continues." >&3' HUP INT TERM
  is_recreated=
  # Files that are as they were say nothing about the containers: an interrupted run may have written them.
  if [ -n "$project_options" ] || ! persist members_fit; then
    is_recreated=yes
    persist recreate_members && persist open_helper && persist members_fit || fail "$title cannot be created as it was at the snapshot."
  fi
  say "Restoring the snapshot."
  if ! persist replace_from .; then
    persist replace_from "$present" && [ -z "$is_recreated" ] || fail "The restore failed. The data from before it is in $PWD/$present."
    rm restoring
    fail "The restore failed, and the data is as it was before."
  fi
  [ -z "$is_server" ] || say "$members" >> stopped
  persist resume || fail "The files are restored, but these containers do not start:$left"
  rm restoring
  trap 'exit 1' HUP INT TERM
  say "Restored. The data that was replaced is kept; each of these scripts brings one state back, the oldest first:"
  for name in $(set +f; printf '%s\n' before-restore-*); do say "  sh $PWD/$name/restore.sh"; done
  idle=$(client_containers -a --filter status=exited --filter label=com.docker.compose.oneoff=False | paste -s -d ' ' -)
  [ -z "$idle" ] || say "These clients were stopped before the restore, and still are: $idle"
  await_signs || fail "$title is not ready yet. Run logtriage to see why."
}

# These two move the only part to or from an archive outside this folder. They stop and start no container.

# A member that was only started for its mounts has the label of a helper, and so is removed however this run ends.
use_member() {
  begin
  start_guard
  helper=$members total=0 folder=.
  rm -f 1.tar
  remove_helpers "$(inspect "$helper" '{{.Name}}' | tr -d /)"
}

save() {
  use_member
  # A stopped container cannot be measured.
  ! in_helper true 2> /dev/null || require_space_for_archive
  copy_to . && finish_archive || exit
  [ -s 1.tar ] || fail "The folder does not exist."
  mv 1.tar "$1"
}

# tar accepts an archive that is cut off between two files. A compressed one has a checksum instead of the final zeros.
has_end() {
  ! head -c 262 1.tar | tail -c 5 | grep -q ustar || [ $(tail -c 1024 1.tar | LC_ALL=C tr -d '\000' | wc -c) = 0 ]
}

load() {
  use_member
  ln -s "$1" 1.tar && sizes=$(each_part measure_part) || exit
  has_end && finish_archive 2> /dev/null || fail "The archive is incomplete or damaged. Nothing was unpacked."
  require_space_on_volumes
  each_part unpack_part && { in_helper sync 2> /dev/null || true; }
}

case ${1-restore} in
  save) save "$2" ;;
  load) load "$2" ;;
  take) take ;;
  guard) guard "$2" ;;
  restore) restore ;;
  *) fail "Run this script without arguments to restore $title." ;;
esac
