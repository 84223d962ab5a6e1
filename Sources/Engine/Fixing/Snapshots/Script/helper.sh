# The helper is an idle container with the storage of part N at /snapshot/N, and an empty volume at /scratch.
# It reads and writes files of any owner.

in_helper() { script=$1; shift; engine exec "$helper" sh -c "$script" sh "$@"; }
# These kinds of parts are a folder of the only member, which then serves as the helper.
is_folder() { [ "$2" = container ] || [ "$2" = memory ] || [ "$2" = mounts ]; }
path_of() { if is_folder "$@"; then say "$6/."; else say "/snapshot/$1${4:+/$4}"; fi; }
# The path of a part as its container sees it. A mount of one file, or of a volume's subpath, has no further name.
name_of() { say "$6${7:+/$7}"; }

mount_option() {
  source=$3
  # A new container may have another anonymous volume.
  [ "$2" != anonymous ] || source=$(inspect "$5" \
    '{{range .Mounts}}{{if eq .Type "volume"}}{{.Name}} {{.Destination}}{{println}}{{end}}{{end}}' |
    target=$6 awk 'substr($0, length($1) + 2) == ENVIRON["target"] { print $1 }')
  if [ "$2" = bind ]; then type=bind; else type=volume; fi
  say "--mount=type=$type,source=${source:-$3},target=/snapshot/$1"
}

remove_helpers() {
  names=$(engine ps -a --filter "label=$label" --format '{{.Names}}') || return
  for name in $names; do
    [ "$name" = "$1" ] || engine rm -f -v "$name" > /dev/null || return
  done
}

# run_aside IMAGE OPTION... runs a shell in a container that no diagnosis takes for a part of the project.
run_aside() {
  image=$1
  shift
  engine run -i --label "$label" --pull never --network none --no-healthcheck --user 0:0 \
    --label com.docker.compose.project= --label com.docker.compose.service= --security-opt label=disable \
    --workdir / --entrypoint sh "$@" "$image"
}

start_helper() {
  helpers=$((helpers + 1))
  helper=logtriage-snapshot-$identity-$$-$helpers
  run_aside "$1" -d --name "$helper" --mount=type=volume,target=/scratch $(each_part mount_option) > /dev/null 2> errors
}

# Prefers an image with GNU tar, the only common program that lists extended attributes.
choose_helper() {
  for candidate in $helper_images $(for name in $members; do inspect "$name" '{{.Image}}'; done); do
    start_helper "$candidate" && tools=$(in_helper 'command -v rm && command -v df && du -sb /scratch && ls -lnARci --full-time /scratch &&
      if tar --xattrs -cf /dev/null /scratch; then echo attributes; fi' 2> /dev/null) || continue
    case $tools in *attributes) helper_image=$candidate sees_attributes=yes; return ;; esac
    helper_image=${helper_image:-$candidate}
  done
  [ -n "$helper_image" ] && start_helper "$helper_image"
}

# Removing the earlier helpers ends whatever an interrupted run has left running in them.
open_helper() {
  if [ -n "$helper_image" ]; then start_helper "$helper_image"; else choose_helper; fi && remove_helpers "$helper" && return
  say "No container with sh, rm, ls, du and df can be started on the data (docker pull debian provides one): $(head -n 1 errors)" >&2
  false
}
