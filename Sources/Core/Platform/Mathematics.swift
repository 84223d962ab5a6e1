#if canImport(Darwin)
import Darwin
#else
import Glibc
#endif

/// The natural logarithm.
package func logarithm(_ value: Double) -> Double { log(value) }
