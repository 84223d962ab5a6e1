# What a restore needs. The same checks run when a snapshot is planned, when it is taken, and before it is restored.

# Prints the files of a part with their inodes, sizes and times of change, and then `end`.
list_part() { in_helper 'ls -lnARci --full-time "$1" 2> /dev/null; echo end' "$(path_of "$@")" | grep -v '^total '; }
is_whole() { [ "$(tail -n 1 "$1")" = end ]; }

# Prints a mount point of the host inside a part. The helper sees those that the containers see.
mount_inside() {
  table=$(in_helper 'while read -r a b c d point rest; do printf "%s\n" "$point"; done < /proc/self/mountinfo') || return
  say "$table" | path=$(path_of "$@") root=/snapshot/$1 awk '{ gsub(/\\040/, " ") }
    index($0 "/", ENVIRON["path"] "/") == 1 && $0 != ENVIRON["root"] { print "." substr($0, length(ENVIRON["path"]) + 1); exit }'
}

# Prints an extended attribute that the engine would not copy, with its file. The top of a mount is never removed, new
# files get their SELinux label from it, and the file sharing of a virtual machine makes up attributes of its own.
lost_attribute() {
  in_helper 'tar --xattrs --xattrs-include="*" -cvvvf /dev/null "$1" 2> /dev/null; echo end' "$(path_of "$@")" > listing
  is_whole listing && root=/snapshot/$1/ awk '$1 != "x:" { file = substr($0, index($0, " /snapshot/") + 1); next }
    file != ENVIRON["root"] && $3 !~ /^security\.(selinux|capability)$|com\.(apple|docker)\./ {
      print $3 " of " substr(file, length(ENVIRON["root"]) + 1); exit }' listing
}

# Prints why a restore could not replace a part without a loss, or nothing. It fails if that is unknown.
obstacle_of() {
  state=$(in_helper 'if [ ! -d "$1" ]; then echo it is no folder; elif [ ! -w "$1" ]; then echo it is read-only; fi' "/snapshot/$1") || return
  [ -z "$state" ] || { say "$state"; return; }
  inner=$(mount_inside "$@") || return
  [ -z "$inner" ] || { say "another disk is mounted in it, at $inner"; return; }
  found=$(users_of_part "$@") || return
  inner=$(say "$found" | awk -F '|' '$2 $3 == "insidetrue" { print $1 }' | grep -vxF -e "$members" | head -n 1)
  [ -z "$inner" ] || { say "it also holds data of the container $inner"; return; }
  # Links and bind mounts give a folder several paths, so only a file shows where this one is.
  list_part "$@" > listing
  is_whole listing || return
  ! grep -q " $marker\$" listing || { say "it holds the folder of the snapshots"; return; }
  if [ -n "$sees_attributes" ]; then
    attribute=$(lost_attribute "$@") || return
    [ -z "$attribute" ] || say "a copy would lack the extended attribute $attribute"
  # The known servers and SQLite keep nothing in attributes.
  elif [ -z "$is_server$8" ]; then
    say "no image has GNU tar, which shows whether a copy would lack extended attributes (docker pull debian provides it)"
  fi
}

require_fit_part() {
  reason=$(obstacle_of "$@") || refuse "The files in $(name_of "$@") cannot be examined."
  [ -z "$reason" ] || refuse "$(name_of "$@") cannot be restored safely: $reason."
}

# Sets the modes and the owner that the files have. That fails where deleting or unpacking would, as for an immutable
# file or on a network share. It gives the files a new time of change, so only a restore does it.
require_replaceable_part() {
  in_helper '[ -e "$1" ] && [ ! -L "$1" ] || exit 0; chmod -R a+ "$1" || exit
    [ ! -d "$1" ] || { set -- "$1" $(ls -dn "$1") && chown "$4:$5" "$1"; }' "$(path_of "$@")" 2> errors ||
    refuse "The files in $(name_of "$@") cannot be replaced: $(head -n 1 errors)."
}

# Space

