// Public, because inlined code calls it; a client still cannot name anything of it.
public import CLibrary

/// The address of the first `byte` among `count` bytes (`memchr`).
@inlinable @inline(__always)
package func findByte(_ byte: UInt8, from start: UnsafeRawPointer, count: Int) -> UnsafeRawPointer?
{
  UnsafeRawPointer(memchr(start, Int32(byte), count))
}

/// Whether two addresses hold the same `count` bytes (`memcmp`).
@inlinable @inline(__always)
package func bytesEqual(_ left: UnsafeRawPointer, _ right: UnsafeRawPointer, count: Int) -> Bool {
  memcmp(left, right, count) == 0
}

/// Below zero if the left `count` bytes come first in byte order, zero if they are equal (`memcmp`).
@inlinable @inline(__always)
package func compareBytes(_ left: UnsafeRawPointer, _ right: UnsafeRawPointer, count: Int) -> Int {
  Int(memcmp(left, right, count))
}
