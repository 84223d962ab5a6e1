import CLibrary

/// The natural logarithm.
package func logarithm(_ value: Double) -> Double { log(value) }
