import Diagnosis
import Findings
import ReportModel

extension HTMLPage {
  var causes: String {
    assessment.causes.prefix(50).map(card).joined(separator: "\n")
  }

  private func card(_ cause: CauseScore) -> String {
    let cssClass =
      switch cause.confidence {
      case .confirmed: "bad"
      case .likely: "caution"
      case .possible: "note"
      }
    let supporting = groups(cause.supporting)
    let details = [
      Phrase.agreement(of: supporting),
      Phrase.names(cause.subjects, maxCount: 12), Phrase.period(cause.first, cause.last) ?? "",
    ].filter { !$0.isEmpty }.joined(separator: "; ")
    var html = "<article class=\"card \(cssClass)\">\n"
    html += "<h3><span class=\"word \(cssClass)\">\(cause.confidence.rawValue.uppercased())</span> "
    html += "\(HTMLText.prose(cause.title))</h3>\n\(paragraphs(cause.explanation))"
    html += "<p class=\"muted\">\(HTMLText.escaped(details)) "
    html += "\(HTMLText.code(cause.id))</p>\n"
    html += list(supporting.map { observation($0) } + reservations(cause))
    return html + "</article>"
  }

  private func reservations(_ cause: CauseScore) -> [String] {
    var items = cause.absent.map {
      "<strong>Expected but not found:</strong> \(HTMLText.code($0))"
    }
    items += cause.rivals.map {
      "Or \(HTMLText.code($0.id)); its check: "
        + HTMLText.prose($0.separatedBy)
    }
    items += cause.missing.map { "To be sure, add: " + HTMLText.prose($0) }
    items += cause.leadsTo.map { id in
      let title = assessment.causes.first { $0.id == id }.map { HTMLText.prose($0.title) }
      return "It leads to: " + (byID[id].map(link) ?? title ?? HTMLText.escaped(id))
    }
    return items
  }

  private func observation(_ group: FindingGroup) -> String {
    let sample = group.kind == .log ? group.samples.first { !$0.text.isEmpty } : nil
    let quote = sample.map { self.quote($0, LogExcerpt.of($0.text)) }
    return link(group) + HTMLText.escaped(Phrase.bracket(group)) + " " + locations(group)
      + (quote ?? "")
  }

  func paragraphs(_ text: String) -> String {
    TerminalPage.paragraphs(text).map { "<p>\(HTMLText.prose($0))</p>\n" }.joined()
  }

  func list(_ items: [String]) -> String {
    items.isEmpty ? "" : "<ul>\n" + items.map { "<li>\($0)</li>\n" }.joined() + "</ul>\n"
  }

  var effects: String {
    assessment.effects.prefix(50).map { effect in
      let text = effect.text.isEmpty ? "" : "<p>\(HTMLText.prose(effect.text))</p>"
      guard let table = effect.table else { return text }
      return self.table(
        table.columns.map(HTMLText.escaped), table.rows.map { $0.map(HTMLText.escaped) }) + text
    }.joined(separator: "\n")
  }

  var remedies: String {
    assessment.remedies.prefix(50).map(remedy).joined(separator: "\n")
  }

  private func remedy(_ remedy: Remedy) -> String {
    var html = ""
    if let danger = remedy.danger, !danger.isEmpty {
      html += "<p class=\"card bad\" role=\"note\"><strong class=\"word bad\">Danger:</strong> "
      html += "\(HTMLText.prose(danger))</p>\n"
    }
    // The first step may be the title, word for word.
    if FixOutline(remedy).steps.isEmpty || remedy.steps.first?.action != remedy.title {
      html += "<h3>\(HTMLText.prose(remedy.title))</h3>\n"
    }
    if !remedy.steps.isEmpty {
      let steps = "<ol class=\"steps\">\n" + remedy.steps.map(step).joined() + "</ol>\n"
      let count = Phrase.count(remedy.steps.count, "step")
      html +=
        FixOutline(remedy).steps.isEmpty
        ? "<details><summary>\(count)</summary>\(steps)</details>\n" : steps
    }
    if let patch = remedy.patch, !patch.isEmpty { html += diff(patch, file: remedy.file) }
    return html
  }

  private func step(_ step: Remedy.Step) -> String {
    var html = "<li>\(HTMLText.prose(step.action))"
    if let command = step.command, !command.isEmpty { html += code(command) }
    if let why = step.why, !why.isEmpty { html += "<p class=\"muted\">\(HTMLText.prose(why))</p>" }
    if let verify = step.verify, !verify.isEmpty {
      html +=
        ShellText.isCommand(verify)
        ? "<p>Check:</p>" + code(verify) : "<p>Check: \(HTMLText.prose(verify))</p>"
    }
    return html + "</li>\n"
  }

  private func code(_ text: String) -> String {
    "<pre><code>\(HTMLText.block(text).joined(separator: "\n"))</code></pre>"
  }

  private func diff(_ patch: String, file: String?) -> String {
    let all = HTMLText.block(patch)
    let lines = all.prefix(5000).map { line in
      let kind =
        switch line.first {
        case "+": "added"
        case "-": "removed"
        case "@": "hunk"
        default: "same"
        }
      return "<span class=\"\(kind)\">\(line.isEmpty ? " " : line)</span>"
    }
    let name = HTMLText.escaped(file ?? "the compose file")
    let more = all.count > 5000 ? "<p>and \(all.count - 5000) more lines</p>" : ""
    return
      "<pre class=\"diff\" aria-label=\"Diff of \(name)\" tabindex=\"0\">\(lines.joined())</pre>\(more)\n"
  }

  var nextCheck: String {
    report.openCheck.map { "<p>\(HTMLText.prose($0.why))</p>\(code($0.command))" } ?? ""
  }

  var ruledOut: String {
    list(
      assessment.ruledOut.prefix(200).map {
        "<strong>\(HTMLText.prose($0.title)):</strong> \(HTMLText.prose($0.because))"
          + citation($0.evidence)
      })
  }

  var risks: String {
    list(
      assessment.risks.prefix(200).map {
        "\(HTMLText.prose($0.explanation)) \(HTMLText.code($0.id))\(citation($0.evidence))"
      })
  }

  /// A link to the first of some findings, with its locations in brackets.
  private func citation(_ ids: [String]) -> String {
    groups(ids).first.map { " (\(link($0)) \(locations($0)))" } ?? ""
  }

  var recovered: String {
    list(
      assessment.recovered.prefix(200).map { episode in
        let when = Phrase.period(episode.first, episode.last).map { "\($0): " } ?? ""
        return "\(HTMLText.escaped(when))\(HTMLText.prose(episode.explanation)) "
          + HTMLText.code(episode.id)
          + list(groups(episode.evidence).prefix(6).map { observation($0) })
      })
  }
}
