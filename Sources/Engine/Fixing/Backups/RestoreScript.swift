import Collecting
import Diagnosis

/// The shell script beside a dump that restores it; `backups.yaml` has the part for each server.
struct RestoreScript {
  let procedure: DataStore.Procedure
  /// `docker` or `podman`.
  let engine: String
  /// The names of the two files in the script's folder.
  let dump: String
  let accounts: String
  /// The containers that must not use the server meanwhile.
  let clients: [String]

  var text: String {
    """
    #!/bin/sh
    # Restores the databases of the dump below, and creates the accounts that are missing.
    # It keeps the present data, and puts it back if the restore fails. Written by logtriage.
    cd "$(dirname "$0")" || exit
    umask 077
    dump=./\(Self.quoted(dump))
    accounts=./\(Self.quoted(accounts))
    stamp=$(date -u +%Y%m%d%H%M%S)
    stopped=

    sql() { \(line(procedure.client)); }
    print_dump() { \(line(procedure.dump)); }
    is_whole() { [ "$(tail -n 1 "$1")" = '-- end of the dump' ]; }
    fail() { echo "$1" >&2; exit 1; }
    stop_clients() {
      for name in \(clients.map(Self.quoted).joined(separator: " ")); do
        [ "$(\(engine) inspect -f '{{.State.Running}}' "$name" 2> /dev/null)" = true ] || continue
        \(engine) stop "$name" > /dev/null || fail "$name cannot be stopped. Nothing was changed."
        stopped="$stopped $name"
      done
    }
    name_stopped_clients() {
      [ -n "$stopped" ] || return 0
      echo "The clients are stopped. Once they no longer have the harmful code, run: \(engine) start$stopped"
    }
    trap name_stopped_clients EXIT
    is_whole "$dump" && [ -r "$accounts" ] || fail "The backup in $PWD is incomplete. Nothing was changed."

    \(procedure.restore)
    """
  }

  private func line(_ call: [String]) -> String {
    ([engine] + call.map(Self.quoted)).joined(separator: " ")
  }

  /// Unlike a word of a printed command, this one may be long and have several lines.
  private static func quoted(_ word: String) -> String {
    ShellWord.isPlain(word) ? word : "'" + word.replacing("'", with: "'\\''") + "'"
  }
}
