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
  ! in_helper true 2> /dev/null || { measure; require_space_for_archive; }
  copy_to . && finish_archive true || exit
  [ -s 1.tar ] || fail "The folder does not exist."
  mv 1.tar "$1"
}

# tar accepts an archive that is cut off between two files. A compressed one has a checksum instead of the final zeros.
has_end() {
  ! head -c 262 1.tar | tail -c 5 | grep -q ustar || [ $(tail -c 1024 1.tar | LC_ALL=C tr -d '\000' | wc -c) = 0 ]
}

# Any tar may have written the archive of a folder, and the folder may have further files.
has_content() {
  [ $(read_part "$@" | tar -xOf - | wc -c) -ge $(tar -xOf "$folder/$1.tar" | wc -c) ] && return
  say "The files in $6 are smaller than those in the archive." >&2
  false
}

load_part() { unpack "$1" "$(path_of "$@")" && has_content "$@"; }

load() {
  use_member
  ln -s "$1" 1.tar || exit
  measure
  has_end && finish_archive true 2> /dev/null || fail "The archive is incomplete or damaged. Nothing was unpacked."
  require_space_on_volumes
  each_part load_part && { in_helper sync 2> /dev/null || true; }
}
