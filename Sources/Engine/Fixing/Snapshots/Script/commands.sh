# The commands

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
  rm -f lock errors listing "$marker"
  exit "$1"
}

begin() {
  if ! ln -s $$ lock 2> /dev/null; then
    ! is_alive "$(readlink lock)" || fail "This script is running already. If it is not, delete $PWD/lock."
    rm -f lock && ln -s $$ lock || exit
  fi
  trap 'clean_up $?' EXIT
  trap 'exec >&3 2>&3; fail "Interrupted."' HUP INT TERM
  : > "$marker" || exit
}

start_guard() {
  ! command -v setsid > /dev/null || setsid sh "$PWD/${0##*/}" guard $$ < /dev/null > /dev/null 2>&1 3>&- &
}

# Prints NUMBER, a tab, and `empty`, `unmeasured`, the size in kilobytes, or `obstacle`, a tab and its reason.
check_part() {
  answer=$(in_helper 'if [ ! -e "$1" ] || { [ -d "$1" ] && [ -z "$(ls -A "$1")" ]; }; then echo empty
    elif command -v timeout > /dev/null; then timeout 30 du -s "$1" > /dev/null 2>&1; [ $? -lt 124 ] || echo unmeasured; fi' "$(path_of "$@")") || return
  if [ "$answer" != unmeasured ]; then
    reason=$(obstacle_of "$@") || return
    [ -z "$reason" ] || answer=$(printf 'obstacle\t%s' "$reason")
    [ -n "$answer" ] || answer=$(measure_part "$@" | cut -d ' ' -f 2)
  fi
  printf '%s\t%s\n' "$1" "${answer:-unmeasured}"
}

# Says what a snapshot would hold. It touches neither containers nor data, and removes its own folder.
check() {
  begin
  draft=$PWD
  open_helper && read_mounts && each_part check_part
}

take() {
  [ ! -e manifest ] || fail "This snapshot has been taken already."
  begin
  start_guard
  engine info -f '{{.ID}}' > engine 2> /dev/null
  open_helper || exit
  find_users
  each_part require_mounted_part
  each_part require_fit_part
  measure
  require_space_for_archive
  for name in $own $writers; do signs_of "$name"; done > signs
  ! is_cluster || sum_of_variables > variables
  flush
  if [ "$method" = stop ]; then
    stop $own || exit
    for name in $own; do
      [ "$is_server.$(inspect "$name" '{{.State.ExitCode}}')" != yes.137 ] ||
        fail "$name did not stop within $patience seconds and was killed, so its files may be incomplete."
    done
    own=
  fi
  hold_still $own $writers
  ! states_of_writers | grep -q ' running ' || fail "A container that writes the data has started meanwhile."
  copy_to . || exit
  [ "$(fingerprint)" = "$before" ] || fail "Something wrote to the data or started its container during the copy, which is therefore void."
  persist resume && finish_archive try_part || exit
  await_signs || fail "$title is not ready again after its snapshot."
}

# Cleans up if the script is killed.
guard() {
  while is_alive "$1" && [ "$(readlink lock)" = "$1" ]; do sleep 1; done
  [ "$(readlink lock)" != "$1" ] || clean_up 1
}

case ${1-restore} in
  save) save "$2" ;;
  load) load "$2" ;;
  check) check ;;
  take) take ;;
  guard) guard "$2" ;;
  restore) restore ;;
  *) fail "Run this script without arguments to restore $title." ;;
esac
