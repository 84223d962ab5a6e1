// The small part of Foundation under one name on every system; macOS has only the whole.
#if canImport(FoundationEssentials)
@_exported public import FoundationEssentials
#else
@_exported public import Foundation
#endif