# Prints NUMBER SIZE FREE DISK USED in kilobytes. The size is that of a copy, which fills the holes of sparse files.
measure_part() {
  set -- "$1" "$(path_of "$@")" "$(path_of "$1" "$2" "" "" "" "$6")"
  in_helper '[ ! -e "$1" ] || { echo used $(du -sk "$1"); echo bytes $(du -sb "$1"); } 2> /dev/null; df -Pk "$2"' "$2" "$3" |
    awk -v part="$1" '$1 == "used" { used = $2 } $1 == "bytes" { size = $2 / 1024 } /%/ { free = $(NF - 2); disk = $(NF - 4) }
      END { if (disk !~ /^[0-9]/) exit 1; printf "%s %.0f %s %s %.0f\n", part, (size > used ? size : used), free, disk, used }'
}

measure() {
  sizes=$(each_part measure_part) || refuse "The data cannot be measured."
  total=$(say "$sizes" | awk '{ sum += $2 } END { printf "%.0f", sum }')
}

# has_room PLACE FREE SIZE: the containers may use that disk too, so it must not become full.
has_room() {
  needed=$(($3 + $3 / 10 + 65536))
  [ "${2:-0}" -ge "$needed" ] || { say "$1 has $(megabytes "${2:-0}") free, and the copy needs $(megabytes "$needed")." >&2; false; }
}

require_space_for_archive() { has_room "${PWD%/*}" "$(df -Pk . | awk 'END { print $(NF - 2) }')" "$total" || fail "Nothing was changed."; }

# The disks must have room for the snapshot, and for the present files should they have to be put back.
require_space_on_volumes() {
  short=$(say "$sizes" | awk 'NR == FNR { wanted[$1] = $2 > $4 / 1024 ? $2 : $4 / 1024; next }
    { growth[$4] += (wanted[$1] > $2 ? wanted[$1] : $2) - $5; free[$4] = $3 }
    END { for (disk in growth) if (growth[disk] > free[disk]) sum += growth[disk] - free[disk]; printf "%.0f", sum }' manifest -)
  [ "$short" = 0 ] || refuse "The disk of $title needs $(megabytes "$short") more free space."
}

# Whether a copy is from one moment

# Prints a sum that changes with any file, and with the state of any container that could write one.
fingerprint() {
  states_of_writers > listing && each_part list_part >> listing &&
    [ "$(grep -cx end listing)" = "$(each_part echo | grep -c .)" ] && cksum < listing
}

# Prints a paused container that is halfway through changing an SQLite database without a journal on disk, or with one
# that no part has. SQLite then holds a write lock that ends at this byte.
writer_without_journal() {
  for name in $(lines paused); do
    [ "$(inspect "$name" '{{.State.Paused}}')" != false ] || continue
    locks=$(say 'while read -r line; do echo "$line"; done < /proc/locks' | run_aside "$helper_image" --rm --pid "container:$name") || return
    inodes=$(say "$locks" | awk '$4 == "WRITE" && $NF == 1073742335 { sub(/.*:/, "", $6); print $6 }')
    [ -z "$inodes" ] || inodes=$inodes awk -v container="$name" '
      { file = $0; sub(/^.* [-+][0-9][0-9][0-9][0-9] /, "", file); sub(/.*\//, "", file); size[file] += $6 }
      index("\n" ENVIRON["inodes"] "\n", "\n" $1 "\n") { locked[file] }
      END { for (file in locked) if (!size[file "-journal"] && !((file "-wal") in size)) { print container; exit } }' listing
  done
}

# Pauses the writers at a moment from which their files could be recovered, and sets $before to its fingerprint.
hold_still() {
  for _ in 1 2 3 4 5; do
    pause "$@" && before=$(fingerprint) && busy=$(writer_without_journal) || fail "The writers of the data cannot be paused."
    [ -n "$busy" ] || return 0
    unpause
    sleep 1
  done
  fail "$busy keeps changing an SQLite database without a journal on a mount, so a copy would be corrupt."
}
