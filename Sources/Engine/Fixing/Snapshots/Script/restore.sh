# A restore deletes nothing of which it has no tested copy outside the mounts.

announce() {
  [ -s taken ] || date -u -r manifest '+%Y-%m-%d %H:%M:%S UTC' > taken
  say "This returns $title to $(cat taken), by replacing $(each_part name_of | grep -vE -e '-(wal|shm|journal)$' | sort -u | paste -s -d ' ' -)."
  say "What was written since leaves $title, and is kept in $PWD/before-restore-TIME."
  lines lacks
}

# Refuses unless the members use the mounts of the snapshot, and its archives can replace what is there.
prepare_restore() {
  find_pins
  each_part require_part_in_project
  each_part make_folder_of_part
  # After `docker compose down`, Compose has to make the volumes before anything else mounts them.
  if [ -e settings.yaml ] && [ -z "$(for name in $members; do ! exists "$name" || say "$name"; done)" ]; then create_as_saved || exit; fi
  open_helper || exit
  find_users
  each_part require_mounted_part
  members_fit || [ -e settings.yaml ] ||
    fail "$title has another image than at the snapshot, or no container. Create it with that image, without starting it, and run this script again."
  for name in $own $users; do
    [ "$(inspect "$name" '{{.HostConfig.AutoRemove}}')" = false ] ||
      fail "$name uses the data, and a stop may delete that container. End it, and run this script again."
  done
  each_part require_fit_part
  say "Testing the snapshot."
  each_part try_part || fail "Nothing was changed."
  measure
  require_space_for_archive
  require_space_on_volumes
}

starts() { for name in $members $(lines stopped); do inspect "$name" '{{.State.StartedAt}}'; done | grep -v '^0001' | sort -u; }

# Stops all users of the data, and archives it in a new folder whose name begins with $1. That of a whole state becomes
# a snapshot of its own, so that the restore can be undone.
keep_present_data() {
  draft=incomplete-copy
  rm -rf $draft && mkdir $draft || exit
  ! is_cluster || record_cluster $draft
  [ -z "$own$users" ] || say "Stopping $(printf '%s\n' $own $users | paste -s -d ' ' -)."
  stop $users && flush && stop $own || exit
  # The containers may have written until now.
  measure
  require_space_for_archive
  read_mounts || exit
  each_part require_fit_part
  each_part require_replaceable_part
  say "Saving the present data ($(megabytes "$total"))."
  before=$(fingerprint) && copy_to $draft && finish_archive try_part || refuse "The present data cannot be saved."
  [ "$1" != before-restore ] || for name in restore.sh engine signs settings.yaml lacks; do [ ! -e $name ] || cp $name $draft || exit; done
  until kept=$1-$(date -u +%Y%m%d-%H%M%S) && [ ! -e "$kept" ]; do sleep 1; done
  find_users
  [ -z "$own$users" ] && [ "$(fingerprint)" = "$before" ] || refuse "Something has used the data while it was saved."
  mv $draft "$kept" || exit
}

# Sets $present to the folder with the last whole state, which the file `restoring` names until the restore has ended.
save_before_restore() {
  present=$(lines restoring | head -n 1)
  [ -z "$present" ] || say "Continuing the restore that was interrupted."
  # Half-restored files are no state to return to unless a container has run on them, but somebody may have added one.
  if [ -n "$present" ] && [ -z "$own$users" ] && ! starts | grep -qvxFf restoring; then
    keep_present_data half-restored
  else
    keep_present_data before-restore
  fi
  present=${present:-$kept}
  { say "$present"; starts; } > restoring.new && mv restoring.new restoring || exit
  sync restoring . 2> /dev/null || sync
}

# Replaces the files, or puts the present ones back.
replace_files() {
  is_recreated=
  # Files that are as they were say nothing about the containers: an interrupted run may have written them.
  if is_cluster || ! { persist members_fit || persist members_fit; }; then
    is_recreated=yes
    persist recreate_members && persist open_helper && persist members_fit || fail "$title cannot be created as it was at the snapshot."
  fi
  say "Restoring the snapshot."
  ! persist replace_from . || return 0
  persist replace_from "$present" && [ -z "$is_recreated" ] || fail "The restore failed. The data from before it is in $PWD/$present."
  rm restoring
  [ "$kept" = "$present" ] || say "The files that this run found are kept in $PWD/$kept."
  fail "The restore failed, and the data is as it was before."
}

start_restored() {
  [ -z "$is_server" ] || say "$members" >> stopped
  # A client would write into the old state at once.
  if is_cluster; then
    waiting=$(client_containers -a) && lines stopped | grep -vxF -e "$waiting" > stopped.new && mv stopped.new stopped || exit
  fi
  persist resume || fail "The files are restored, but these containers do not start:$left"
}

restore() {
  folder=.
  [ -s manifest ] && each_part is_intact || refuse "The snapshot in $PWD is incomplete or damaged."
  announce
  engine version > /dev/null || exit
  [ "$(engine info -f '{{.ID}}' 2> /dev/null)" = "$(lines engine)" ] || [ ! -e engine ] ||
    fail "This snapshot is from another Docker engine. To restore it here anyway, delete $PWD/engine."
  begin
  prepare_restore
  save_before_restore
  trap 'interrupted=1; say "A restore cannot stop halfway, so it continues." >&3' HUP INT TERM
  replace_files
  start_restored
  rm restoring
  trap 'exit 1' HUP INT TERM
  # A cluster has yet to be compared.
  say "$(is_cluster || printf 'Restored. ')The data that was replaced is kept; each of these scripts brings one state back, the oldest first:"
  for name in $(set +f; printf '%s\n' before-restore-*); do say "  sh $PWD/$name/restore.sh"; done
  for name in $(set +f; printf '%s\n' half-restored-*); do [ ! -e "$name" ] || say "The files that an interrupted restore had left are in $PWD/$name."; done
  ! is_cluster || finish_cluster_restore
  await_signs || fail "$title is not ready yet. Run logtriage to see why."
}
