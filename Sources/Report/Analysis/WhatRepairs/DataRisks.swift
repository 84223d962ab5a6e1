import Basics
import Diagnosis
import Findings
import Intake
import Remedies
import StackModel

/// The risks to the data of running containers; each lasts until its container is safe.
struct DataRisks {
  private let exposed: [ExposedData]

  /// The cause that names the risk for a product without a cause of its own.
  private static let generalID = "docker/data-beside-volume"

  init(_ stack: ExaminedStack, _ base: EvidenceBase) {
    let all = base.stack.services.compactMap(\.dataLoss.exposed)
    exposed = stack.evidence.project == nil ? [] : all.filter(\.isRisk)
  }

  /// Puts these risks first, in place of those whose command or obvious answer deletes the data.
  func add(to diagnosis: inout StackDiagnosis) {
    let names: [String?] = exposed.map(\.service)
    let own = exposed.map { data in
      var risk = Risk(
        pending: prevention(of: data, in: diagnosis)?.score.id ?? Self.generalID, data.warning,
        command: nil)
      let others = exposed.map(\.service).filter { name in name != data.service }
      if !others.isEmpty { risk.explanation += " The same goes for \(others.listed(max: 5))." }
      risk.explanation += " The data must be copied onto that volume first."
      (risk.evidence, risk.isPending, risk.isAboutData) = (data.evidence, data.isMountWritten, true)
      return risk
    }
    diagnosis.risks.removeAll { risk in names.contains(risk.recreatedService) }
    // The remedy of a cause, or a repair that is under way, says what to do with this data.
    let supporting = Set(
      diagnosis.causes.filter { cause in cause.confidence >= .likely }.flatMap(\.supporting))
    let open = own.filter { risk in
      supporting.isDisjoint(with: risk.evidence) && !diagnosis.hasOpenRepair
    }
    diagnosis.risks.removeAll { risk in open.map(\.id).contains(risk.id) }
    diagnosis.risks.insert(contentsOf: open.distinct(by: \.id), at: 0)
  }

  /// The remedies that end the risks; the nodes of a cluster move only by their product's own steps.
  func safeguards(
    in diagnosis: StackDiagnosis, _ planner: RemedyPlanner, advice: (StackDiagnosis) -> Advice
  ) -> [Remedy] {
    var planned = diagnosis
    planned.entries = exposed.compactMap { data in prevention(of: data, in: diagnosis) }.distinct(
      by: \.score.id)
    let own = planned.entries.isEmpty ? [] : advice(planned).remedies
    let nodes = diagnosis.base.clusterNodes
    let all = exposed.compactMap { data -> Remedy? in
      let id = prevention(of: data, in: diagnosis)?.score.id ?? Self.generalID
      let ofProduct = own.first { remedy in remedy.cause == id }
      let concernsCluster = nodes.count > 1 && nodes.contains(data.service)
      if concernsCluster || ofProduct?.isClusterRepair == true { return ofProduct }
      return planner.safeguard(for: data, risk: id) ?? ofProduct
    }
    return all.distinct(by: \.title)
  }

  /// The offers of a volume for databases without any mount; reports do not list those as risks.
  static func volumeOffers(
    for stack: ExaminedStack, _ base: EvidenceBase, planner: () -> RemedyPlanner?
  ) -> [Remedy] {
    guard stack.evidence.project != nil, stack.evidence.workspace?.isLive == true else { return [] }
    return base.stack.services.compactMap(\.dataLoss.exposed).compactMap { data in
      planner()?.safeguard(for: data, risk: generalID)
    }
  }

  private func prevention(of data: ExposedData, in diagnosis: StackDiagnosis) -> DiagnosedCause? {
    diagnosis.preventions.first { cause in
      cause.score.supporting.contains(where: data.evidence.contains)
    }
  }
}

extension Assessment {
  /// Gives each risk that has a safeguard the command that carries it out, or else prints it.
  mutating func pointRisks(to safeguards: [Remedy]) {
    for (index, risk) in risks.enumerated() {
      guard let remedy = safeguards.first(where: { remedy in remedy.cause == risk.id }) else {
        continue
      }
      risks[index].command =
        remedy.isAutomatic || remedy.isClusterRepair ? "logtriage fix --apply" : "logtriage fix"
    }
  }
}
