// The C library under one name on every system. Only `Platform` imports it.
#if canImport(Darwin)
@_exported public import Darwin
@_exported public import MachO
#else
@_exported public import Glibc
#endif
