import Findings
import StackModel

/// Corrects the name of a setting that a server refuses, by the `directives` of its product.
enum DirectiveEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.settingInvalid), let place = PlaceEditor.place(of: fault),
      let product = fault.services.first?.product,
      place.text.drop(while: \.isWhitespace).hasPrefix(place.marked)
    else { return nil }
    // A known name is at distance 0, and is refused for its place or its value.
    let near = product.directives.filter { Spelling.distance($0, place.marked) <= 1 }
    guard near.count == 1, let right = near.first, right != place.marked else { return nil }
    let text = place.text.replacing(place.marked, with: right, maxReplacements: 1)
    return Proposal(
      kind: .keepsTarget, action: "Change \(place.marked) to \(right)",
      note: "\(product.title) has no such setting",
      files: fault.text.files(with: [SettingLine(file: place.file, number: place.line, text: text)])
    )
  }
}
