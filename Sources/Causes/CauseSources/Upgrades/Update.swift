import Basics
import ComposeFile
import Docker
import FileMismatches
import Findings
import Health
import Intake
import StackModel

/// A change that the user did not write: another image, or other versions after a rebuild.
///
/// `ChangeTable` decides whether it is blamed.
struct Update {
  /// Another version of somebody else's image.
  struct Image {
    /// Nil if only the present version is known.
    var from: String?
    var to: String
    /// What `image:` needs to run the former version; nil unless the engine has that.
    var pin: String?
    /// Whether the former version is known to have run until it was replaced.
    var hasFormerRun: Bool = false
  }

  let service: String
  var image: Image?
  var rebuild: ImageHistory.Rebuild?
  /// The updated packages to which the error points.
  var suspects: PackageSuspects = PackageSuspects()
  /// When the new version came to the engine, and when it first ran; nil where that is not known.
  var arrived: Timestamp?
  var since: Timestamp?
  /// Whether the user has edited a file of the service since the former version ran.
  var isBesideEdit: Bool = false
}

extension ObservedStack {
  private static let maxLogBytes = 512 << 10
  /// An edit that is so many seconds older than a container was in force in the one before it.
  private static let settledEdit: Int64 = 86_400

  /// The last update of a service that the engine, a good state or its log shows.
  func update(of service: String) -> Update? {
    guard project?[service: service]?.build == nil else { return rebuild(of: service) }
    guard let container = container(of: service) else { return updateInLog(of: service) }
    let (stored, seen) = (updateInStore(of: container), updateInEvents(of: container))
    guard var update = stored, update.image?.from != nil else {
      return seen?.image?.from == nil ? stored ?? seen : seen
    }
    if workspace?.services[service]?.imageHistory?.isFormerKnown == true { return update }
    // The events know which image ran, and the store only which ones exist.
    if let ran = seen?.image?.from, ran != update.image?.from { return seen }
    update.image?.hasFormerRun = seen != nil
    return update
  }

  private func rebuild(of service: String) -> Update? {
    guard let rebuild = workspace?.services[service]?.rebuild else { return nil }
    var update = Update(service: service, rebuild: rebuild, arrived: rebuild.time)
    update.isBesideEdit = !rebuild.editedFiles.isEmpty
    if rebuild.hasFailed {
      let output = evidence.failedBuild?.lines.filter { $0 != evidence.failedBuild?.ending } ?? []
      update.suspects = PackageSuspects(of: rebuild, ErrorTrail(ofBuild: output.map(\.text)))
    } else {
      update.since = container(of: service)?.created
      let error = decisive[service]?.evidence.text ?? ""
      update.suspects = PackageSuspects(of: rebuild, ErrorTrail(of: error, in: logEnd(of: service)))
    }
    return update
  }

  /// A former image on the engine or in a good state, or data that is older than the image.
  private func updateInStore(of container: ContainerInspection) -> Update? {
    guard let known = workspace?.services[container.service], let history = known.imageHistory
    else { return nil }
    // At a first start, an older image of the same name is that of another project.
    let isReplacement =
      container.labels["com.docker.compose.replace"] != nil || history.isFormerKnown == true
    // `docker tag` renews the time of an image, which a running container has had all along.
    let isTagged = container.created.map { created in history.arrived > created } ?? false
    guard
      history.isFormerKnown == true
        || !isTagged && (history.hasOlderData || history.former != nil && isReplacement)
    else { return nil }
    var update = Update(service: container.service, since: container.created)
    update.image = Update.Image(
      from: history.former?.version, to: history.present.version, pin: history.former?.reference)
    update.arrived = history.isArrivalUnknown == true ? nil : history.arrived
    if history.isFormerKnown == true {
      update.isBesideEdit = difference.changes.contains { change in
        change.shown.service == container.service && !change.shown.changesImage
      }
    } else {
      let longBefore = container.created?.adding(seconds: -Self.settledEdit) ?? history.arrived
      let lastOldEdit = update.arrived ?? max(history.arrived, longBefore)
      update.isBesideEdit = known.files.contains { file in file.saved >= lastOldEdit }
    }
    return update
  }

