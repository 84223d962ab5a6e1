# Archives: N.tar has part N, and is empty if its file did not exist. The manifest is written last.

read_path() {
  exists=$(in_helper 'if [ -e "$1" ] || [ -L "$1" ]; then echo yes; else echo no; fi' "$1") || return
  [ "$exists" = no ] || engine cp "$helper:$1" -
}

read_part() {
  case $2 in
    container) engine cp "$5:$6/." - ;;
    # The engine copies nothing from a tmpfs.
    memory) engine exec "$5" tar -C "$6" -cf - . ;;
    *) read_path "$(path_of "$@")" ;;
  esac
}

save_part() {
  read_part "$@" > "$folder/$1.tar" 2> errors && return
  say "The data cannot be copied: $(tail -n 1 errors)" >&2
  false
}

save_file() { [ ! -e "$2" ] || [ -e "$folder/file-$1" ] || cp "$2" "$folder/file-$1"; }

copy_to() {
  folder=$1
  date -u '+%Y-%m-%d %H:%M:%S UTC' > "$folder/taken"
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

# Writes the manifest once each part has passed a test.
finish_archive() {
  for name in $members; do
    inspect "$name" "$name {{.Image}} {{.Config.Image}}" || true
  done > "$folder/images"
  manifest=manifest.new
  each_part describe_part > "$folder/$manifest" || { say "The archive cannot be read back." >&2; return 1; }
  each_part "$1" || return
  sync $(find "$folder" -type f) 2> /dev/null || sync
  mv "$folder/$manifest" "$folder/manifest" && manifest=manifest
}

recorded_sum() { awk -v part="$1" '$1 == part { print $3, $4 }' "$folder/$manifest"; }
# A link could lead into the very mount that is emptied.
is_intact() { [ -f "$folder/$1.tar" ] && [ ! -L "$folder/$1.tar" ] && [ "$(cksum < "$folder/$1.tar")" = "$(recorded_sum "$1")" ]; }

# matches NUMBER PATH: whether the files at a path of the helper are those of an archive, with owners, modes and times.
# Another release of the engine may pack the same files into other bytes.
matches() {
  [ "$({ read_path "$2" || say failed; } | cksum)" != "$(recorded_sum "$1")" ] || return 0
  [ -s "$folder/$1.tar" ] || return
  for options in "-tv$IFS--numeric-owner" -xO; do
    [ "$({ read_path "$2" | tar $options -f - || say failed; } | cksum)" = "$(tar $options -f "$folder/$1.tar" | cksum)" ] || return
  done
}

# unpack NUMBER PATH: the archive's top entry has the last name of the path.
unpack() {
  [ -f "$folder/$1.tar" ] || return
  [ -s "$folder/$1.tar" ] || return 0
  set -- "$1" "$(dirname "$2")"
  in_helper '[ -d "$1" ] || mkdir -p "$1"' "$2" && engine cp --archive=false - "$helper:$2" < "$folder/$1.tar"
}

# Unpacks a part into the scratch volume, as deep as it lies in its mount, and compares it.
try_part() {
  trial=/scratch/$1${4:+/$4}
  free=$(in_helper 'df -Pk /scratch' | awk 'END { print $(NF - 2) }')
  has_room "The disk of the engine, on which the archive is tested," "$free" \
    "$(awk -v part="$1" '$1 == part { printf "%.0f", ($2 > $4 / 1024 ? $2 : $4 / 1024) }' "$folder/$manifest")" || return
  unpack "$1" "$trial" 2> errors || { say "The engine cannot unpack its copy of $(name_of "$@"): $(tail -n 1 errors)" >&2; return 1; }
  matches "$1" "$trial" || { say "The files of $(name_of "$@") or their owners change when they are unpacked." >&2; return 1; }
  in_helper 'rm -rf "$1"' "/scratch/$1"
}

empty_part() {
  # A mount point itself cannot be removed.
  in_helper 'rm -rf "$1" 2> /dev/null; [ ! -e "$1" ] || [ -z "$2" ] || exit
    for left in "$1"/* "$1"/.[!.]* "$1"/..?*; do [ ! -e "$left" ] && [ ! -L "$left" ] || exit; done' "$(path_of "$@")" "$4"
}

fill_part() {
  unpack "$1" "$(path_of "$@")" || return
  matches "$1" "$(path_of "$@")" || { say "The files in $(name_of "$@") differ from the archive." >&2; false; }
}

has_no_mount_inside() { inner=$(mount_inside "$@") && [ -z "$inner" ]; }

replace_from() {
  folder=$1
  open_helper && each_part is_intact && each_part has_no_mount_inside && each_part empty_part && each_part fill_part &&
    { in_helper sync 2> /dev/null || true; }
}
