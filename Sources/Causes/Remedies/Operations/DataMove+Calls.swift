import Basics
import Diagnosis
import Docker
import StackModel

extension DataMove {
  /// Copies `$1` into the empty folder `$2` and compares them; a copy that fails is removed again.
  private static let copy = [
    #"mkdir -p "$2" && found=$(ls -A "$2") || exit"#,
    #"[ -z "$found" ] || { echo "the mount at $2 is not empty; mount a new volume there"; exit 1; }"#,
    #"cd "$1" && cp -a . "$2" && find . -type f -exec md5sum {} + | (cd "$2" && md5sum -c >/dev/null) && exit"#,
    #"find "$2" -mindepth 1 -delete"#, "exit 1",
  ].joined(separator: "; ")

  /// The calls of `docker`; they run in containers, so owners are kept without root on the host.
  func calls(for service: DeployedService, compose: [String]) -> [[String]]? {
    guard let container = service.inspection,
      [container.id, source, target, volume, service.service].allSatisfy(ShellWord.isSafe)
    else { return nil }
    func copying(_ from: String, to: String, mount: String, in image: String) -> [String] {
      ["--user", "0", "-v", mount, "--entrypoint", "sh", image, "-c", Self.copy, "sh", from, to]
    }
    let load =
      compose + service.composeRun
      + copying(
        "/before-move" + (folder ?? ""), to: target, mount: volume + ":/before-move:ro",
        in: service.service)
    guard folder == nil else { return [load] }
    // Only an image gives another container the files of a stopped one.
    let id = String(container.id.prefix(12))
    let image = "logtriage-move:" + id
    let save =
      ["run", "--rm", "--pull", "never", "--network", "none"]
      + copying(source, to: "/before-move", mount: volume + ":/before-move", in: image)
    // The volume of an earlier try is removed only once its container is known to exist.
    return [
      ["commit", id, image], ["volume", "rm", "--force", volume], save, ["image", "rm", image],
      load,
    ]
  }
}
