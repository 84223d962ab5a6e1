import Basics
package import Diagnosis
import Docker
package import StackModel

/// An SQL file that a database runs at its first start, and what it would do to existing data.
package struct InitScript {
  let path: String
  /// Whether it deletes or overwrites anything.
  let changesRows: Bool
  let addsRows: Bool
  let createsDatabase: Bool

  package init(path: String, changesRows: Bool, addsRows: Bool, createsDatabase: Bool) {
    (self.path, self.changesRows) = (path, changesRows)
    (self.addsRows, self.createsDatabase) = (addsRows, createsDatabase)
  }
}

extension Remedy {
  /// Runs an init script on a database that has data; a script that deletes gets no command.
  package init(running script: InitScript, in server: String, _ stack: Deployment) {
    let keepsVolume = Self.keepsVolume
    guard !script.changesRows else {
      self.init(
        [Step("Run only the statements of \(script.path) that create what is missing")],
        danger: "\(script.path) also deletes or overwrites data. " + keepsVolume)
      return
    }
    let service = stack[server]
    let database = ["MARIADB_DATABASE", "MYSQL_DATABASE"].firstResult { name in
      service?.environment?[name].flatMap(ShellWord.quoted)
    }
    // In one transaction, a script that fails changes nothing. No transaction creates a database.
    let options =
      service?.product == "postgres"
      ? (script.createsDatabase ? "" : " -1") + " -v ON_ERROR_STOP=1 -f -"
      : database.map { name in " " + name } ?? ""
    var step = Step(
      "Run \(script.path) once",
      why: "If it stops because something exists already, run only its new statements.")
    if let client = StepScope(stack: stack, services: [server]).command("{sql}"),
      let file = ShellWord.quoted(script.path)
    {
      step.command = "\(client)\(options) < \(file)"
    }
    let twice =
      script.addsRows ? " If a part of the script has run before, its rows are added again." : ""
    self.init([step], danger: keepsVolume + twice)
  }

  /// Adds a column to a table that an earlier version of an init script has created.
  package init(adding column: String, definedBy script: InitScript) {
    self.init(
      [Step("Add the column \(column) with ALTER TABLE, as \(script.path) defines it")],
      danger: Self.keepsVolume)
  }

  private static let keepsVolume: String =
    "Do not delete the volume to make the script run: it holds your data."

  /// Gives a mounted folder to the user of a service; nil if others may depend on its owner.
  ///
  /// A folder of the host that has files gets a new owner only if it is known to hold data.
  package init?(
    opening mount: DeployedService.Mount, holdingData: Bool, of service: DeployedService,
    in stack: Deployment
  ) {
    let found = ["path": [mount.target], "data": holdingData ? [mount.target] : []]
    let scope = StepScope(stack: stack, services: [service.service], found: found)
    let closed = ClosedMounts(of: service, scope)
    guard let writer = closed.writer, !closed.actions.isEmpty else { return nil }
    let change = Step(
      "Make user \(writer) the owner of \(mount.source)",
      operations: closed.actions.map { action in stack.operation(action, on: service) })
    self.init([change, stack.restarting(service.service)])
    isApplicable = true
  }
}