  /// An earlier container with another image, which ran until it was stopped.
  private func updateInEvents(of container: ContainerInspection) -> Update? {
    let events = evidence.engine.events.values.filter { $0.service == container.service }
    let (image, id) = (ImageReference(container.image), container.labels[ContainerEvent.imageLabel])
    let known = workspace?.services[container.service]
    guard let last = events.last(where: { $0.container != container.id && $0.action == "die" }),
      let formerID = last.composeImageID, let id, formerID != id, let time = last.time,
      ImageReference(last.image).name == image.name,
      evidence.engine.timelines[container.service]?.earlierRuns.last?.isStopRequested == true
    else { return nil }
    let start = events.last { $0.container == last.container && $0.action == "start" }?.time
    let isRenamed = last.image != container.image
    let stated = ImageVersion.of(
      container.image, labels: container.labels, variables: container.environment)
    // The ids in the events are those of manifests, which no command of Docker takes.
    let from =
      last.imageVersion ?? (isRenamed ? ImageReference(last.image).version ?? last.image : nil)
    let exists = known?.imageHistory?.tags?.contains { tag in
      ImageReference(tag) == ImageReference(last.image)
    }
    var update = Update(service: container.service, since: time)
    update.image = Update.Image(
      from: from,
      to: stated ?? image.version ?? known?.imageHistory?.present.version ?? container.image,
      pin: isRenamed && exists == true ? last.image : nil, hasFormerRun: true)
    update.arrived = known?.imageHistory.flatMap { $0.isArrivalUnknown == true ? nil : $0.arrived }
    update.isBesideEdit = (known?.files ?? []).contains { file in
      file.saved > start ?? time && (file.role != .settings || !isRenamed)
    }
    return update
  }

  /// Another version in the banner of an earlier run, which did not log the error.
  private func updateInLog(of service: String) -> Update? {
    guard let error = decisive[service]?.evidence else { return nil }
    let log = logEnd(of: service)
    let image = project?[service: service]?.image.map { ImageReference($0.value) }
    let ending = Array(error.text.utf8.suffix(30))
    guard let change = VersionBanner.lastChange(in: log, program: image?.name ?? service),
      !log[..<change.offset].contains(ending)
    else { return nil }
    return Update(service: service, image: Update.Image(from: change.from, to: change.to))
  }

  /// The end of a service's log.
  private func logEnd(of service: String) -> [UInt8] {
    let sources = logs.first { $0.service == service }?.sources ?? []
    return sources.suffix(2).flatMap { source -> [UInt8] in
      let bytes = evidence.readLog(source, Self.maxLogBytes) ?? []
      let isShared = logs.contains { $0.service != service && $0.sources.contains(source) }
      guard isShared else { return bytes }
      return bytes.split(separator: 0x0A)
        .filter { $0.prefix(80).prefix { $0 != UInt8(ascii: "|") }.contains(service.utf8) }
        .flatMap { $0 + [0x0A] }
    }
  }

  /// Whether a service may keep data: in a mount of its own, or in another service.
  func mayHoldData(_ name: String) -> Bool {
    guard container(of: name) != nil else { return true }
    let links = model.service(named: name).map(model.connections) ?? []
    return hasDataMount(name)
      || model.dependencies(of: name).contains { server in known[server]?.dataFolder != nil }
      || links.contains { link in
        !link.isUpstream && !["http", "https"].contains(link.endpoint.scheme)
      }
  }

  func hasDataMount(_ name: String) -> Bool {
    (container(of: name)?.mounts ?? []).contains { mount in
      mount.isWritable && mount.type != "tmpfs" && !mount.destination.hasSuffix(".sock")
    }
  }

  /// `at 13:41 UTC`, with the day unless that is the day of the report.
  func phrase(for time: Timestamp) -> String {
    let isToday = evidence.now.map(Phrase.day) == Phrase.day(time)
    let clock = "at \(Phrase.timeOfDay(time).prefix(5)) \(Phrase.zone(time))"
    return isToday ? clock : "on \(Phrase.day(time)) \(clock)"
  }
}
