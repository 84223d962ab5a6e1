import Basics
import ComposeFile
import Docker
import Findings
import Health
import Intake

/// A change of a service's image that the engine or the log shows, without a remembered state.
struct Upgrade {
  /// Nil if only the age of the data shows that there was another version.
  var from: String?
  var to: String
  /// What `image:` needs to run the former version.
  var pin: String?
  /// When the new version first ran; nil if only a banner shows it.
  var since: Timestamp?
}

extension ObservedStack {
  private static let maxBannerBytes = 512 << 10
  /// An edit that is so many seconds older than a container was in force in the one before it.
  private static let settledEdit: Int64 = 86_400

  /// Nil also if the settings were edited since, which is then as likely a cause.
  func upgrade(of service: String) -> Upgrade? {
    guard project?[service: service]?.build == nil else { return nil }
    guard let container = container(of: service) else { return upgradeInLog(of: service) }
    let (stored, seen) = (upgradeInStore(of: container), upgradeInEvents(of: container))
    return stored?.from == nil ? seen ?? stored : stored
  }

  /// A former image on the engine, or data that is older than the image.
  private func upgradeInStore(of container: ContainerInspection) -> Upgrade? {
    guard let known = workspace?.services[container.service], let history = known.imageHistory
    else { return nil }
    let longBefore = container.created?.adding(seconds: -Self.settledEdit) ?? history.arrived
    let lastOldEdit =
      history.isArrivalUnknown == true ? max(history.arrived, longBefore) : history.arrived
    guard known.files.allSatisfy({ $0.saved < lastOldEdit }) else { return nil }
    // At a first start, an older image of the same name is that of another project.
    let isReplacement = container.labels["com.docker.compose.replace"] != nil
    guard history.hasOlderData || history.former != nil && isReplacement else { return nil }
    return Upgrade(
      from: history.former?.version, to: history.present.version, pin: history.former?.reference,
      since: container.created)
  }

  /// An earlier container with another image, which ran until it was stopped.
  private func upgradeInEvents(of container: ContainerInspection) -> Upgrade? {
    let events = evidence.engine.events.values.filter { $0.service == container.service }
    let (image, id) = (ImageReference(container.image), container.labels[ContainerEvent.imageLabel])
    let files = workspace?.services[container.service]?.files ?? []
    guard let last = events.last(where: { $0.container != container.id && $0.action == "die" }),
      let formerID = last.composeImageID, let id, formerID != id, let time = last.time,
      ImageReference(last.image).name == image.name,
      evidence.engine.timelines[container.service]?.earlierRuns.last?.isStopRequested == true
    else { return nil }
    let start = events.last { $0.container == last.container && $0.action == "start" }?.time
    let edited = files.filter { $0.saved > start ?? time }
    guard last.image == container.image else {
      guard edited.allSatisfy({ $0.role == .settings }) else { return nil }
      return Upgrade(from: last.image, to: container.image, pin: last.image, since: time)
    }
    let ids = [formerID, id].map { String($0.trimmingPrefix("sha256:").prefix(12)) }
    return edited.isEmpty ? Upgrade(from: "the image \(ids[0])", to: ids[1], since: time) : nil
  }

  /// Another version in the banner of an earlier run, which did not log the error.
  private func upgradeInLog(of service: String) -> Upgrade? {
    guard let error = decisive[service]?.evidence,
      let sources = logs.first(where: { $0.service == service })?.sources
    else { return nil }
    let log = sources.suffix(2).flatMap { source -> [UInt8] in
      let bytes = evidence.readLog(source, Self.maxBannerBytes) ?? []
      let isShared = logs.contains { $0.service != service && $0.sources.contains(source) }
      guard isShared else { return bytes }
      return bytes.split(separator: 0x0A)
        .filter { $0.prefix(80).prefix { $0 != UInt8(ascii: "|") }.contains(service.utf8) }
        .flatMap { $0 + [0x0A] }
    }
    let image = project?[service: service]?.image.map { ImageReference($0.value) }
    let ending = Array(error.text.utf8.suffix(30))
    guard let change = VersionBanner.lastChange(in: log, program: image?.name ?? service),
      !log[..<change.offset].contains(ending)
    else { return nil }
    return Upgrade(from: change.from, to: change.to)
  }
}
