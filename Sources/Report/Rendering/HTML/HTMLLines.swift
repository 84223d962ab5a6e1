import Findings
import ReportModel

/// The log lines around each outage, below a filter that a script shows.
///
/// The outage with the number N, from 1 in the order of time, has the anchor `lines-N`.
struct HTMLLines: Drawing {
  let outages: [OutageLines]

  /// A bundle may have thousands of incidents.
  private static let maxOutages = 200

  var html: String {
    let parts = outages.prefix(Self.maxOutages).enumerated().map { Self.html($1, number: $0 + 1) }
    return filter + parts.joined()
  }

  private var filter: String {
    let services = Set(outages.flatMap(\.rows).map(\.service)).sorted()
    guard !services.isEmpty else { return "" }
    let options = services.map { "<option>\(HTMLText.escaped($0))</option>" }
    return """
      <div class="line-filter" role="search" hidden="hidden">\
      <label>Service <select id="line-service"><option value="">all</option>\(options.joined())\
      </select></label> <label>Level <select id="line-level"><option value="0">all</option>\
      <option value="1">warnings and errors</option><option value="2">errors</option></select>\
      </label> <label>Text <input id="line-text" type="search" autocomplete="off"/></label> \
      <span id="line-count" role="status"></span></div>

      """
  }

  private static func html(_ outage: OutageLines, number: Int) -> String {
    let command =
      "logtriage view SOURCE"
      + (outage.first.map { " --since \($0.description.prefix(19))Z" } ?? "")
    let missing =
      outage.rows.isEmpty
      ? "This page has no lines of it."
      : outage.leftOut > 0
        ? "\(outage.leftOut) more records are left out, most of them repeats." : ""
    let rows =
      outage.rows.isEmpty
      ? "" : "<div class=\"rows\" tabindex=\"0\">\n\(outage.rows.map(html).joined())</div>\n"
    let remark =
      missing.isEmpty
      ? "" : "<p class=\"faint\">\(missing) All lines: \(HTMLText.code(command))</p>\n"
    return "<h3 id=\"lines-\(number)\">\(HTMLText.escaped(outage.title))</h3>\n" + rows + remark
  }

  private static func html(_ row: OutageLines.Row) -> String {
    let (rank, word) =
      row.severity == .error ? (2, "ERROR ") : row.severity == nil ? (0, "") : (1, "WARN ")
    let lines = HTMLText.block(row.text)
    let first = (word.isEmpty ? "" : "<i>\(word)</i>") + (lines.first ?? "")
    let text =
      lines.count > 1
      ? "<details><summary>\(first)</summary>\(lines.dropFirst().joined(separator: "\n"))</details>"
      : "<span>\(first)</span>"
    return "<div data-level=\"\(rank)\"><time>\(row.time.map(clock) ?? "")</time> "
      + "<b>\(HTMLText.escaped(row.service))</b> \(text)</div>\n"
  }

  private static func clock(_ time: Timestamp) -> String { String(Phrase.clock(time).suffix(8)) }

  static let style = """
    .rows{max-height:32rem;overflow:auto;border:1px solid var(--line);border-radius:4px;\
    padding:.3rem .6rem;font:.82rem/1.45 ui-monospace,SFMono-Regular,Menlo,Consolas,monospace}
    .rows>div:not([hidden]){display:grid;grid-template-columns:4.6rem 8rem minmax(0,1fr);gap:0 .4rem}
    .rows span,.rows details,.rows b{white-space:pre-wrap;overflow-wrap:anywhere;margin:0}
    .rows time{color:var(--muted)}.rows i{font-style:normal;font-weight:700;color:var(--caution)}
    .rows [data-level="2"] i{color:var(--bad)}
    .line-filter{margin:.6rem 0}.line-filter label{display:inline-block;margin:0 .8rem .3rem 0}
    .line-filter select,.line-filter input{font:inherit;max-width:14rem}
    @media (max-width:45rem){.rows>div:not([hidden]){grid-template-columns:4.6rem minmax(0,1fr);\
    margin-bottom:.3rem}.rows span,.rows details{grid-column:1/3}}
    @media print{.rows{max-height:none}.line-filter{display:none}}
    """

  static let script = """
    (function(){
    var box=document.querySelector('.line-filter');if(!box)return;
    var rows=[].slice.call(document.querySelectorAll('.rows>div'));
    function value(name){return document.getElementById('line-'+name).value}
    function show(){var service=value('service'),level=+value('level'),text=value('text').toLowerCase();
    var shown=rows.filter(function(row){
    row.hidden=service!==''&&row.querySelector('b').textContent!==service||+row.dataset.level<level||
    row.textContent.toLowerCase().indexOf(text)<0;return !row.hidden});
    document.getElementById('line-count').textContent=shown.length+' of '+rows.length}
    box.hidden=false;box.addEventListener('input',show);show();
    })();
    """
}
