# The image and the mounts of the members

has_part() { users_of_part "$@" | awk -F '|' '$2 $3 == "sametrue" { print $1 "|" $5 }' | grep -qxF -e "$5|$6"; }

require_mounted_part() {
  has_part "$@" || ! exists "$5" ||
    refuse "$5 no longer has $3${4:+/$4} at $6, but $(say "$mounts" | at=$6 awk -F '|' -v name="$5" '
      $1 == name && $4 == ENVIRON["at"] { now = $5 } END { print now ? now : "nothing" }'). Give it that mount again, and then run this script."
}

members_fit() {
  read_mounts && each_part has_part || return
  for line in $pins; do [ "$(inspect "${line%% *}" "${line%% *} {{.Image}}")" = "$line" ] || return; done
}

# Where no container shows what a service mounts, the project's files have to: the next `up` follows them.
# Files that need variables which this shell lacks cannot be read, and count as unchanged.
require_part_in_project() {
  if exists "$5" && { [ "$2" != bind ] || [ -e "$3" ]; }; then return; fi
  options=
  for file in $(say "$saved_labels" | sed 's/^[^:]*: *"//; s/"}$//; s/\$\$/$/g' | tr , '\n'); do
    [ -e "$file" ] || refuse "The project has been moved, or has lost $file. Put it back, and run this script again."
    options=$options$IFS-f$IFS$file
  done
  # The restore of a cluster puts the files back, too.
  ! is_cluster && [ "$2" != anonymous ] && settings=$(engine compose $saved_options $options config --format json 2> /dev/null) || return 0
  case $settings in *"\"$3\""* | *"\"$3/$4\""*) return ;; esac
  refuse "The compose file no longer mounts $3. Create $title with that mount (docker compose up --no-start), and run this script again."
}

make_folder_of_part() { [ "$2" != bind ] || [ -e "$3" ] || (umask 022; mkdir -p "$3" 2> /dev/null) || true; }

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

create_as_saved() {
  { say services:; each_member pin_service; } > pins.yaml
  create $saved_options -f "$PWD/settings.yaml" -f "$PWD/pins.yaml"
}

# Gives the members the settings and the image of the snapshot, without starting them.
recreate_members() {
  for name in $members; do ! exists "$name" || save_unmounted "$name" || return; done
  if is_cluster; then
    each_file restore_file && create $project_options || return
    # The files may have had an edit that the containers had not got yet.
    ! members_fit || { [ -e variables ] && [ "$(sum_of_variables)" != "$(cat variables)" ]; } || return 0
  fi
  create_as_saved || return
  say "$title has the image and the settings of the snapshot again. If your compose file has others, change it before the next up."
}
