package import Findings

extension Activity.Exit {
  package var isCrash: Bool {
    status != 0 && !ContainerTimeline.signalStatuses.contains(status) && isStopTimeout != true
  }

  package var isRestarting: Bool { text.contains("(restarting)") }

  /// Whether Compose only says that it has created a new container.
  package var isRecreation: Bool { text.contains("recreated") }

  /// `docker stop` kills a program that ignores SIGTERM, and no restart policy acts on that.
  package var mayBeStopTimeout: Bool { status == 137 && !isRestarting }
}
