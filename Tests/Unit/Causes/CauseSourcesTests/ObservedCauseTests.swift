import Diagnosis
import Testing

@testable import CauseSources

struct ObservedCauseTests {
  @Test(arguments: ComposeState.allCases)
  func aStateHasASummary(state: ComposeState) { #expect(!state.summary.isEmpty) }

  @Test(arguments: OperatingFault.allCases)
  func aFaultHasAClass(fault: OperatingFault) {
    #expect(Candidate(fault, "", of: "api", observed: "").cause.failureClass != nil)
  }
}
